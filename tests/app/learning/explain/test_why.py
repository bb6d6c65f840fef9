"""Why frames: the deciding rule, its operands and the chain of causes."""

from __future__ import annotations

import asyncio
from typing import TYPE_CHECKING

import pytest

from app.common.errors import RequestError
from app.learning.explain.sentences import headline
from app.learning.explain.why import cite, explain
from raft_core import event as happened
from tests.app.round_player import story
from tests.app.why_rooms import REFUSAL, find, played

if TYPE_CHECKING:
    from app.common.wire.server import Why
    from app.lab.live.room import Room
    from tests.app.conftest import MakeSettings


def why(room: Room, position: int, server: str | None = None) -> Why:
    return explain(room.session, room.branch, position, server, 1)


@story
async def test_a_refused_vote_is_explained_with_both_logs(make_settings: MakeSettings) -> None:
    room = await played(make_settings, REFUSAL, "timeout S3", "deliver S3>S1 RequestVote")
    told = why(room, 2)
    assert told.headline == "S1 refused to vote for S3 in term 3."
    assert told.server == "S1"
    assert told.source == "RequestVote, Figure 2"
    assert "older than S1's (term 2, index 2) (§5.4.1)." in told.text
    vote = next(verdict for verdict in told.verdicts if verdict.rule == "may_grant_vote")
    assert not vote.holds
    assert [(clause.id, clause.holds) for clause in vote.clauses] == [
        ("current_term", True),
        ("one_vote", True),
        ("up_to_date", False),
    ]
    assert vote.clauses[-1].operands["node.log.last_index"] == 2
    assert [link.position for link in told.chain] == [1, 2]
    assert told.chain[0].says == "S3 asks for votes in term 3."


@story
async def test_the_chain_leads_from_a_timer_to_a_leader(make_settings: MakeSettings) -> None:
    room = await played(make_settings, "cluster S1 S2 S3 seed=7", "run until leader != none")
    step = find(room, happened.BecameLeader)
    told = why(room, step.position)
    assert told.headline.startswith(f"S{step.cause.server} won the election for term ")
    assert "2 of the 2 needed" in told.text
    kinds = [link.kind for link in told.chain]
    assert kinds[0] == "timer"
    assert kinds[-1] == "message"
    positions = [link.position for link in told.chain]
    assert positions == sorted(positions)
    assert positions[-1] == step.position


@story
async def test_duplicate_decisions_are_listed_once(make_settings: MakeSettings) -> None:
    room = await played(make_settings, "cluster S1 S2 S3 S4 S5 seed=7", "run until leader != none")
    told = why(room, find(room, happened.BecameLeader).position)
    said = [(verdict.rule, tuple(clause.says for clause in verdict.clauses)) for verdict in told.verdicts]
    assert len(said) == len(set(said))


@pytest.mark.parametrize(
    ("directives", "server", "said"),
    [
        (("timeout S1",), "S2", "RequestVote from S1 is on its way."),
        (("crash S2", "timeout S1"), "S2", "S2 is stopped."),
        (("pause S2", "timeout S1"), "S2", "S2 is paused"),
        (("set timers=manual",), "S3", "expire only when you trigger them"),
        (("cut S1-S3",), "S2", "Its election timer has 0."),
    ],
)
@story
async def test_idle_server_explains_what_it_is_waiting_for(
    make_settings: MakeSettings, directives: tuple[str, ...], server: str, said: str
) -> None:
    script = "cluster S1 S2 S3 S4 seed=7 fsync=0us"
    room = await played(make_settings, script, *directives)
    told = why(room, room.branch.last_position, server)
    assert told.headline == f"{server} did nothing."
    assert said in told.text
    assert told.verdicts == []


@story
async def test_position_zero_is_explained(make_settings: MakeSettings) -> None:
    room = await played(make_settings, "cluster S1 S2 S3")
    told = why(room, 0)
    assert told.headline == "The cluster starts."
    assert told.chain == []
    assert "Its election timer has" in why(room, 0, "S2").text
    with pytest.raises(RequestError, match=r"There is no S9\."):
        why(room, 0, "S9")


