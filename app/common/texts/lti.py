"""The texts about learning platforms."""

from raft_core.phrase import Text, Texts


class Launches(Texts):
    """Reasons for rejecting a launch from a learning platform."""

    title = Text("The lab couldn't be opened from your course")
    again = Text(
        "Go back to your course and click the link again. If it still fails, show this page to your instructor."
    )
    not_a_login = Text("This address is only for learning platforms, and something is missing from the request.")
    unknown_platform = Text("The platform {issuer} isn't registered here, or it has a different client ID.")
    bad_state = Text("This launch didn't begin here, or the server has restarted since.")
    login_expired = Text("This launch took too long.")
    launched_before = Text("This launch was already used.")
    other_browser = Text("This launch began in another browser, or your browser blocks cookies.")
    platform_refused = Text("Your platform didn't log you in: {reason}.")
    unreadable_parameter = Text("The link's parameter {name} can't be read. Its value is “{value}”.")
    correct_parameter = Text("The course's instructor must edit the link, and write a value such as {example}.")
    not_a_token = Text("The platform's message can't be read.")
    bad_signature = Text("{name} didn't sign this launch.")
    unknown_key = Text("{name} doesn't have the key that signed this launch.")
    platform_silent = Text("The platform's keys can't be fetched: {reason}.")
    token_expired = Text("This launch has expired.")
    token_from_the_future = Text(
        "This launch has a timestamp in the future. Either the platform's clock or this server's is wrong."
    )
    bad_issuer = Text("This launch doesn't come from {name}.")
    bad_audience = Text("This launch is for another tool.")
    bad_azp = Text("This launch was made for another tool.")
    bad_nonce = Text("This launch is for a different login.")
    claim_missing = Text("The platform didn't send {claim}.")
    nobody = Text("who you are")
    bad_version = Text("This launch uses LTI version {version}. The lab supports 1.3.0.")
    bad_message = Text("The lab doesn't support the message {message}.")
    unknown_deployment = Text("The deployment {deployment} of {name} isn't registered here.")
    bad_target = Text("The platform launched a different address than it announced.")
    not_our_address = Text("The platform is launching a different address than the lab's ({home}).")
    no_class_yet = Text("The lecture hasn't started yet. Click the link again once it starts.")
    teachers_only = Text("Only the course's staff can add links to it.")
    no_links_wanted = Text("Your platform doesn't accept tool links here.")
    bad_return = Text("{name} wants the response sent to {url}, which isn't registered as one of its addresses.")
    not_registered = Text("{name} and the lab couldn't register with each other: {reason}.")
    registers_another = Text("This invitation is only for {name}.")
    homework_unavailable = Text("This homework is no longer available")
    homework_deleted = Text("The work for this link was deleted on {date}. Grades in the course are unchanged.")
    homework_long_past = Text(
        "This link was due on {date}, and the server has no saved work for it. Grades in the course are unchanged."
    )
    ask_about_homework = Text("If you need to see your work or do it again, ask your instructor.")
    add_new_link = Text(
        "To assign this homework again, add a new link to the course. To see the old work, ask the server's operator "
        "to restore a backup."
    )
    choose_new_date = Text(
        "If you copied this course, select the link's content again with a new due date, or add a new link. To see"
        " old work, ask the server's operator to restore a backup."
    )
    use_new_window = Text(
        "Go back to your course and click the link again. If it still fails, ask your instructor to make the link open "
        "in a new window."
    )
    not_linked = Text("No link in the learning platform opens this assignment.")
    no_column_added = Text("The platform didn't add a column to its gradebook: {reason}.")
    nothing_chosen = Text("Your instructor hasn't chosen what this link opens yet.")


class PlatformProblems(Texts):
    """Reasons why a request to a learning platform failed."""

    unknown_site = Text("{origin} isn't one of {name}'s addresses; add it to the registration with --site")
    bad_url = Text("an invalid or insecure URL")
    no_response = Text("{host} didn't answer: {reason}")
    bad_status = Text("{host} answered {status}")
    canvas_not_ready = Text(
        "Canvas answered {status}. The assignment may be unpublished, or this server's clock may be behind Canvas's"
    )
    too_large = Text("{host} answered with more than {limit} bytes")
    not_json = Text("{host} didn't answer with JSON")
    no_key_set = Text("the platform's key URL doesn't return a key set")
    no_description = Text("it didn't describe itself")
    no_client = Text("it didn't say how it calls the lab")
    incomplete = Text("its description is incomplete")
    incomplete_response = Text("its response is incomplete")
