"""The rooms of a class: following, handing over control, exploring and freezing."""

from __future__ import annotations

from typing import TYPE_CHECKING

import pytest

from tests.app.classmates import Person, act, end_of, forget_room, person, presenter, receive_part, row_of, student

if TYPE_CHECKING:
    from tests.app.conftest import Serve


def sandbox(serve: Serve) -> tuple[Person, Person]:
    owner = presenter(serve(), None, None)
    return owner, student(owner, "Ben")


# Following.


def test_follower_sees_the_presenters_actions_but_cannot_act(serve: Serve) -> None:
    owner, ben = sandbox(serve)
    lead, follow = owner.enter(), ben.enter()
    assert [line.seen[-1]["role"] for line in (lead, follow)] == ["control", "watch"]
    assert act(lead, "crash S2")["type"] == "accepted"
    follow.until_position(1)
    for frame in ({"type": "play", "speed": 1.0}, {"type": "select_branch", "branch": "main"}):
        follow.send(**frame)
        assert follow.until("error")["code"] == "watching"
    assert act(follow, "crash S1")["code"] == "watching"
    follow.send(type="seek", request=3, branch="main", position=0)
    assert follow.until("keyframe", lambda frame: frame["position"] == 0)


def test_late_joiner_gets_the_same_state(serve: Serve) -> None:
    owner, ben = sandbox(serve)
    lead, early = owner.enter(), ben.enter()
    for directive in ("timeout S3", "run 3s", "client c1 put x 1", "run 2s", "isolate S3", "run 2s"):
        assert act(lead, directive)["type"] == "accepted"
    position = lead.until("steps", lambda frame: bool(frame["steps"]))["steps"][-1]["position"]
    late = student(owner, "Late").enter()
    states = []
    for line in (early, late):
        line.send(type="seek", request=3, branch="main", position=position)
        states.append(line.until("keyframe", lambda frame: frame["position"] == position)["state"])
    assert states[0] == states[1]


def test_room_key_is_bound_to_its_room_and_member(serve: Serve) -> None:
    owner, ben = sandbox(serve)
    own = ben.explore()
    room = ben.course["seat"]["room"]
    for key in (own["key"], ben.course["seat"]["key"][:-1] + "x", owner.id, "", "é"):
        assert ben.refused("GET", f"/api/rooms/{room}?key={key}") == (403, "bad_key")
    ada = student(owner, "Ada")
    assert ada.refused("GET", f"/api/rooms/{own['room']}?key={ada.course['seat']['key']}") == (403, "bad_key")
    assert ben.ask("GET", f"/api/rooms/{own['room']}?key={own['key']}")["role"] == "control"
    assert ben.ask("GET", f"/api/rooms/{room}?key={ben.course['seat']['key']}")["role"] == "watch"


def test_students_follow_the_presenters_view_until_it_is_turned_off(serve: Serve) -> None:
    owner, ben = sandbox(serve)
    dashboard, follower = owner.watch(), ben.watch()
    dashboard.until("class")
    assert follower.until("class")["view"] is None
    look = {"branch": "main", "position": 0, "selection": "S2", "tab": "why", "view": "table", "step": "waits"}
    dashboard.send(type="view", **look)
    assert follower.until("view")["view"] == {
        **look,
        "opened": None,
        "acted": None,
        "failed": None,
        "rewound": None,
        "why": None,
        "timing": None,
        "turn": None,
    }
    look |= {"opened": ["timeline"], "acted": ["waits/0"], "failed": "waits/1", "rewound": 0, "turn": 7}
    look |= {"why": "0 S1 0 0 1 -1", "timing": "main 3 - 9 4000 own"}
    dashboard.send(type="view", **look)
    # A window that led before must not undo the view of the one that leads now.
    dashboard.send(type="view", **{**look, "step": "earlier", "turn": 6})
    assert follower.until("view")["view"] == look
    assert student(owner, "Late").whole()["view"] == look
    owner.ask("PATCH", owner.path, {"follow_me": False})
    assert follower.until("view")["view"] is None
    dashboard.send(type="view", **look, request=1)
    assert dashboard.until("error")["code"] == "bad_field"
    dashboard.send(type="dance")
    assert dashboard.until("error")["code"] == "bad_field"
    follower.send(type="view", **look)
    assert follower.until("error")["code"] == "not_allowed"


