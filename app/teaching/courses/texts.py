"""The error messages and warnings of courses."""

from raft_core.phrase import Text, Texts


class CourseErrors(Texts):
    """Reasons why a request about a course is refused."""

    no_such_course = Text("There is no such course. It may have been deleted.")
    no_such_staff = Text("There is no such staff member in this course.")
    no_such_assignment = Text("There is no such assignment in this course.")
    no_such_zone = Text("{name} is not a time zone that this server knows. Choose one such as Europe/Berlin.")
    no_report = Text("There is no report for this assignment yet.")
    not_graded = Text("The work cannot be graded at the moment. Try again later.")
    no_replay = Text("There is no such run, or it is too long to replay in a page.")
    staff_only = Text("Only the staff of this course can do this. Open your personal link first.")
    owner_only = Text("Only an owner of this course can do this.")
    not_identified = Text("This browser is not signed in to the course. Say who you are, or open your personal link.")
    identify_in_course = Text("This belongs to a course. Open the course and say who you are first.")
    managed_by_course = Text("This belongs to a course, so change the roster of the course instead.")
    staff_need_links = Text("The staff of a course sign in on another device with their personal link.")
    last_owner = Text("A course needs at least one owner.")
    login_taken = Text("Another staff member has this login.")
    not_on_roster = Text("{identity} is not on the roster of this course. Ask your instructor to add you.")
    on_roster_already = Text("{identity} is on the roster already.")
    merge_needs_other = Text("Choose another student, who has not dropped the course.")
    merge_of_accounts = Text("These are two accounts on the learning platform, so they cannot be merged here.")
    merge_with_request = Text("One of the two has an open request. Approve or decline it first.")
    merge_not_accepted = Text("A merge cannot be undone, so it must be confirmed.")
    merge_of_two_people = Text("These entries may be two different people. Confirm that they are one.")
    merge_outdated = Text("New work has just arrived from this student. Try again.")
    no_such_lesson_taught = Text("This assignment is not a lecture in which that lesson was taught.")
    identity_taken = Text(
        "Somebody has already joined as {identity}. If that was you, open your personal link, or ask your instructor "
        "for it."
    )
    identity_reserved = Text(
        "{identity} has already taken part in a lecture or homework. If that was you, open this page in the browser "
        "that you used then, or ask your instructor for your personal link."
    )
    roster_lacks_ids = Text("Students identify themselves by their ID, but the roster has none for {name}.")
    roster_lacks_emails = Text("Students identify themselves by e-mail address, but the roster has none for {name}.")
    sign_on_needed = Text("Sign in with your university account, or open your personal link.")
    opens_on_platform = Text("Open this course from {platform}.")
    cannot_release = Text("Your university account says who you are, so the name cannot be changed here.")
    has_work = Text("Work was done under this name. Your instructor must agree to delete it and free the name.")
    assignments_limit = Text("A course can have at most {count} assignments.")
    unknown_option = Text("This kind of assignment has no setting {name}.")
    bad_option = Text("The setting {name} has a value that is not allowed.")
    fixed_option = Text("The setting {name} cannot be changed, because students may have worked with it.")
    dates_out_of_order = Text("An assignment must open before it is due and before it closes.")
    above_maximum = Text("A score of {points} is above the maximum of {maximum}.")
    grade_changed = Text("Somebody has changed this grade in the meantime. Nothing was saved. Cancel, and look again.")
    settings_changed = Text(
        "Somebody has changed these settings in the meantime. Nothing was saved. Reload the page to see them."
    )
    effects_not_accepted = Text("This change affects students' grades, so it must be confirmed.")
    losses_not_accepted = Text("Students would lose points or their place, so this change must be confirmed.")
    extension_too_early = Text("An extension must end after the due date.")
    nothing_to_extend = Text("This assignment has no due date to extend.")
    already_in_course = Text("This already belongs to a course.")
    not_open = Text("This assignment is not open.")
    link_not_valid = Text("This personal link is not valid. Ask the staff of the course for a new one.")
    lecture_not_started = Text("This lecture has not started yet.")
    wrong_kind = Text("This kind of assignment does not take this file.")
    not_a_report = Text("This is not a test report. The command orbital-raft test --json FILE writes one.")
    source_too_large = Text("The source code may have at most {files} files and {size} KiB.")
    bad_source_path = Text("The file “{path}” cannot be handed in. Give it a shorter and simpler name.")
    no_program = Text(
        "Nothing was handed in, because there is no program to run. Choose the folder with one of {files}."
    )
    no_main_file = Text(
        "This was handed in, but it has none of {files}. Hand it in again with the starter's file names, or tell your "
        "instructor how to run it."
    )
    not_checked_scores = Text("This project takes the file that orbital-raft grade-projects writes.")
    other_hand_ins = Text("These scores are not for the hand-ins of this project.")
    uploads_limit = Text("You can upload at most {count} reports.")
    not_gradescope_scores = Text("This is not a file of scores from Gradescope. It needs the column {column}.")
    second_score = Text("Line {line} has a second, different score for {name}.")
    bad_score = Text("The score in line {line} is not a number of points.")


class CourseNotes(Texts):
    """Warnings about an exported gradebook."""

    outdated = Text("{title}: the grades of {count:student|students} are not up to date yet")
    running = Text("{title} is still running, so its grades are not final")
    same_run = Text("{title}: {names} handed in the same run, event for event")
    self_reported = Text(
        "{title}: the scores of {count:student|students} are unchecked. Test their code with “Check scores”"
    )
    untested = Text("{title}: the file has no score for {names}, whose hand-ins are not tested yet")
    adjustments_left_out = Text(
        "The corrections and excuses of {count:student|students} are not included. The gradebook has them."
    )
    scaled_per_lesson = Text("Each lesson is scaled to the total points here. The gradebook scales their sum.")
    same_report = Text("{title}: {names} handed in the same report")
