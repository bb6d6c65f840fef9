"""The faults in a Jepsen history, and their place in the report."""

import pytest

from app.checking.histories.formats import parse_history
from app.checking.histories.jepsen_events import NemesisEvent
from app.checking.histories.nemesis import find_faults
from tests.check.test_jepsen_histories import FORMS, STALE

START = [":nemesis :info :start-partition nil", ':nemesis :info :start-partition "n1 is cut off"']
STOP = [":nemesis :info :stop-partition nil", ":nemesis :info :stop-partition :network-healed"]
DURING_A_PARTITION = [*STALE[:2], *START, *STALE[2:], *STOP]


@pytest.mark.parametrize(
    ("names", "faults"),
    [
        ("start start stop stop start start", "start 0 3, start 4 None"),
        ("stop stop start stop", "start 2 3"),
        ("isolate kill recover", "isolate 0 2, kill 1 2"),
        ("start kill pause start resume", "kill 1 3, pause 2 4"),
        ("start-partition kill stop-partition start", "start-partition 0 2, kill 1 3"),
        ("kill partition heal restart", "kill 0 3, partition 1 2"),
        ("kill-a kill-b start-b stop-a start-a", "kill-a 0 4, kill-b 1 2, stop-a 3 4"),
        ("bump-clock grow grow reset-clock", "bump-clock 0 3, grow 1 2"),
        ("restart restart", "restart 0 1"),
    ],
)
def test_a_fault_lasts_until_its_own_repair(names, faults):
    found = find_faults([NemesisEvent(position, name, "") for position, name in enumerate(names.split())])
    assert ", ".join(f"{fault.name} {fault.start} {fault.end}" for fault in found) == faults


@pytest.mark.parametrize("form", FORMS)
def test_every_form_gives_the_same_fault(form):
    [fault] = parse_history("\n".join(FORMS[form](DURING_A_PARTITION))).faults
    assert (fault.name, fault.detail, fault.end - fault.start) == ("start-partition", "n1 is cut off", 7)


def test_json_events_have_faults_too():
    [fault] = parse_history('{"process":"nemesis","type":"info","f":"kill","value":["n1"]}').faults
    assert (fault.name, fault.detail, fault.end) == ("kill", '["n1"]', None)


@pytest.mark.parametrize(
    ("events", "says"),
    [
        (DURING_A_PARTITION, "operation ran during the fault :start-partition (n1 is cut off), from event 2 to 9."),
        ([*STALE[:2], *START, *STALE[2:4], *STOP, *STALE[4:]], "the last of these operations, the nemesis caused"),
        ([*START, *STOP, *STALE], "These operations ran without a fault, after the fault :start-partition"),
        ([*STALE, *START], "These operations ran before the first fault."),
    ],
)
def test_the_report_names_the_fault_around_the_contradiction(events, says, check, capsys):
    assert check(FORMS["maps"](events)) == 1
    assert says in capsys.readouterr().out
