"""Explanations for known Raft pitfalls, and for situations that need operator action."""

from __future__ import annotations

from pathlib import Path

from app.common.wire.server import Why
from app.learning.explain.why import explain
from raft_core import event as happened
from raft_core.messages import AppendEntriesReply
from raft_core.script import Outcome, parse, run

SCENARIOS = Path(__file__).parents[3] / "scenarios"


def played(name: str) -> Outcome:
    script = SCENARIOS / f"{name}.raft"
    outcome = run(parse(script.read_text(encoding="utf-8"), script.name))
    assert outcome.passed
    return outcome


def why(outcome: Outcome, position: int) -> Why:
    return explain(outcome.session, outcome.branch, position, None, 1)


def positions(outcome: Outcome, kind: type[object], server: int) -> list[int]:
    return [
        step.position
        for step in outcome.session.timeline.steps(outcome.branch)
        if any(isinstance(event, kind) and getattr(event, "server", None) == server for event in step.events)
    ]


def test_reply_waiting_for_an_entry_cites_only_the_log() -> None:
    outcome = played("held_answer")
    told = why(outcome, outcome.branch.last_position)
    held = next(verdict for verdict in told.verdicts if verdict.rule == "may_answer")
    assert not held.holds
    assert [clause.says for clause in held.clauses] == [
        "the log is on disk up to 0 of 1; this message waits for the rest"
    ]


def test_removed_candidate_explanation_cites_its_configuration() -> None:
    outcome = played("leader_of_two_removes_itself")
    # S1 has removed itself, does not know that this is committed, and was deposed by S2.
    first, again = [why(outcome, position).text for position in positions(outcome, happened.ElectionStarted, 1)]
    assert "Does its configuration let it be a candidate? Yes: its configuration is S1 and S2" in first
    assert "Yes: its latest configuration, S2, excludes it but may not be committed yet" in again


def test_counted_servers_are_listed_by_name() -> None:
    outcome = played("leader_of_two_removes_itself")
    told = why(outcome, positions(outcome, happened.ConfigurationAppended, 1)[0])
    assert "the one at index 2" in told.text
    said = {verdict.rule: (verdict.value, verdict.clauses[-1].says) for verdict in told.verdicts}
    assert said["counted_servers"] == ("S2", "S2: the voters; S1 isn't one of them and doesn't count itself")
    assert said["next_configuration"] == ("S2", "S2")
    assert said["may_commit"][1] == "index 2 is on 0 of the 1 needed: no server"


def test_redirect_is_explained_by_the_refusing_server() -> None:
    outcome = played("transfer_under_load")
    for position in positions(outcome, happened.ClientRedirected, 1):
        told = why(outcome, position)
        if told.headline.startswith("S1 redirected c4"):
            assert "S1 is" in told.text
            return
    raise AssertionError("S1 never redirected c4")


def test_wiped_follower_explanation_suggests_removing_and_re_adding_it() -> None:
    outcome = played("wiped_follower_returns")
    refused = next(
        step.position
        for step in outcome.session.timeline.steps(outcome.branch)
        if step.cause.flight is not None
        and isinstance(reply := step.cause.flight.message, AppendEntriesReply)
        and not reply.success
    )
    told = why(outcome, refused)
    assert told.headline == "AppendEntriesReply from S3 arrived at S1."
    assert told.text == (
        "Does the refusal say anything new? No: S3 has acknowledged index 2. Either this refusal is late, or S3 has "
        "lost its disk. In that case, remove S3 and add it again (Figure 2)."
    )


def test_re_added_server_is_not_reported_as_wiped() -> None:
    outcome = played("wiped_follower_replaced")
    added = positions(outcome, happened.ConfigurationAppended, 1)[-1]
    later = [why(outcome, position) for position in range(added, outcome.branch.last_position + 1)]
    assert not [told for told in later if "lost its disk" in told.text]
    assert [told for told in later if told.headline.startswith("S1 learned that S3's log matches its own")]


def test_hung_or_full_disk_is_explained() -> None:
    outcome = played("disk_hangs")
    asked = [
        step.position
        for step in outcome.session.timeline.steps(outcome.branch)
        if any(isinstance(event, happened.ClientInvoked) for event in step.events)
    ]
    waits = "May S1 send its AppendEntries now? No: the log is on disk up to 1 of 2; this message waits for the rest"
    assert why(outcome, asked[0]).text.endswith(f"S1's disk hangs. {waits} (Figure 2).")
    assert "S1's disk is full and can't accept writes. May S1 send" in why(outcome, asked[-1]).text
    # The leader still sends heartbeats, so no other server starts an election.
    beat = next(
        step.position
        for step in outcome.session.timeline.steps(outcome.branch)
        if step.position > asked[0] and step.cause.timer == "heartbeat"
    )
    told = why(outcome, beat)
    assert told.headline == "S1 sent heartbeats to S2 and S3."
    assert "an empty heartbeat depends on nothing else; entries after index 1 wait until they are written" in told.text
    idle = explain(outcome.session, outcome.branch, beat + 1, "S1", 1)
    assert (idle.headline, idle.text[-17:]) == ("S1 did nothing.", " S1's disk hangs.")
