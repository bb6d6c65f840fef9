"""The texts of the pages, which templates call as `page`."""

from raft_core.phrase import Text, Texts


class Pages(Texts):
    """Page content and room titles."""

    nothing_here = Text("Nothing here")
    # The title of an error page. English shows the HTTP reason phrase instead, such as "Forbidden".
    http_status = Text("The request failed (HTTP {status})")
    something_went_wrong = Text("Something went wrong")
    room = Text("room {name}")
    script = Text("Script")
    trace = Text("Trace")
    classroom = Text("Lecture")
    courses = Text("Courses")
    your_courses = Text("Your courses")
    courses_in_short = Text("A course has one roster and one gradebook for a term's lectures, homework and quizzes.")
    lecture_or_homework = Text(
        "Choose a lecture to present scenarios live, or homework for a lesson that students do on their own."
    )
    practice_quiz_or_project = Text(
        "Choose a practice set for drills, a quiz to test students once, or a project to have them write Raft."
    )
    how_to_make_puzzle = Text(
        "To set a puzzle, make something happen in the sandbox, then choose Save or share, Make a puzzle."
    )
    teach = Text("Teach")
    write_your_raft = Text("Write your own Raft")
    own_raft_short = Text("Your Raft")
    own_raft_in_short = Text(
        "Your code runs the servers, and the tests attack it with crashes and lost messages, stage by stage."
    )
    project_in_short = Text("The core path ends here. Use what you've learned to build your own Raft.")
    several_evenings = Text("Several evenings")
    class_without_course = Text("A lecture doesn't need a course.")
    create_course = Text("Create a course")
    skip_to_students = Text("Skip to the students")
    needs_javascript = Text("The lab needs JavaScript to show a running cluster.")
    main = Text("Main")
    lessons = Text("Lessons")
    practice = Text("Practice")
    practice_in_short = Text(
        "Find out whether you can do it yourself. Every problem is new, the simulator verifies its answer, and you can "
        "watch the consequences of a mistake."
    )
    seen_is_not_mastered = Text("The lessons show you how Raft works. These are the skills you can practice.")
    mastery_rule = Text(
        "You master a level by getting 4 of your last 5 answers right, or more if guessing is easy. You master an "
        "outcome by mastering all its levels. Your progress stays in this browser."
    )
    start_practising = Text("Start practicing")
    solve_a_problem = Text("Solve a problem")
    level = Text("Level {number}")
    levels = Text("Levels")
    graded_problems = Text("Graded problems")
    back_to_assignment = Text("Overview")
    challenge_of = Text("Problem: {title}")
    no_challenge = Text("This scenario has no problem to solve.")
    challenge_is_ungraded = Text("This problem is optional and isn't worth any points. Close this tab to go back.")
    replay_scenario = Text("Replay the scenario")
    next_scenario = Text("Next scenario")
    next_lesson = Text("Next lesson")
    going_deeper = Text("Going deeper")
    lesson_recap = Text("Lesson recap")
    another_way_on = Text("Or find the rules yourself")
    recap_of = Text("Recap: {title}")
    all_steps = Text("Read all steps")
    choose_instead = Text("This link points to a lesson or scenario that doesn't exist. Choose one of these:")
    read_chapter = Text("Read the chapter")
    recap_and_missed = Text("Recap and missed questions")
    your_results = Text("Your results")
    generating_problem = Text("Generating a problem…")
    all_problems = Text("All problem types")
    copy_problem_link = Text("Copy a link to this problem")
    sandbox = Text("Sandbox")
    change_theme = Text("Change theme")
    class_in_short = Text(
        "Everyone sees what you do, predicts what comes next, and can explore on their own. You see where everyone is."
    )
    join_a_class = Text("Join a lecture")
    class_code = Text("Lecture code")
    join = Text("Join")
    instructor_has_code = Text("Your instructor has the code.")
    open_a_class = Text("Start a lecture")
    lesson = Text("Lesson")
    first_scenario = Text("First scenario")
    class_name = Text("Lecture name")
    class_name_example = Text("Elections, Tuesday")
    everybody_sees_it = Text("Everyone in the lecture sees it.")
    your_name = Text("Your name")
    students_follow_you = Text("Students see this name when they follow you.")
    instructor_key = Text("Instructor key")
    key_was_printed = Text(
        "The server printed the key the first time it started. To get a new one, run “orbital-raft new-key” on the "
        "server."
    )
    open_the_class = Text("Start the lecture")
    try_instead = Text("Try {legal}.")
    all_lessons = Text("All lessons")
    open_sandbox = Text("Open sandbox")
    skip_to_lessons = Text("Skip to the lessons")
    headline = Text("Watch five servers agree on the same data.")
    in_short = Text(
        "Cut their links. Crash the leader. Step through every vote and every copied entry, and ask why it happened."
    )
    begin = Text("Begin “{title}”")
    minutes = Text("{minutes} min")
    cannot_be_opened = Text("Cannot be opened")
    no_lessons = Text("There are no lessons here. The sandbox works without them.")
    own_runs = Text("Your own runs")
    own_examples = Text("Teach with your own examples")
    own_examples_in_short = Text(
        "Add notes and questions to any run, then present it, save its pictures or make it a puzzle. Try one."
    )
    exam_logs = Text("Check the logs of an exam question")
    exam_logs_in_short = Text("Paste them to see how they could arise, who can be elected and which entries are safe.")
    paper = Text("Terms and sections follow “In Search of an Understandable Consensus Algorithm”, extended version.")
    open_saved_file = Text("Open a saved file…")
    forget_progress = Text("Forget my progress")
    words_and_sources = Text("Words and sources")
    technical_reference = Text("Reference for programmers")
    no_account = Text("The class sees it. You don't need an account or a password.")
    lab = Text("Lab")
    language = Text("Language")
    needs_newer_browser = Text("This page needs a newer browser: Chrome 123, Firefox 120, Safari 17.5 or later.")
    offline_needs_javascript = Text("This page needs JavaScript to show a recorded cluster.")
    skip_to_cluster = Text("Skip to the cluster")
    raft_lab = Text("Raft lab")
    breadcrumb = Text("Breadcrumb")
    cluster = Text("Cluster")
    clients = Text("Clients")
    logs = Text("Logs")
    inspector = Text("Inspector")
    picture = Text("Picture")
    timeline = Text("Timeline")
    panels = Text("Panels")
    line = Text("Line {line}")
    log_begins = Text("How the log begins")
    how_to_read_log = Text("How should the lines of this log be read?")
    how_pattern_reads = Text(
        "The suggested pattern reads the lines like this. The node must be the server that printed the line."
    )
    how_to_write_patterns = Text(
        "Write one regular expression per line. Each one extracts its named groups: node, term, role, vote, commit and "
        "more."
    )
    read_the_log = Text("Read the log")
    log_summary = Text("Summary")
    log_all_lines = Text("All lines")
    log_part = Text("{count:line|lines}, from {place}")
    saved_work = Text("Saved work")
    saved_points = Text("{points} of {possible} points")
    saved_attempts = Text("The file also has your answers to {count:problem|problems}.")
    saved_problem = Text("Problem: {percent}% of its points")
    saved_puzzle_solved = Text("This run reaches the goal.")
    saved_puzzle_unsolved = Text("This run doesn't reach the goal.")
    saved_puzzle_use = Text("Hand in this file as is. A grader replays its run. To keep working, drop it on the lab.")
    saved_work_use = Text(
        "Hand in this file as is. To watch or continue the work, go to Orbital Raft's home page and press "
        "“Open a saved file”."
    )
    saved_work_is_replayed = Text("A grader replays the runs in this file and ignores the points above.")
    log_is_quoted = Text(
        "Each explanation uses only its own line. The order across servers is only as accurate as their timestamps."
    )
    log_has_runs = Text("This log has {count:run|runs}. Each was checked separately.")
    words = Text("Words")
    words_in_short = Text("Terms used in the lessons, each explained in one line.")
    handbook = Text("Handbook")
    sources = Text("Sources")
    sources_in_short = Text("The lessons cite their sources, so that you can look things up.")
    paper_section = Text("A section or figure in the Raft paper:")
    dissertation = Text("dissertation")
    dissertation_section = Text("A section of the book about Raft:")
    class_list = Text("Roster")
    take_class_list = Text("Take the roster from")
    homework = Text("Homework")
    homework_lesson = Text("What they do")
    all_of_lesson = Text("All of “{title}”")
    due = Text("Due")
    lti_title = Text("The lab inside your learning platform")
    lti_in_short = Text("Enter these URLs where Canvas, Moodle or another platform asks for them (LTI 1.3).")
    lti_not_safe = Text("This page wasn't opened over HTTPS.")
    lti_not_safe_says = Text("Platforms need URLs that begin with https://.")
    lti_target = Text("Tool URL, target link URI")
    lti_login = Text("Initiate login URL, OpenID Connect initiation URL")
    lti_redirect = Text("Redirection URI")
    lti_keys = Text("Public keyset URL, JWK URL")
    lti_selection = Text("Content selection URL, deep linking URL")
    lti_canvas = Text("For Canvas, all of them in one file")
    lti_then = Text("Then tell the lab about the platform")
    lti_then_says = Text(
        "The platform now shows a client ID and a deployment ID. On the lab's server, run one of these:"
    )
    choose_title = Text("Add the lab to your course")
    project = Text("Project")
    own_raft = Text("A Raft of their own")
    link_kind = Text("Assignment type")
    link_homework = Text("Homework: a lesson, on their own time")
    link_lecture = Text("Lecture: you present, and the class votes")
    link_practice = Text("Practice set: students repeat each type until they master it")
    link_quiz = Text("Quiz: one attempt at each problem")
    link_puzzle = Text("Puzzle: reach a goal in the lab and explain the run")
    link_which_puzzle = Text("Puzzle")
    link_own_puzzle = Text("Your own puzzle, from a file")
    link_puzzle_file = Text("The puzzle's file")
    link_lab_answers = Text("Students can get answers to these types from the lab's log editor: {types}")
    link_problems = Text("Problem types")
    link_no_problems = Text("Select at least one problem type.")
    link_level = Text("Level, from 1 to 3")
    link_count = Text("Problems of each type")
    link_late = Text("Late penalty, % per day")
    link_due_in_short = Text(
        "In your time zone. A due date in Canvas overrides it. Without a penalty, late homework and projects get full "
        "points, and practice sets close."
    )
    link_canvas_settings = Text(
        "In Canvas, display the grade as points: with Complete/Incomplete, a single point counts as complete. Set late "
        "penalties only here, because Canvas's late policy sees only a student's first score."
    )
    link_name = Text("Link name")
    link_name_in_short = Text("If you leave it empty, the link is named after the lesson or scenario.")
    add_to_course = Text("Add to the course")
    back_to_course = Text("Back to your course")
    registered = Text("The lab is registered")
    registered_in_short = Text("You can close this page.")
    going_on = Text("Opening the lab")
    continue_ = Text("Continue")
    window_title = Text("The lab needs its own window")
    window_in_short = Text("Your browser blocks cookies in pages embedded in other sites.")
    open_window = Text("Open the lab in a new window")