@pytest.mark.slow
def test_rapid_view_changes_are_coalesced(serve: Serve) -> None:
    owner, ben = sandbox(serve)
    dashboard, follower = owner.watch(), ben.watch()
    for position in range(100):
        dashboard.send(type="view", branch="main", position=position)
    follower.until("view", lambda frame: frame["view"]["position"] == 99)
    assert sum(frame["type"] == "view" for frame in follower.seen) < 20


# Handing over control.


@pytest.mark.on_two_servers
@pytest.mark.slow
def test_control_is_granted_and_revoked_without_reconnecting(serve: Serve) -> None:
    owner, ben = sandbox(serve)
    lead, follow, told = owner.enter(), ben.enter(), ben.watch()
    assert owner.ask("POST", f"{owner.path}/control", {"member": ben.id})["control_name"] == "Ben"
    assert receive_part(told, "me", lambda me: me["control"])
    assert act(follow, "crash S1")["type"] == "accepted"
    assert act(lead, "restart S1")["type"] == "accepted"
    told.send(type="view", branch="main", position=None)
    assert told.until("view")["view"]["position"] is None
    owner.ask("POST", f"{owner.path}/control", {"member": None})
    assert act(follow, "crash S1")["code"] == "watching"
    assert receive_part(told, "me", lambda me: not me["control"])
    assert owner.refused("POST", f"{owner.path}/control", {"member": owner.id}) == (409, "bad_member")
    assert owner.refused("POST", f"{owner.path}/control", {"member": "nobody"}) == (404, "unknown_member")


def test_student_can_only_return_their_own_control(serve: Serve) -> None:
    owner, ben = sandbox(serve)
    ada = student(owner, "Ada")
    owner.ask("POST", f"{owner.path}/control", {"member": ben.id})
    assert ada.refused("POST", f"{owner.path}/control", {"member": None}) == (403, "not_allowed")
    assert ben.refused("POST", f"{owner.path}/control", {"member": ada.id}) == (403, "not_allowed")
    assert ben.ask("POST", f"{owner.path}/control", {"member": None})["control"] is None


# Exploring alone.


def test_exploring_starts_from_the_presenters_state(serve: Serve) -> None:
    owner, ben = sandbox(serve)
    lead = owner.enter()
    for directive in ("timeout S3", "run 3s", "client c1 put x 1", "run 700ms", "crash S3", "settle", "run 123ms"):
        assert act(lead, directive)["type"] == "accepted"
    seat = ben.explore()
    assert end_of(ben, seat) == end_of(owner, owner.course["seat"])
    mine = ben.enter(seat)
    assert act(mine, "run 5s")["type"] == "accepted"
    assert act(lead, "run 5s")["type"] == "accepted"
    assert end_of(ben, seat) == end_of(owner, owner.course["seat"])
    assert act(mine, "crash S1")["type"] == "accepted"
    assert end_of(ben, seat)["digest"] != end_of(owner, owner.course["seat"])["digest"]


def test_exploring_starts_from_the_active_branch_or_a_given_position(serve: Serve) -> None:
    owner, ben = sandbox(serve)
    lead = owner.enter()
    for directive in ("timeout S3", "run 3s", "crash S1", "run 1s"):
        act(lead, directive)
    forked = act(lead, "isolate S3", position=4)
    assert forked["branch"] == "A"
    act(lead, "run 2s", branch="A")
    seat = ben.explore()
    assert end_of(ben, seat) == end_of(owner, owner.course["seat"], "A")
    past = ben.explore(anew=True, branch="main", position=4)
    assert end_of(ben, past)["position"] == 4
    assert act(ben.enter(past), "isolate S3")["type"] == "accepted"
    assert ben.refused("POST", f"{ben.path}/explore", {"anew": True, "position": 10_000})[1] == "unknown_position"
    assert ben.refused("POST", f"{ben.path}/explore", {"anew": True, "branch": "Z"})[1] == "unknown_branch"


