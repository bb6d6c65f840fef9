"""The error messages and warnings of courses."""

from raft_core.phrase import Text, Texts


class CourseErrors(Texts):
    """Reasons why a request about a course is refused."""

    no_such_course = Text("There is no such course. It may have been deleted.")
    no_such_staff = Text("There is no such staff member in this course.")
    no_such_assignment = Text("There is no such assignment in this course.")
    no_such_zone = Text("{name} isn't a time zone that this server knows. Choose one such as Europe/Berlin.")
    no_report = Text("There is no report for this assignment yet.")
    not_graded = Text("The work can't be graded at the moment. Try again later.")
    no_replay = Text("There is no such run, or it is too long to replay in a page.")
    staff_only = Text("Only course staff can do this. Open your personal link first.")
    owner_only = Text("Only an owner of this course can do this.")
    not_identified = Text("This browser isn't signed in to the course. Identify yourself, or open your personal link.")
    identify_in_course = Text("This belongs to a course. Open the course and identify yourself first.")
    managed_by_course = Text("This belongs to a course, so change the course roster instead.")
    staff_need_links = Text("Course staff sign in on another device with their personal link.")
    last_owner = Text("A course needs at least one owner.")
    login_taken = Text("Another staff member has this login.")
    not_on_roster = Text("{identity} isn't on this course's roster. Ask your instructor to add you.")
    dropped = Text("You're no longer in this course. If that's a mistake, ask your instructor.")
    on_roster_already = Text("{identity} is already on the roster.")
    merge_needs_other = Text("Choose a different student who hasn't dropped the course.")
    merge_of_accounts = Text("These are two accounts on the learning platform, so they can't be merged here.")
    merge_with_request = Text("One of the two students has an open request. Approve or decline it first.")
    merge_not_accepted = Text("A merge can't be undone, so it must be confirmed.")
    merge_of_two_people = Text("These entries may be two different people. Confirm that they're the same person.")
    merge_outdated = Text("New work has just arrived from this student. Try again.")
    no_such_lesson_taught = Text("This assignment isn't a lecture in which that lesson was taught.")
    identity_taken = Text(
        "Somebody has already joined as {identity}. If that was you, open your personal link, or ask your instructor "
        "for it."
    )
    identity_reserved = Text(
        "{identity} has already taken part in a lecture or homework. If that was you, open this page in the browser "
        "that you used then, or ask your instructor for your personal link."
    )
    roster_lacks_ids = Text("Students identify themselves by their ID, but the roster has none for {name}.")
    roster_lacks_emails = Text("Students identify themselves by email address, but the roster has none for {name}.")
    sign_on_needed = Text("Sign in with your university account, or open your personal link.")
    opens_on_platform = Text("Open this course from {platform}.")
    cannot_release = Text("Your university account identifies you, so the name can't be changed here.")
    has_work = Text("Work was done under this name. Your instructor must approve deleting that work to free the name.")
    assignments_limit = Text("A course can have at most {count} assignments.")
    unknown_option = Text("This kind of assignment has no {name} setting.")
    bad_option = Text("The {name} setting has a value that isn't allowed.")
    fixed_option = Text("The setting {name} can't be changed, because students may have already worked under it.")
    dates_out_of_order = Text("An assignment must open before it is due and before it closes.")
    above_maximum = Text("A score of {points} is above the maximum of {maximum}.")
    grade_changed = Text("Somebody else just changed this grade. Nothing was saved. Cancel and check it again.")
    settings_changed = Text(
        "Somebody else changed these settings in the meantime. Nothing was saved. Reload the page to see them."
    )
    effects_not_accepted = Text("This change affects students' grades, so it must be confirmed.")
    extension_too_early = Text("An extension must end after the due date.")
    nothing_to_extend = Text("This assignment has no due date to extend.")
    already_in_course = Text("This already belongs to a course.")
    not_open = Text("This assignment isn't open.")
    link_not_valid = Text("This personal link isn't valid. Ask the course staff for a new one.")
    lecture_not_started = Text("This lecture hasn't started yet.")
    wrong_kind = Text("This kind of assignment doesn't accept this file.")
    not_a_puzzle = Text("This assignment isn't a puzzle.")
    solved_elsewhere = Text("Another run of this student reaches the goal. This one doesn't, but it has the notes.")
    no_puzzle_work = Text("There is no such work on this puzzle. It may have been deleted.")
    no_puzzle_points = Text("The goal or the explanation must be worth some points.")
    puzzle_too_long = Text("This puzzle's start is too long for an assignment. Let students start earlier.")
    puzzle_started = Text(
        "Students have already started this puzzle, so it can't be replaced. Add the new one as another assignment."
    )
    not_a_report = Text("This isn't a test report. To create one, run orbital-raft test --json FILE.")
    source_too_large = Text("The source code may have at most {files} files and {size} KiB.")
    bad_source_path = Text("The file “{path}” can't be handed in. Give it a shorter and simpler name.")
    no_program = Text(
        "Nothing was handed in, because there is no program to run. Choose the folder with one of {files}."
    )
    no_main_file = Text(
        "This was handed in, but it doesn't contain any of {files}. Hand it in again with the starter's file names, or "
        "tell your instructor how to run it."
    )
    not_checked_scores = Text("For this project, upload the file written by orbital-raft grade-projects.")
    other_hand_ins = Text("These scores aren't for this project's hand-ins.")
    uploads_limit = Text("You can upload at most {count} reports.")
    not_gradescope_scores = Text("This isn't a Gradescope score file. It needs the {column} column.")
    second_score = Text("Line {line} has a second, different score for {name}.")
    repeated_column = Text("The file has more than one column called “{column}”.")
    bad_submission_time = Text(
        "The submission time “{value}” on line {line} isn't in Gradescope's form, 2027-01-15 23:59:00 -0800. "
        "Download the file again, and don't save it in a spreadsheet."
    )
    no_submission_time = Text(
        "Line {line} has no “Submission Time”, so the late penalty can't be applied. "
        "Use Gradescope's file with that column, or remove the penalty."
    )
    bad_score = Text("The score on line {line} isn't a number of points.")


class CourseNotes(Texts):
    """Warnings about an exported gradebook."""

    outdated = Text("{title}: the grades for {count:student|students} aren't up to date yet")
    running = Text("{title} is still running, so its grades aren't final")
    same_run = Text("{title}: {names} handed in the same run, event for event")
    self_reported = Text(
        "{title}: the scores for {count:student|students} are unchecked. Test their code with “Check scores”"
    )
    untested = Text("{title}: the file has no score for {names}, whose hand-ins haven't been tested yet")
    unmarked = Text("{title}: the file has no score for {names}, whose explanations haven't been marked yet")
    same_solution = Text("{title}: {names} handed in the same run, apart from the servers' names")
    adjustments_left_out = Text(
        "The corrections and excused grades for {count:student|students} aren't included. The gradebook has them."
    )
    scaled_per_lesson = Text("Each lesson is scaled to the total points here. The gradebook scales their sum.")
    same_report = Text("{title}: {names} handed in the same report")
