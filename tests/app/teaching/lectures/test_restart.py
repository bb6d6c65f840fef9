"""Restoring classes from the journal, journal failures, and expiry."""

from __future__ import annotations

import json
from typing import TYPE_CHECKING, Any

import pytest

from app.common.errors import RequestError
from app.common.wire.browser import Answer
from app.common.workers import Workers
from app.lab.live.opening import OpenRoomRequest, open_room
from app.storage import JournalError, MemoryJournal, Record
from app.teaching.lectures import actions
from app.teaching.lectures.documents import lecture_document
from app.teaching.lectures.forgetting import forget_member
from app.teaching.lectures.records import LectureSwitched
from app.teaching.lectures.registry import DAY_S
from app.teaching.lectures.snapshot import snapshot_of
from app.teaching.lectures.state import LectureState
from tests.app.class_server import ClassServer, wait_for_progress
from tests.app.round_player import story
from tests.app.watching import ask
from tests.catalogue import built_in_lessons

if TYPE_CHECKING:
    from app.teaching.lectures.session import LectureSession
    from tests.app.conftest import MakeSettings


def documents(session: LectureSession) -> list[Any]:
    """Return the class document for every member."""
    snapshot = snapshot_of(session)
    return [lecture_document(snapshot, member).model_dump() for member in session.state.present_members]


@story
async def test_class_is_restored_from_its_records(make_settings: MakeSettings) -> None:
    journal = MemoryJournal()
    first = ClassServer(make_settings(), journal)
    session = await first.open(lesson="the-raft-algorithm", scenario="an-election")
    ben = (await first.lectures.join(session, "Ben", "learner", None)).member
    ada = (await first.lectures.join(session, "Ada", "learner", None)).member
    gone = (await first.lectures.join(session, "Mallory", "learner", None)).member
    words = (await session.room()).words
    await actions.explore(session, ben, words, anew=False, branch=None, position=None)
    await actions.switch(session, LectureSwitched(names_hidden=True, locked=True, title="Wednesday group"))
    await actions.hand(session, session.state.members[session.state.presenter.id], ada.id)  # type: ignore[union-attr]
    await actions.remove(session, gone.id)
    await actions.reveal(session, "what-a-timeout-does", True)
    token, _ = first.lectures.token(session, ben)
    await wait_for_progress(session, ben.id)
    second = ClassServer(first.settings, journal, first.rooms)
    again = second.lectures.find(session.state.id)
    assert documents(again) == documents(session)
    assert again.state.control == ada.id
    assert again.state.members[ben.id].standing == ben.standing
    found = second.lectures.member(again, token)
    assert found is not None
    assert found.name == "Ben"
    assert second.lectures.look(session.state.code, "192.0.2.1") is again
    assert (await again.room()).owner is again


@story
async def test_unsaved_question_outcome_is_recomputed_after_a_restart(make_settings: MakeSettings) -> None:
    journal = MemoryJournal()
    server = ClassServer(make_settings(), journal)
    session = await server.open(lesson="the-raft-algorithm", scenario="an-election")
    ben = (await server.lectures.join(session, "Ben", "learner", None)).member
    room = await session.room()
    follower = room.enter("watch", member=ben.id)
    presenter = room.enter("control")
    answer = {"type": "answer", "request": 1, "question": "what-a-timeout-does", "choice": "stands"}
    assert (await ask(room, follower, **answer))["type"] == "accepted"
    assert (await ask(room, presenter, **answer))["type"] == "accepted"
    expire = {"type": "intervene", "request": 2, "directive": "timeout S4", "branch": "main", "position": None}
    assert (await ask(room, presenter, **expire))["type"] == "accepted"
    stream = f"class:{session.state.id}"
    kept = [record for record in journal.read(stream) if record.kind not in ("closed", "decided")]
    await journal.replace(stream, *kept)
    again = ClassServer(server.settings, journal, server.rooms).lectures.find(session.state.id)
    (poll,) = again.state.round.polls.values()
    assert (poll.closed, poll.votes[ben.id].right) == (False, None)
    await again.load_room(room.id)
    (poll,) = again.state.round.polls.values()
    assert (poll.closed, poll.votes[ben.id].right) == (True, True)
    assert documents(again) == documents(session)


