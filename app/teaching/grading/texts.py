"""The grader's texts that the dashboard shows. Files and the command line use their English."""

from raft_core.phrase import Text, Texts


class Grades(Texts):
    """Reasons why a trace does not count in full, and warnings about an export."""

    of_scenario = Text("{title}: {says}")
    verified = Text("Verified: {steps} events were replayed, and all of them match.")
    replayed = Text("Replayed: all {steps} events match, but the signature wasn't checked.")
    remark = Text("{reason}.")
    not_signed = Text("Not signed: {reason}.")
    not_verified = Text("Not verified: {reason}.")
    unreadable = Text("Unreadable: {reason}.")
    not_graded = Text("Not graded: {reason}.")
    both = Text("{first}; {second}")

    no_lesson = Text("the trace does not belong to a lesson")
    other_lesson = Text("the trace belongs to the lesson {lesson}")
    only_one_lesson = Text("only {lesson} is graded")
    unknown_lesson = Text("there is no lesson {lesson}; the lessons are {lessons}")
    unknown_scenario = Text("{scenario} isn't a graded scenario; {lesson} has {scenarios}")
    other_revision = Text("it was recorded with a different revision of the lesson ({revision})")
    other_revision_and_cluster = Text("{other_revision}, and it starts with a different cluster than the scenario")
    later_release = Text(
        "it was recorded with a newer lesson from version {version}; "
        "the instructor must upgrade Orbital Raft and generate any autograder again"
    )
    other_cluster = Text("it starts with a different cluster than the scenario, or the scenario has changed since")
    counts_less_now = Text("under revision {revision} some of its goals or answers do not count")
    too_many_events = Text("it has {events} events; at most {limit} are replayed")
    replay_differs = Text("the replay differs at position {position}: {reason}")
    wrong_signature = Text(
        "the signature does not match: the trace comes from another server, such as the student's own, or was changed"
    )
    no_signature = Text("the trace is unsigned, perhaps because it comes from the static site")
    counts_partly = Text("this server did not sign it, so it counts for {percent} percent")
    unchecked_counts = Text("there was no key to check its signature, so it counts for {percent} percent")
    problem_points = Text("Generated problems: {points} of {possible} points.")
    sentences = Text("{first} {second}")
    unsigned_answers = Text("Some answers couldn't be verified, so those count for {percent} percent.")
    not_in_file = Text("The file has no answers to problems. To include them, answer them and press Save my work.")
    presented = Text("it is the run that was shown to the class")
    recorded_by = Text("{name} recorded it")
    anonymous = Text("it does not say who recorded it")
    room_lost = Text("the server cannot open the room that it was recorded in")
    not_collected = Text("the server could not open its room or its lesson, so only what was handed in earlier counts")
    fault = Text("Orbital Raft failed on it ({fault}); please report this")
    not_counted = Text("the scenario {scenario} does not count")

    needs_puzzle = Text("it's a run of a puzzle, and grading it needs the puzzle's file")
    not_a_puzzle = Text("it isn't a student's run of a puzzle")
    bad_puzzle = Text("{file} can't be used as the puzzle: {reason}")
    several_puzzles = Text("These files are different puzzles, and only one can be graded at a time: {files}")
    other_name = Text("This run was made under another student's name, so it earns nothing.")
    unclear_name = Text(
        "The name that was typed before solving doesn't clearly match the student who handed in this run. "
        "It earns nothing unless the instructor accepts it."
    )
    name_doubt = Text("{student} handed in {file}, which was solved under the name “{typed}”.")
    same_puzzle_run = Text("{names}: the same run, apart from the servers' names. They may have worked together.")
    unmarked = Text("These students have no total yet, because their explanations aren't marked: {names}")

    file_too_large = Text("the file is larger than {size} MB; a recorded session takes a few kilobytes")
    page_too_large = Text("the page's recording unpacks to more than {size} MB")
    page_damaged = Text("the file is damaged or cut off; ask the student to save it again")
    too_many_traces = Text("the page has more than {count} traces")
    archive_too_large = Text("the archive unpacks to more than {files} files or {size} MB")
    bad_archive = Text("the file cannot be opened as an archive: {error}")
    other_compression = Text("it isn't compressed with Deflate; unpack the archive, or make it again with that method")
    author_not_utf8 = Text("the name in the file isn't UTF-8; ask the student to save their work again")
    names_not_utf8 = Text(
        "These names in an archive aren't UTF-8, so their students can't be identified: {files}. "
        "Unpack the archive on the computer that made it, and grade the folder."
    )

    misfits = Text("These files don't fit the layout of the others: {files}")
    named_otherwise = Text("These file names look like Canvas's, but don't match the names typed in the files: {files}")
    names_differ = Text("One submission has files with different names.")
    unrelated = Text("One submission has files that share no run or browser, so they may be from different students.")
    same_name = Text("These files have the same student's name, but nothing else shows that they're from one student.")
    shared_runs = Text("These files seem to be from different students, but they share a run, browser or participant.")
    no_names = Text("Some files have no student's name in them, so they may belong with other files.")
    with_files = Text("{says} Files: {files}")
    ambiguous = Text("{reason} Counted for: {students}")
    unsigned_files = Text("These files have work without this server's signature, so it can't be verified: {files}")
    no_key = Text("Without the server's signing key, no file can be verified.")
    unused_scenarios = Text("The maximum includes {count:scenario|scenarios} that nobody handed in.")
    unused_problems = Text("Generated problems give {percent}% of the points, but no file has answers to any.")

    same_run = Text("{names}: the same run, event for event. One of them may have handed in a copy.")
    same_file = Text("These students handed in the same file: {names}")
    same_keys = Text("These students have the same generated problem, so one may have copied it: {names}")
    no_attempts = Text("These students' files have no answers to problems, so they get none of those points: {names}")
    run_of_another = Text("{student} handed in a run that {participant} recorded.")
    revisions_differ = Text(
        "Students worked on different revisions of {lesson}, with {lowest} to {highest} possible points."
    )
    several_not_in_gradebook = Text(
        "These students aren't in the gradebook, or share a name with another student, and get no score: {names}"
    )
    not_in_gradebook = Text(
        "{student} is not in the gradebook, or shares a name with another student; a roster can say who this is"
    )
    new_column = Text("the gradebook has no assignment named {name}, so Canvas will create it")
    excused_in_canvas = Text("{title}: these students are excused in Canvas, and stay excused: {names}")
    did_you_mean = Text("did you mean {name}?")
    not_started = Text("{count:student|students} on the roster did not take part, and the file has no grade for them")
