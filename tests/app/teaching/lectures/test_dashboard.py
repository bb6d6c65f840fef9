"""The class dashboard: student progress, attention flags and the rate of updates."""

from __future__ import annotations

import asyncio
import json
from contextlib import suppress
from time import monotonic
from typing import TYPE_CHECKING, Any

import pytest

from app.common.wire.lectures import LECTURE_UNION, LectureOver, Where
from app.lab.live.viewer import Stalled
from app.teaching.lectures.standing import looks
from app.teaching.lectures.state import LectureState
from app.teaching.lectures.subscribers import MAX_UNSENT, Watcher
from tests.app.classmates import (
    LESSON,
    QUESTION,
    SCENARIO,
    Person,
    act,
    ask_class,
    presenter,
    receive_part,
    row_of,
    student,
    vote,
)

if TYPE_CHECKING:
    from tests.app.conftest import Serve
    from tests.app.line import Frame


def test_class_frames_match_their_models(serve: Serve) -> None:
    owner = presenter(serve())
    ben = student(owner, "Ben")
    lead, dashboard, told = owner.enter(), owner.watch(), ben.watch()
    ask_class(lead)
    vote(ben.enter(), "stands")
    ben.explore()
    dashboard.send(type="view", branch="main", position=None)
    for line in (dashboard, told):
        line.until("view", lambda frame: frame["view"] is not None)
    student(owner, "Ada")
    for line in (dashboard, told):
        receive_part(line, "head", lambda head: head["members"] == 2)
    owner.ask("POST", f"{owner.path}/end", {})
    for line in (dashboard, told):
        line.until("over")
        assert {frame["type"] for frame in line.seen} == {"class", "changes", "view", "over"}
        for frame in line.seen:
            LECTURE_UNION.validate_python(frame)


@pytest.mark.slow
def test_dashboard_shows_each_students_location(serve: Serve) -> None:
    owner = presenter(serve(), None, None)
    ben = student(owner, "Ben")
    dashboard = owner.watch()
    assert [row["where"] for row in dashboard.until("class")["rows"]] == ["away"]
    follow = ben.enter()
    assert receive_part(dashboard, "rows", lambda rows: rows[0]["where"] == "following")
    assert owner.whole()["head"]["following"] == 1
    alone = ben.enter(ben.explore())
    follow.socket.close()
    row = receive_part(dashboard, "rows", lambda rows: rows[0]["where"] == "exploring")[0]
    assert (row["branch"], row["time_us"]) == ("main", 0)
    act(alone, "run 3s")
    assert receive_part(dashboard, "rows", lambda rows: rows[0]["time_us"] == 3_000_000)
    alone.socket.close()
    assert receive_part(dashboard, "rows", lambda rows: rows[0]["where"] == "away")


@pytest.mark.slow
def test_rows_appear_and_disappear_with_students(serve: Serve) -> None:
    owner = presenter(serve(), None, None)
    dashboard = owner.watch()
    dashboard.until("class")
    ben = student(owner, "Ben")
    assert receive_part(dashboard, "rows", lambda rows: rows[0]["name"] == "Ben")
    owner.ask("POST", f"{owner.path}/members/{ben.id}/remove", {})
    assert receive_part(dashboard, "gone", bool) == [ben.id]


def test_results_of_earlier_scenarios_remain_available(serve: Serve) -> None:
    owner = presenter(serve())
    ben = student(owner, "Ben")
    lead = owner.enter()
    ask_class(lead)
    vote(ben.enter(), "stands")
    vote(lead, None)
    act(lead, "timeout S4")
    owner.ask("POST", f"{owner.path}/room", {"lesson": LESSON, "scenario": "split-votes"})
    now = owner.whole()
    assert (len(now["head"]["rounds"]), now["rows"][0]["answers"]) == (2, {})
    before = owner.ask("GET", f"{owner.path}/rounds/0")
    assert before["lesson"]["scenario"] == SCENARIO
    assert before["rows"][0]["answers"] == {QUESTION: {"choice": "stands", "right": True}}
    assert before["splits"][0]["came_true"] == "stands"
    assert owner.refused("GET", f"{owner.path}/rounds/2") == (404, "unknown_round")
    assert ben.refused("GET", f"{ben.path}/rounds/0") == (403, "not_allowed")