@story
async def test_change_is_rejected_if_the_journal_write_fails(make_settings: MakeSettings) -> None:
    journal = MemoryJournal()
    server = ClassServer(make_settings(), journal)
    session = await server.open()
    ben = (await server.lectures.join(session, "Ben", "learner", None)).member
    before = documents(session)
    journal.trouble = JournalError("no space")
    with pytest.raises(RequestError) as told:
        await server.lectures.join(session, "Ada", "learner", None)
    assert (told.value.code, told.value.status) == ("journal", 503)
    with pytest.raises(RequestError):
        await actions.switch(session, LectureSwitched(frozen=True))
    with pytest.raises(RequestError):
        await actions.remove(session, ben.id)
    assert documents(session) == before
    journal.trouble = None
    await actions.switch(session, LectureSwitched(frozen=True))
    assert session.state.frozen


@story
async def test_restore_skips_unknown_records_and_damaged_classes(
    make_settings: MakeSettings,
) -> None:
    journal = MemoryJournal()
    server = ClassServer(make_settings(), journal)
    first, second = await server.open(), await server.open()
    journal.write_soon(Record(f"class:{first.state.id}", "sang", {"at": 1, "song": "la"}))
    journal.write_soon(Record(f"class:{second.state.id}", "joined", {"at": 1}))
    journal.write_soon(Record("class:empty", "opened", {"at": 1, "code": "AAAAAA", "title": "T"}))
    again = ClassServer(server.settings, journal, server.rooms).lectures
    assert [session.state.id for session in again.sessions] == [first.state.id]


@story
async def test_class_is_restored_with_its_members_if_its_room_is_gone(make_settings: MakeSettings) -> None:
    journal = MemoryJournal()
    server = ClassServer(make_settings(), journal)
    session = await server.open(lesson="the-raft-algorithm", scenario="an-election")
    await server.lectures.join(session, "Ben", "learner", None)
    anew = ClassServer(server.settings, journal)
    again = anew.lectures.find(session.state.id)
    owner, ben = documents(again)
    assert owner["lesson"]["lesson"] == "the-raft-algorithm"
    assert owner["lesson"]["goals"] == []
    assert [row["name"] for row in owner["rows"]] == ["Ben"]
    assert ben["me"]["own"] is None
    with pytest.raises(RequestError) as told:
        await again.room()
    assert told.value.code == "room_gone"


@story
async def test_cookies_and_codes_expire_after_class_days(make_settings: MakeSettings) -> None:
    server = ClassServer(make_settings(class_days=2), MemoryJournal())
    session = await server.open()
    ben = (await server.lectures.join(session, "Ben", "learner", None)).member
    token, seconds = server.lectures.token(session, ben)
    assert seconds == 2 * DAY_S
    server.now += 2 * DAY_S - 1
    assert server.lectures.member(session, token) is ben
    assert server.lectures.look(session.state.code, "192.0.2.1") is session
    server.now += 1
    assert server.lectures.member(session, token) is None
    with pytest.raises(RequestError, match="No open lecture has this code"):
        server.lectures.look(session.state.code, "192.0.2.1")


@story
async def test_ticket_expires_after_ten_minutes(make_settings: MakeSettings) -> None:
    server = ClassServer(make_settings(), MemoryJournal())
    session = await server.open()
    ben = (await server.lectures.join(session, "Ben", "learner", None)).member
    ticket = server.lectures.ticket(session, ben.id)
    server.now += 600
    with pytest.raises(RequestError, match="expired"):
        server.lectures.come_back(session, ticket, "192.0.2.1")


