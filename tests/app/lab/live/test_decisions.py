"""The labels and marks of each kind of decision, in a room and on its offline page."""

from pathlib import Path

import orjson
import pytest

from app.common.errors import RequestError
from app.lab.offline.recording import recording_of_room
from app.lab.offline.render import tell
from app.storage import MemoryJournal
from tests.app import persistence
from tests.app.round_player import Player, story
from tests.app.watching import ask

SCENARIOS = Path(__file__).parents[3] / "scenarios"


def start_of(name, end):
    return (SCENARIOS / f"{name}.raft").read_text().partition(end)[0]


FIGURE_7, LED = start_of("figure_7", "timeout S1"), start_of("figure_7", "# (a) lacks")
FIVE = "cluster S1 S2 S3 S4 S5 network=manual timers=manual fsync=0us"
UP = f"{FIVE}; timeout S1; settle"
REFUSED = "deliver S1>S7 AppendEntries; deliver S7>S1 AppendEntriesReply; "
ANSWERS = "deliver S1>S2; deliver S1>S3; deliver S2>S1; deliver S3>S1"
CASES = {
    "last term": FIGURE_7 + "timeout S3; deliver S3>S2",
    "last index": FIGURE_7 + "timeout S1; deliver S1>S4",
    "granted": FIGURE_7 + "timeout S1; deliver S1>S7",
    "log changed since": f"{FIVE}; timeout S1; {ANSWERS}; deliver S1>S4",
    "voted": f"{FIVE}; timeout S1; timeout S2; deliver S1>S3; deliver S2>S3",
    "old term": f"{FIVE}; timeout S1; timeout S2; timeout S2; deliver S1>S2",
    "pre-vote": f"{FIVE} pre_vote=on; timeout S1; settle; timeout S3; deliver S3>S2",
    "no comparison": FIGURE_7 + "set variant=votes_for_any_log; timeout S3; deliver S3>S2",
    "length only": FIGURE_7 + "set variant=compares_log_length_only; timeout S7; deliver S7>S2",
    "gap": LED + "deliver S1>S3 AppendEntries",
    "other term": LED + "deliver S1>S7 AppendEntries",
    "goes back": LED + REFUSED,
    "goes back by one": LED + "set variant=backs_up_one_by_one; " + REFUSED,
    "deletes": LED + 2 * REFUSED + "deliver S1>S7 AppendEntries",
    "not yet": f"{UP}; client c1 put x 1; deliver S1>S2; deliver S1>S3; deliver S2>S1",
    "commit": f"{UP}; client c1 put x 1; {ANSWERS}",
    "older entry": start_of("figure_8_d", "# (d)"),
    "joint": f"{UP}; reconfigure S1 S2 S3; deliver S1>S4; deliver S1>S5; deliver S4>S1; deliver S5>S1",
    "joint commits": f"{UP}; reconfigure S1 S2 S3; deliver S1>S4; deliver S4>S1; deliver S1>S2; deliver S2>S1",
    "copy is gone": f"{UP}; client c1 put x 1; deliver S1>S2; deliver S2>S1; crash S2; wipe S2; deliver S1>S3; "
    "deliver S3>S1",
    "unwritten": f"{UP}; set fsync=5ms; client c1 put x 1; disk S1 hang; deliver S1>S2; step; deliver S2>S1",
    "keeps a conflict": LED + "set variant=keeps_conflicting_entries; deliver S1>S4 AppendEntries",
    "proposed term": f"{FIVE} pre_vote=on; server S2 term=1; timeout S3; deliver S3>S2",
    "unchecked read": f"{FIVE} noop=off variant=reads_before_own_commit; timeout S1; settle; client c1 get x",
    "follower alone": f"{UP}; set variant=follower_reads_alone; client c1 get x to=S2",
    "follower": f"{UP}; client c1 put x 1; settle; heartbeat S1; deliver S1>S2",
    "steps down": f"{UP}; timeout S3; deliver S3>S1",
    "read waits": f"{UP}; client c1 get x; deliver S1>S2; deliver S2>S1",
    "read": f"{UP}; client c1 get x; {ANSWERS}",
    "read too early": f"{FIVE} noop=off; timeout S1; settle; client c1 get x",
    "lease": f"{FIVE} leader_stickiness=on; timeout S1; settle; heartbeat S1; settle; client c1 get x read=lease",
    "snapshot": f"{UP}; crash S5; client c1 put x 1; settle; client c1 put x 2; settle; snapshot S1; restart S5; "
    "heartbeat S1; deliver S1>S5; deliver S5>S1",
}


async def open_room(make_settings, script):
    settings = make_settings()
    return await persistence.opened(
        persistence.rooms_of(persistence.store_of(settings, MemoryJournal())), settings, script=script
    )


async def decision_at(room, viewer, position):
    return (await ask(room, viewer, type="find_decision", request=1, branch=room.branch.id, position=position))[
        "decision"
    ]


@story
async def test_each_kind_of_decision_is_labeled_and_marked(make_settings, transcript):
    for name, script in CASES.items():
        room, viewer = await open_room(make_settings, script)
        decision = await decision_at(room, viewer, room.branch.last_position)
        transcript.add(f"{name}:" + (f" sent {decision['sent']}" if decision["sent"] else ""))
        for label in decision["labels"]:
            transcript.add(
                f"  {label['look']} [{' '.join(label['targets'])}] {label['says']} | {label['reason']}".rstrip(" |")
            )


@story
async def test_an_offline_page_has_the_same_decisions(make_settings):
    room, viewer = await open_room(make_settings, CASES["older entry"])
    lines = map(orjson.loads, tell(recording_of_room(room, room.branch.id)).reasons.lines())
    found = {line["type"]: line for line in lines}
    carried = [
        found["verdicts"]["decisions"][row["decision"]] if "decision" in row else None
        for row in found["reasons"]["rows"]
    ]
    assert carried == [await decision_at(room, viewer, at) for at in range(room.branch.last_position + 1)]
    assert carried[-1]["spoken"].endswith("S1 can't commit entry 2 yet: entry 2 is from term 2, but S1 leads term 4.")
    with pytest.raises(RequestError):
        await decision_at(room, viewer, room.branch.last_position + 1)


@story
async def test_why_on_a_refusal_marks_the_last_entries_and_no_missing_one(make_settings):
    """The leader also steps down in this step, and the picture shows both."""
    room, viewer = await open_room(
        make_settings, f"{UP}; crash S3; client c1 put x 1; settle; restart S3; timeout S3; deliver S3>S1"
    )
    position = room.branch.last_position
    decision = await decision_at(room, viewer, position)
    assert [label["says"] for label in decision["labels"][1:]] == ["S1 steps down", "S1 refuses to vote for S3"]
    why = await ask(room, viewer, type="explain", request=1, branch=room.branch.id, position=position, server="S1")
    answer = next(each for each in why["answers"] if each["question"] == "Why didn't S1 vote for S3?")
    assert answer["decided"]["decision"] == decision
    assert decision["labels"][-1]["targets"] == ["S3:1", "S1:2"]
    assert [moment for moment in answer["moments"] if "lacks" in moment["says"]] == []


@story
async def test_no_decision_is_sent_while_a_lesson_asks_for_the_rule(make_settings):
    player = await Player.at_the_repair(make_settings)
    positions = range(player.room.branch.last_position + 1)
    assert any(player.room.session.timeline.explain(player.room.branch, at) for at in positions)
    assert [await decision_at(player.room, player.viewer, at) for at in positions] == [None] * len(positions)