def test_hidden_names_are_not_sent(serve: Serve) -> None:
    owner = presenter(serve(), None, None)
    ben = student(owner, "Ben Kowalski")
    ben.enter()
    owner.ask("PATCH", owner.path, {"names_hidden": True})
    owner.ask("POST", f"{owner.path}/control", {"member": ben.id})
    whole = owner.whole()
    assert "Kowalski" not in json.dumps(whole)
    assert whole["rows"][0]["name"] == whole["rows"][0]["pseudonym"]
    assert whole["presence"]["count"] == 1
    assert ben.whole()["me"]["name"] == "Ben Kowalski"
    owner.ask("PATCH", owner.path, {"names_hidden": False})
    assert row_of(owner, ben)["initials"] == "BK"
    assert owner.whole()["presence"]["others"][0]["initials"] == "BK"


def test_repeated_forks_at_one_position_are_flagged(serve: Serve) -> None:
    owner = presenter(serve(), None, None)
    ben = student(owner, "Ben")
    dashboard, alone = owner.watch(), ben.enter(ben.explore())
    act(alone, "timeout S5")
    for server in ("S1", "S2", "S3", "S4"):
        assert act(alone, f"crash {server}", position=0)["type"] == "accepted"
    row = receive_part(dashboard, "rows", lambda rows: rows[0]["forks"] == 4)[0]
    assert row["needs"] == [{"reason": "forks_at_one_spot", "value": 4}]


def test_repeated_forks_are_flagged_across_nested_branches(serve: Serve) -> None:
    owner = presenter(serve(), None, None)
    ben = student(owner, "Ben")
    dashboard, alone = owner.watch(), ben.enter(ben.explore())
    act(alone, "timeout S5")
    for server, branch in zip(("S1", "S2", "S3", "S4"), ("main", "A", "B", "C"), strict=True):
        assert act(alone, f"crash {server}", branch=branch, position=0)["type"] == "accepted"
    row = receive_part(dashboard, "rows", lambda rows: rows[0]["forks"] == 4)[0]
    assert row["needs"] == [{"reason": "forks_at_one_spot", "value": 4}]


def course_of(*steps: dict[str, Any]) -> LectureState:
    """Build a class state with three exploring students and the given progress records."""
    state = LectureState("c")
    records: list[tuple[str, dict[str, Any]]] = [
        ("opened", {"at": 0, "code": "AAAAAA", "title": "T"}),
        ("moved", {"at": 0, "room": "r", "lesson": None, "scenario": None, "title": "T"}),
    ]
    for name in ("ben", "ada", "cy"):
        records.append(("joined", {"at": 0, "member": name, "name": name, "pseudonym": name, "role": "learner"}))
        own = {"at": 0, "member": name, "room": f"room of {name}", "branch": "main", "position": 0, "time_us": 0}
        records.append(("explored", own))
    blank = {"goals": [], "answers": {}, "goal_points": 0, "forks": 0, "forks_at_one": 0, "done": False, "step": 0}
    records += [("progress", {**blank, "at": 0, "member": name}) for name in ("ben", "ada", "cy")]
    records += [("progress", {**blank, **step}) for step in steps]
    for kind, data in records:
        state.apply(kind, data)
    return state


def reasons(state: LectureState, now: float, where: Where = "exploring", wrong: int = 0) -> list[tuple[str, int]]:
    return [(look.reason, look.value) for look in looks(state, state.members["ben"], where, wrong, now)]


def test_exploring_student_is_flagged_after_five_idle_minutes() -> None:
    state = course_of()
    assert reasons(state, 300) == []
    assert reasons(state, 361) == [("idle", 6)]
    assert reasons(state, 361, "following") == []
    assert reasons(state, 361, "away") == []


def test_student_twice_as_slow_as_the_others_is_flagged() -> None:
    state = course_of({"at": 100, "member": "ada", "step": 1}, {"at": 140, "member": "cy", "step": 1})
    state.members["ben"].last_act = 240
    assert reasons(state, 240) == []
    assert reasons(state, 241) == [("slow_step", 4)]
    quick = course_of({"at": 5, "member": "ada", "step": 1}, {"at": 6, "member": "cy", "step": 1})
    assert reasons(quick, 60) == []
    alone = course_of()
    alone.members["ben"].last_act = 10_000
    assert reasons(alone, 10_000) == []


