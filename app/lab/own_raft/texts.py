"""The texts of the page on which students write their own Raft."""

from raft_core.phrase import Text, Texts


class OwnRaftTexts(Texts):
    """The controls, the stages, the guide, and the page without an editor."""

    code = Text("Your code")
    tests = Text("Tests")
    open = Text("Open a file")
    download = Text("Download {name}")
    reset = Text("Start again from the starter")
    earlier_code = Text("Earlier code")
    debugger = Text("Debugger")
    wide = Text("Hide the code and widen the lab")
    test = Text("Test")
    test_all = Text("Run all checks")
    test_all_help = Text("Continue past failures. A finished run produces a report that you can hand in.")
    last_stage = Text("Last stage to test")
    up_to = Text("up to {stage}")
    all_stages = Text("all stages")
    play = Text("Play")
    stop = Text("Stop")
    report = Text("Download the report")
    stages = Text("Stages")
    talk = Text("Starts and sets its election timer")
    election = Text("Elects one leader at a time")
    replication = Text("Makes all logs match")
    persistence = Text("Keeps its promises through crashes")
    snapshots = Text("Replaces its log with a snapshot (optional)")
    membership = Text("Adds and removes servers (optional)")
    safety = Text("Never violates a safety property")
    liveness = Text("Recovers once the faults stop")
    introduction = Text(
        "Your code runs the servers in a simulated cluster, and the tests attack it with crashes and lost messages. It "
        "runs only in this browser."
    )
    press_test = Text(
        "Press Test or Ctrl+Enter. The first failure opens in the lab and tells you what to write next. As you step "
        "through the run, the debugger shows which lines ran and which variables changed."
    )
    use_protocol = Text(
        "Read each stage's brief below for hints and the rules that the tests enforce. Handlers call the methods in "
        "protocol.py and can print output."
    )
    press_play = Text("Press Play to run your code as a live cluster, where you can cut links and crash servers.")
    hand_in = Text(
        "When a run finishes, download its report. It contains your code, and you can hand it in for a course project."
    )
    briefs = Text("What each stage asks for")
    hint = Text("Hint: {topic}")
    figure_2 = Text("The rules of Figure 2")
    leave_editor = Text("Tab indents. To leave the editor with the keyboard, press Escape and then Tab.")
    terminal = Text("To continue in a terminal, download both files into one folder, and run:")
    fixed = Text("The previous failure is gone.")
    in_browser = Text("In your browser")
    preparing = Text(
        "The editor is being prepared and will open here when it's ready. That takes a minute or two after an "
        "installation or upgrade. In the meantime, you can read the first stage below."
    )
    preparation_step = Text("Step {number} of {count}: {step}")
    checking = Text("looking for an earlier build")
    downloading = Text("downloading Python for the browser")
    building = Text("building the editor")
    preparation_failed = Text("The editor couldn't be prepared. The rest of the lab works.")
    try_again = Text(
        "The server's terminal shows the reason. If a download failed, check the network, and start the server again."
    )
    tell_operator = Text("Tell the person who runs this server. Its log has the reason.")
    start_with_editor = Text(
        "This server was started without the editor and its debugger. Start it again with --editor, which downloads "
        "and builds them once:"
    )
    ask_for_editor = Text("This server doesn't offer the editor. The person who runs it can turn it on:")
    in_terminal = Text("In a terminal")
    create_project = Text(
        "These commands create a project and test it. There are also starters for rust, go, java and cpp."
    )
    install_first = Text("Install Orbital Raft first: ask your instructor for its URL and run pip install git+ADDRESS.")