def test_private_room_is_reused_unless_a_new_one_is_requested(serve: Serve) -> None:
    owner, ben = sandbox(serve)
    seat = ben.explore()
    assert ben.ask("POST", f"{ben.path}/return", {})["seat"] == ben.course["seat"]
    assert ben.explore(200) == seat
    assert ben.whole()["me"]["own"] == seat
    assert ben.explore(anew=True) != seat
    for _ in range(10):
        ben.explore(anew=True)
    assert ben.refused("POST", f"{ben.path}/explore", {"anew": True}) == (409, "rooms_limit")
    assert owner.refused("POST", f"{owner.path}/explore", {}) == (403, "not_allowed")


def test_exploring_on_a_full_server_returns_503(serve: Serve) -> None:
    owner = presenter(serve(max_rooms=1), None, None)
    ben = student(owner, "Ben")
    assert ben.refused("POST", f"{ben.path}/explore", {}) == (503, "rooms_limit")
    assert ben.whole()["me"]["own"] is None


@pytest.mark.on_two_servers
@pytest.mark.slow
def test_presenter_has_read_only_access_to_private_rooms(serve: Serve) -> None:
    owner, ben = sandbox(serve)
    ben.explore()
    look = owner.enter(row_of(owner, ben)["seat"])
    assert act(look, "crash S1")["code"] == "watching"


def test_freezing_pauses_all_rooms_and_blocks_students(serve: Serve) -> None:
    owner, ben = sandbox(serve)
    lead, alone = owner.enter(), ben.enter(ben.explore())
    for line in (lead, alone):
        line.send(type="play", speed=1.0)
        line.until("pace", lambda frame: frame["playing"])
    owner.ask("PATCH", owner.path, {"frozen": True})
    for line in (lead, alone):
        line.until("pace", lambda frame: not frame["playing"])
    alone.send(type="play", speed=1.0)
    assert alone.until("error")["code"] == "frozen"
    assert act(alone, "crash S1")["code"] == "frozen"
    alone.send(type="seek", request=3, branch="main", position=0)
    alone.until("keyframe", lambda frame: frame["position"] == 0)
    assert ben.refused("POST", f"{ben.path}/explore", {"anew": True}) == (409, "frozen")
    assert act(lead, "crash S1")["type"] == "accepted"
    owner.ask("PATCH", owner.path, {"frozen": False})
    assert act(alone, "crash S1")["type"] == "accepted"


@pytest.mark.slow
def test_class_can_move_to_another_room(serve: Serve) -> None:
    owner, ben = sandbox(serve)
    told, before = ben.watch(), ben.course["seat"]
    seat = owner.ask("POST", f"{owner.path}/room", {"lesson": "the-raft-algorithm"})["seat"]
    me = receive_part(told, "me", lambda me: me["room"]["room"] == seat["room"])
    assert me["room"] != before
    assert ben.enter(me["room"]).seen[-1]["lesson"]["id"] == "the-raft-algorithm"
    assert owner.refused("POST", f"{owner.path}/room", {"lesson": "gone"}) == (404, "unknown_lesson")


def test_exploring_student_keeps_their_room_when_the_class_moves(serve: Serve) -> None:
    owner, ben = sandbox(serve)
    alone = ben.explore()
    ben.enter(alone)
    owner.ask("POST", f"{owner.path}/room", {"lesson": "the-raft-algorithm"})
    me, row = ben.whole()["me"], owner.whole()["rows"][0]
    assert (me["own"], me["earlier"]) == (None, alone)
    assert (row["where"], row["earlier"], row["seat"]["room"]) == ("exploring", True, alone["room"])
    ben.explore()
    assert ben.whole()["me"]["earlier"] is None


FINDER = ("1111111", "1000001", "1011101", "1011101", "1011101", "1000001", "1111111")


