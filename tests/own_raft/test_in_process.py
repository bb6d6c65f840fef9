"""Programs that run in the test runner's own process, as in the browser."""

import json
import signal
import sys

import pytest

from app.checking.own_raft.earlier_failures import EarlierFailures
from app.checking.own_raft.in_process import COMMAND, TICK_S, SourceProcess, SourceProgram, starter_file, tick
from app.checking.own_raft.process import Timeouts
from app.checking.own_raft.report import document
from app.checking.own_raft.running import RunPlan, StageRunner
from app.checking.own_raft.selection import select
from app.checking.own_raft.trial import Program
from app.site.own_raft_tests import run_tests
from raft_core.programs.moment import ProgramError, ProgramTimeoutError
from tests.own_raft.faults import FAULTS, WHOLE, on_starter, source

START = b'{"now": 0, "start": {}}\n'
FORGETS_VOTE = on_starter(source(next(fault for fault in FAULTS if fault.name == "forgets_vote"))).replace(
    "        self.wait()\n", "        self.wait()\n        print('term', self.term)\n", 1
)
COMPLETE = on_starter(WHOLE.read_text(encoding="utf-8"))


def program(body):
    """Return a program whose line 5 is `body`."""
    head = "from protocol import Server, play\nclass Raft(Server):\n    def __init__(self, start):\n"
    return f"{head}        super().__init__()\n        {body}\nplay(Raft)\n"


def ask(text, limit_s=3.0):
    return SourceProcess(text, Timeouts(later_working_s=limit_s)).ask(START)


@pytest.mark.slow
def test_the_report_equals_that_of_a_child_process(tmp_path):
    (tmp_path / "my_raft.py").write_text(FORGETS_VOTE)
    (tmp_path / "protocol.py").write_text(starter_file("protocol.py"))
    child = Program((sys.executable, str(tmp_path / "my_raft.py")), Timeouts())
    reports = [
        document(COMMAND, 1, list(StageRunner(RunPlan(each, schedules=2, seeds=1)).stages()))
        for each in (child, SourceProgram(COMMAND, Timeouts(), FORGETS_VOTE))
    ]
    assert reports[0] == reports[1]
    assert [stage["state"] for stage in reports[0]["stages"]][:4] == ["passed", "passed", "passed", "failed"]


def test_instances_share_no_globals_and_their_output_is_kept():
    text = program("Server.count = getattr(Server, 'count', 0) + 1; print(Server.count)")
    assert [ask(text), ask(text)] == [(b"{}\n", "1\n")] * 2
    assert "protocol" not in sys.modules


@pytest.mark.parametrize(
    ("text", "error", "says"),
    [
        (program("start['x']"), ProgramError, "it raised KeyError: 'x' (my_raft.py, line 5 in __init__)"),
        (program("if"), ProgramError, "it cannot be read: SyntaxError: invalid syntax (my_raft.py, line 5)"),
        (program("raise SystemExit"), ProgramError, "it raised SystemExit (my_raft.py, line 5"),
        (program("input()"), ProgramError, "it raised EOFError"),
        (program("self.tell(votes={1})"), ProgramError, "set is not JSON serializable"),
        (program("print('hello'); 1 / 0"), ProgramError, "in __init__). Before that, it printed 'hello'"),
        ("", ProgramError, "Does my_raft.py still end with play(Raft)?"),
    ],
)
def test_a_mistake_is_described_and_the_streams_are_restored(text, error, says):
    streams = sys.stdin, sys.stdout, sys.stderr
    with pytest.raises(error) as raised:
        ask(text)
    assert says in raised.value.says
    assert (sys.stdin, sys.stdout, sys.stderr) == streams


@pytest.mark.skipif(sys.platform == "win32", reason="Windows has no timer signals, and only the browser needs them")
def test_a_loop_is_interrupted_even_if_it_catches_exceptions():
    loop = "while True:\n            try: sum(range(9))\n            except Exception: pass"
    before = signal.signal(signal.SIGVTALRM, lambda *_: tick())
    signal.setitimer(signal.ITIMER_VIRTUAL, 0.01, 0.01)
    try:
        with pytest.raises(ProgramTimeoutError, match="endless loop"):
            ask(program(loop), limit_s=2 * TICK_S)
    finally:
        signal.setitimer(signal.ITIMER_VIRTUAL, 0)
        signal.signal(signal.SIGVTALRM, before)


def test_a_run_emits_each_failure_once_with_a_recording_and_ends_with_the_report():
    events = []
    run_tests(starter_file("my_raft.py"), "election", EarlierFailures(), events.append)
    first, second = [event for event in events if event["type"] == "failure"]
    assert "call self.set_timer(election=self.election_timeout)" in first["says"]
    assert json.loads(second["recording"].partition("\n")[0])["imported"]["failed"]
    assert EarlierFailures(rows=json.loads(json.dumps(second["earlier"]))).get("election", "somebody leads") is not None
    assert [stage["state"] for stage in json.loads(events[-1]["text"])["stages"]] == ["failed", "failed"]


def test_a_restart_that_loses_the_vote_is_compared_with_the_state_before_the_crash():
    stages, check = select(None, "persistence", "a vote is kept")
    plan = RunPlan(SourceProgram(COMMAND, Timeouts(), FORGETS_VOTE), stages, check=check)
    (report,) = StageRunner(plan).stages()
    *_, crash, restart = map(json.loads, report.checks[0].log.splitlines())
    assert (crash["stop"], restart["start"]) == (True, True)
    assert {"what": "votedFor", "yours": "none", "reference": "S1"} in restart["note"]["compared"]


class FoundError(Exception):
    pass


def first_failure(text):
    def emit(event):
        if event["type"] == "failure":
            raise FoundError(event)

    with pytest.raises(FoundError) as found:
        run_tests(text, "persistence", EarlierFailures(), emit)
    return found.value.args[0]


@pytest.mark.slow
def test_a_failure_has_what_the_program_printed():
    assert first_failure(FORGETS_VOTE)["printed"].splitlines()[-1] == "0.400 s  S3  term 1"


@pytest.mark.parametrize(
    ("handler", "code", "says"),
    [
        ("__init__(self, start)", "1 / 0", "in __init__)."),
        ("on_election_timer(self)", "1 / 0", "The server's election timer had expired."),
        ("on_request(self, command)", "1 / 0", 'A client had asked for "c1/1'),
        ("on_message(self, sender, message)", "1 / 0", "The server had received from S"),
        ("on_election_timer(self)", "self.answer['x'] = {1}", "only numbers, strings, lists and dictionaries"),
    ],
)
def test_an_error_is_described_without_the_line_protocol(handler, code, says):
    failure = first_failure(COMPLETE.replace(f"def {handler}:\n", f"def {handler}:\n        {code}\n"))
    assert says in failure["says"]
    assert '"now"' not in failure["says"]
    assert failure["title"] == "runs without an error"


@pytest.mark.slow
def test_a_candidate_without_an_election_timer_is_reported():
    stops = "    self.answer.pop('timers')\n"
    text = COMPLETE.replace(
        "play(Server)", f"campaign = Server.on_election_timer\ndef wrong(self):\n    campaign(self)\n{stops}"
    )
    failure = first_failure(f"{text}Server.on_election_timer = wrong\nplay(Server)\n")
    assert "no election timer running, but Figure 2 restarts it" in " ".join(failure["figure_2"])