@pytest.mark.parametrize(
    ("directives", "said"),
    [
        (("isolate S2",), "S2 was cut off from all other servers."),
        (("cut S1-S2",), "The link between S1 and S2 was cut."),
        (("cut S1>S2",), "The link from S1 to S2 was cut."),
        (("partition S1 S2 | S3 S4",), "The cluster was split: S1 and S2 | S3 and S4."),
        (("isolate S4", "partition S2 S3 | S1 S4"), "The cluster was split: S1 and S4 | S2 and S3."),
        (("cut S1>S2", "heal"), "Every link works again."),
        (("crash S1",), "S1 crashed."),
        (("crash S1", "restart S1"), "S1 restarted from its disk."),
        (("client c1 put x 1",), "The client asked to write x = 1."),
        (("set variant=votes_for_any_log",), "A rule is broken on purpose: “Votes without comparing logs”."),
        (("set loss=10%",), "The network now loses 10% of messages."),
        (("timeout S4",), "S4 asks for votes in term 1."),
    ],
)
@story
async def test_intervention_has_a_headline(make_settings: MakeSettings, directives: tuple[str, ...], said: str) -> None:
    room = await played(make_settings, "cluster S1 S2 S3 S4", *directives)
    told = why(room, len(directives))
    assert told.headline == said
    # A learner who uses the mouse has written no script.
    assert directives[-1] not in told.text.replace("healed", "")
    assert [link.kind for link in told.chain] == ["intervention"]


@story
async def test_every_step_of_a_busy_run_has_a_sentence_and_an_explanation(make_settings: MakeSettings) -> None:
    room = await played(
        make_settings,
        "cluster S1 S2 S3 S4 S5 seed=3 loss=5% duplicate=5%",
        "run until leader != none",
        "client c1 put x 1",
        "run 300ms",
        "isolate S2",
        "crash S3",
        "client c2 get x read=log",
        "run 1s",
        "heal",
        "restart S3",
        "run 1s",
    )
    for step in room.session.timeline.steps(room.branch):
        said = headline(step)
        assert said[0].isupper() or said[0].isdigit() or said.startswith("c"), said
        assert said.endswith("."), said
        assert "None" not in said
        told = why(room, step.position)
        assert told.chain[-1].position == step.position
        assert told.text.endswith((".", ")."))


def test_citations_are_formatted_for_display() -> None:
    assert cite("5.4.1") == "§5.4.1"
    assert cite("Figure 2") == "Figure 2"
    assert cite("diss. 10.2.1") == "dissertation 10.2.1"


@story
async def test_explanations_are_capitalized_and_do_not_repeat_the_headline(make_settings: MakeSettings) -> None:
    room = await played(make_settings, "cluster S1 S2 S3 seed=7 timing=classroom\n", "timeout S2")
    while room.session.advance(room.branch, 6_000_000) is not None:
        pass
    told = [why(room, position) for position in range(1, room.branch.last_position + 1)]
    decided = [one for one in told if "? " in one.text]
    assert decided
    for one in decided:
        assert not one.text.startswith(one.headline), one
        answer = one.text.split("? ", 1)[1].split(" ", 1)[0]
        assert not answer.strip(".,:").isalpha() or not answer.rstrip(",:").islower(), one.text


@pytest.mark.parametrize(
    ("before", "expected"),
    [
        (("crash S1",), ("currentTerm 1, its vote for S1, and its log up to index 1", "lost its role", "starts empty")),
        (("snapshot S1", "crash S1"), ("from the snapshot at index 1",)),
        (("crash S1", "wipe S1"), ("no term, vote or entry",)),
    ],
)
def test_a_restart_says_what_was_kept_and_lost(make_settings, before, expected):
    async def story():
        cluster = "cluster S1 S2 S3 network=manual timers=manual fsync=0us"
        room = await played(make_settings, cluster, "timeout S1", "settle", *before, "restart S1")
        return why(room, find(room, happened.ServerRestarted).position).text

    text = asyncio.run(story())
    assert [each for each in expected if each not in text] == []