def test_only_the_presenter_can_generate_qr_codes(serve: Serve) -> None:
    owner, ben = sandbox(serve)
    rows = owner.ask("POST", f"{owner.path}/qr", {"link": "http://lab.example.edu/join#K7F-2QX"})["rows"]
    # A QR code is square and has finder patterns in three corners.
    assert {len(row) for row in rows} == {len(rows)} <= {21 + 4 * step for step in range(10)}
    for corner in ([row[:7] for row in rows[:7]], [row[-7:] for row in rows[:7]], [row[:7] for row in rows[-7:]]):
        assert tuple(corner) == FINDER
    assert rows != owner.ask("POST", f"{owner.path}/qr", {"link": "http://lab.example.edu/join#K7F-2QY"})["rows"]
    assert ben.refused("POST", f"{ben.path}/qr", {"link": "x"}) == (403, "not_allowed")
    assert owner.refused("POST", f"{owner.path}/qr", {"link": "x" * 401})[0] == 422


@pytest.mark.slow
def test_only_the_presenter_can_call_students_back(serve: Serve) -> None:
    owner, ben = sandbox(serve)
    ben.explore()
    told, dashboard = ben.watch(), owner.watch()
    assert ben.refused("POST", f"{ben.path}/call", {}) == (403, "not_allowed")
    owner.ask("POST", f"{owner.path}/call", {})
    told.until("call")
    owner.ask("PATCH", owner.path, {"locked": True})
    receive_part(dashboard, "head", lambda head: head["locked"])
    assert "call" not in [frame["type"] for frame in dashboard.seen]
    seat = ben.whole()["me"]["own"]
    assert ben.ask("POST", f"{ben.path}/explore", {})["seat"] == seat


def test_previous_room_is_paused_when_the_class_moves(serve: Serve) -> None:
    owner, _ = sandbox(serve)
    lead = owner.enter(owner.course["seat"])
    lead.send(type="play", speed=1.0)
    lead.until("pace", lambda frame: frame["playing"])
    owner.ask("POST", f"{owner.path}/room", {"lesson": "the-raft-algorithm"})
    lead.until("pace", lambda frame: not frame["playing"])


def test_class_survives_the_deletion_of_its_room(serve: Serve) -> None:
    owner, ben = sandbox(serve)
    forget_room(owner.served, owner.course["seat"]["room"])
    assert ben.refused("POST", f"{ben.path}/explore", {}) == (410, "room_gone")
    assert ben.whole()["lesson"]["goals"] == []
    owner.ask("POST", f"{owner.path}/room", {})
    ben.explore()


def test_class_rooms_are_not_swept_until_the_class_ends(serve: Serve) -> None:
    owner, ben = sandbox(serve)
    seat = ben.explore()
    rooms = owner.served.context.rooms
    for room in (owner.course["seat"]["room"], seat["room"]):
        rooms.find(room).seen_at -= 1_000_000
    rooms.sweep()
    assert len(rooms) == 2
    owner.ask("POST", f"{owner.path}/end", {})
    rooms.sweep()
    assert len(rooms) == 0


@pytest.mark.on_two_servers
def test_ended_class_notifies_members_and_rejects_actions(serve: Serve) -> None:
    owner, ben = sandbox(serve)
    seat, told = ben.explore(), ben.watch()
    told.until("class")
    owner.ask("POST", f"{owner.path}/end", {})
    over = told.until("over")
    assert (over["code"], over["says"]) == ("class_over", "Dr. Okafor has ended the lecture.")
    assert told.ended_with() == 4410
    assert ben.refused("POST", f"{ben.path}/explore", {}) == (410, "class_over")
    assert ben.whole()["head"]["ended"]
    assert end_of(ben, seat)["position"] == 0
    assert ben.watch().ended_with() == 4410


def test_moving_to_an_unknown_scenario_opens_no_room(serve: Serve) -> None:
    owner = presenter(serve(), None, None)
    code, said = owner.refused("POST", f"{owner.path}/room", {"lesson": "the-raft-algorithm", "scenario": "gone"})
    assert (code, said) == (404, "unknown_scenario")
    assert person(owner.served).ask("GET", "/healthz")["rooms"] == 1