def test_three_wrong_predictions_are_flagged() -> None:
    assert reasons(course_of(), 1, "following", 2) == []
    assert reasons(course_of(), 1, "following", 3) == [("wrong_predictions", 3)]


# Delivery of updates.


@pytest.mark.slow
def test_updates_are_sent_only_on_change_and_at_most_four_times_a_second(serve: Serve) -> None:
    owner = presenter(serve(), None, None)
    ben = student(owner, "Ben")
    alone = ben.enter(ben.explore())
    dashboard = owner.watch()
    dashboard.until("class")
    began = monotonic()
    for _ in range(40):
        act(alone, "run 100ms")
    receive_part(dashboard, "rows", lambda rows: rows[0]["time_us"] == 4_000_000)
    spent = monotonic() - began
    assert sum(frame["type"] == "changes" for frame in dashboard.seen) <= 4 * spent + 3
    seen = len(dashboard.seen)
    dashboard.socket.ping().wait(5)
    for _ in range(2):
        with suppress(TimeoutError):
            dashboard.receive(1.0)
    # Allow for one update that was already in flight.
    assert len(dashboard.seen) - seen <= 1


def test_stalled_watcher_is_dropped_and_lagging_watcher_is_resynchronized() -> None:
    async def never(_: str) -> None:
        await asyncio.Event().wait()

    async def stalls() -> bool:
        watcher = Watcher("ben", presents=True)
        watcher.send("a")
        try:
            await watcher.run(never, 0.05)
        except Stalled:
            return True
        return False

    assert asyncio.run(stalls())
    watcher = Watcher("ben", presents=True)
    for _ in range(MAX_UNSENT + 1):
        watcher.send("a")
    assert watcher.is_behind
    watcher.begin("whole")
    assert not watcher.is_behind


def test_final_frame_discards_queued_frames() -> None:
    sent: list[str] = []

    async def keep(text: str) -> None:
        sent.append(text)

    async def told() -> None:
        watcher = Watcher("ben", presents=False)
        watcher.send("news")
        watcher.show("view")
        watcher.end(LectureOver(code="class_over", says="Over."))
        await watcher.run(keep, 1)

    asyncio.run(told())
    assert [json.loads(text)["type"] for text in sent] == ["over"]


def test_connections_per_member_are_limited(serve: Serve) -> None:
    owner = presenter(serve(), None, None)
    for _ in range(6):
        owner.watch().until("class")
    seventh = owner.watch()
    assert seventh.until("error")["code"] == "too_many_tabs"
    assert seventh.ended_with() == 1013


def test_invalid_frames_get_errors_without_closing_the_connection(serve: Serve) -> None:
    owner = presenter(serve(), None, None)
    line = owner.watch()
    for text in ("", "{", "[]", '"x"', '{"type":"view"}', '{"type":"view","branch":7,"position":null}', "🦆"):
        line.socket.send(text)
        assert line.until("error")["says"].endswith(".")
    line.socket.send(b"\xff\xfe")
    line.until("error")
    line.send(type="view", branch="main", position=None)
    line.until("view")


def answers_of(owner: Person, who: Person) -> Frame:
    found: Frame = row_of(owner, who)["answers"]
    return found


def test_answer_in_a_private_room_is_shown_and_final(serve: Serve) -> None:
    owner = presenter(serve())
    ben = student(owner, "Ben")
    lead, follow = owner.enter(), ben.enter()
    ask_class(lead)
    alone, dashboard = ben.enter(ben.explore()), owner.watch()
    vote(alone, "asks")
    row = receive_part(dashboard, "rows", lambda rows: rows[0]["answers"])[0]
    assert row["answers"] == {QUESTION: {"choice": "asks", "right": None}}
    # A student who answered privately may already have seen the outcome.
    assert vote(follow, "stands")["code"] == "bad_answer"
    assert answers_of(owner, ben) == {QUESTION: {"choice": "asks", "right": None}}
