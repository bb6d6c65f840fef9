"""The texts about learning platforms."""

from raft_core.phrase import Text, Texts


class Launches(Texts):
    """Reasons for rejecting a launch from a learning platform."""

    title = Text("The lab could not be opened from your course")
    again = Text(
        "Go back to your course and click the link again. If it still fails, show this page to your instructor."
    )
    not_a_login = Text("This address is only for learning platforms, and something is missing in the request.")
    unknown_platform = Text("The platform {issuer} is not registered here, or its client ID is another.")
    bad_state = Text("This launch did not begin here, or the server has restarted since.")
    login_expired = Text("This launch took too long.")
    launched_before = Text("This launch was used before.")
    other_browser = Text("This launch began in another browser, or your browser blocks cookies.")
    platform_refused = Text("Your platform did not log you in: {reason}.")
    not_a_token = Text("What the platform sent cannot be read.")
    bad_signature = Text("{name} did not sign this launch.")
    unknown_key = Text("{name} does not have the key that signed this launch.")
    platform_silent = Text("The platform's keys are out of reach: {reason}.")
    token_expired = Text("This launch has expired.")
    token_from_the_future = Text(
        "This launch is from the future. The clock of the platform or of this server is wrong."
    )
    bad_issuer = Text("This launch does not come from {name}.")
    bad_audience = Text("This launch is for another tool.")
    bad_azp = Text("This launch was made for another tool.")
    bad_nonce = Text("This launch answers another login.")
    claim_missing = Text("The platform did not send {claim}.")
    nobody = Text("who you are")
    bad_version = Text("This launch has the version {version} of LTI. The lab knows 1.3.0.")
    bad_message = Text("The lab does not know the message {message}.")
    unknown_deployment = Text("The deployment {deployment} of {name} is not registered here.")
    bad_target = Text("The platform launched another address than it announced.")
    not_our_address = Text("The platform launches another address than {home}, where the lab is.")
    no_class_yet = Text("The lecture has not begun yet. Click the link again when it has.")
    teachers_only = Text("Only those who teach the course can add links to it.")
    no_links_wanted = Text("Your platform takes no links to tools here.")
    bad_return = Text("{name} wants the answer at {url}, which is not registered as one of its addresses.")
    not_registered = Text("{name} and the lab could not register each other: {reason}.")
    registers_another = Text("This invitation is for {name} alone.")
    homework_unavailable = Text("This homework is no longer available")
    homework_deleted = Text("The work for this link was deleted on {date}. Grades in the course are unchanged.")
    homework_long_past = Text(
        "This link was due on {date}, and the server has no work for it. Grades in the course are unchanged."
    )
    ask_about_homework = Text("If you need to see your work or do it again, ask your instructor.")
    add_new_link = Text(
        "To set this homework again, add a new link to the course. To see the old work, ask the server's operator "
        "to restore a backup."
    )
    choose_new_date = Text(
        "If you copied this course, select the link's content again with a new due date, or add a new link. To see"
        " old work, ask the server's operator to restore a backup."
    )
    use_new_window = Text(
        "Go back to your course and click the link again. If it still fails, ask your instructor to let the link open "
        "in a new window."
    )
    not_linked = Text("No link in the learning platform opens this assignment.")
    no_column_added = Text("The platform added no column to its gradebook: {reason}.")
    nothing_chosen = Text("Your instructor has not chosen yet what this link opens.")


class PlatformProblems(Texts):
    """Reasons why a request to a learning platform failed."""

    unknown_site = Text("{origin} is no address of {name}; add it to the registration with --site")
    bad_url = Text("an invalid or insecure URL")
    no_response = Text("{host} did not answer: {reason}")
    bad_status = Text("{host} answered {status}")
    too_large = Text("{host} answered with more than {limit} bytes")
    not_json = Text("{host} did not answer with JSON")
    no_key_set = Text("the address of the platform's keys does not have a key set")
    no_description = Text("it did not describe itself")
    no_client = Text("it did not say how it calls the lab")
    incomplete = Text("its description is not complete")
    incomplete_response = Text("its response is not complete")