def test_instructor_cookie_expires_after_twelve_hours_or_a_key_change(make_settings: MakeSettings) -> None:
    settings = make_settings()
    server = ClassServer(settings, MemoryJournal())
    key = server.lectures.instructor.fresh
    assert key is not None
    token = server.lectures.instructor_token(key, "192.0.2.1")
    assert server.lectures.is_instructor(token)
    (settings.data_dir / "instructor.key").unlink()
    assert not ClassServer(settings, MemoryJournal()).lectures.is_instructor(token)
    server.now += DAY_S // 2
    assert not server.lectures.is_instructor(token)
    assert not server.lectures.is_instructor("")


@story
async def test_forgotten_member_is_erased_from_the_journal(make_settings: MakeSettings) -> None:
    journal = MemoryJournal()
    server = ClassServer(make_settings(), journal)
    session = await server.open(lesson="the-raft-algorithm", scenario="an-election")
    ben = (await server.lectures.join(session, "Ben Kowalski", "learner", None)).member
    await server.lectures.join(session, "Ada", "learner", None)
    seat, _ = await actions.explore(session, ben, (await session.room()).words, anew=False, branch=None, position=None)
    await wait_for_progress(session, ben.id)
    await forget_member(session, ben)
    kept = json.dumps([record.data for record in journal.read(f"class:{session.state.id}")])
    assert "Kowalski" not in kept
    assert ben.id not in kept
    assert "Ada" in kept
    assert not server.rooms.has(seat.room)
    assert session.member(ben.id) is None
    assert documents(ClassServer(server.settings, journal, server.rooms).lectures.find(session.state.id)) == documents(
        session
    )


def test_late_records_are_applied_to_the_previous_round() -> None:
    """A verdict, a private room and progress can be written after the record that starts the next round."""
    state = LectureState("c")
    member = {"member": "m", "name": "Ben", "pseudonym": "student-1", "role": "learner"}
    asked = {"question": "q", "prompt": "What next?", "step": 0, "options": [["a", "A"]]}
    progress = {"step": 2, "goals": [], "answers": {}, "goal_points": 1, "forks": 0, "forks_at_one": 0, "done": False}
    for kind, data in (
        ("opened", {"code": "K7F2QX", "title": "Tuesday group"}),
        ("joined", member),
        ("moved", {"room": "one", "lesson": "l", "scenario": "a", "title": "A"}),
        ("asked", {"room": "one", **asked}),
        ("voted", {"member": "m", "question": "q", "choice": "a", "position": 0}),
        ("moved", {"room": "two", "lesson": "l", "scenario": "b", "title": "B"}),
        ("decided", {"question": "q", "came_true": "a", "verdicts": {"a": [True, "So it was."]}}),
        ("asked", {"room": "one", **asked, "question": "later"}),
        ("explored", {"member": "m", "room": "own", "of": "one", "branch": "main", "position": 0, "time_us": 0}),
        ("progress", {"member": "m", "room": "own", **progress}),
    ):
        state.apply(kind, {"at": 0, **data})
    assert state.rounds[0].polls["q"].votes["m"].right
    assert (list(state.rounds[0].polls), list(state.rounds[1].polls)) == (["q", "later"], [])
    ben = state.members["m"]
    assert ([private.round for private in ben.rooms], ben.own, ben.standing) == ([0], None, None)


@story
async def test_ballot_is_rejected_if_the_class_changes_rooms_meanwhile(make_settings: MakeSettings) -> None:
    server = ClassServer(make_settings(), MemoryJournal())
    session = await server.open(lesson="the-raft-algorithm", scenario="an-election")
    ben = (await server.lectures.join(session, "Ben", "learner", None)).member
    room = await session.room()
    viewer = room.enter("watch", member=ben.id)
    ballot = session.handle_frame(
        room, viewer, Answer(type="answer", request=1, question="what-a-timeout-does", choice="asks")
    )
    assert ballot is not None
    other = await open_room(OpenRoomRequest(), built_in_lessons(), server.settings, server.metrics, Workers())
    await actions.move(session, other)
    with pytest.raises(RequestError, match="The class has moved on"):
        await ballot
