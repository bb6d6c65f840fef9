"""A class's rooms, ballots and cookies survive a restart of a real server."""

from __future__ import annotations

from typing import TYPE_CHECKING

import pytest

from tests.app.class_server import wait_for_progress
from tests.app.classmates import Person, act, ask_class, delete_on_request, end_of, person, presenter, student, vote

if TYPE_CHECKING:
    from tests.app.conftest import Serve
    from tests.app.line import Served


def elsewhere(who: Person, served: Served) -> Person:
    """Return a client with the same cookies for a restarted server on a new port."""
    again = person(served)
    again.course = who.course
    for name, value in who.client.cookies.items():
        again.client.cookies.set(name, value)
    return again


@pytest.mark.slow
def test_class_continues_after_a_server_restart(serve: Serve) -> None:
    first = serve()
    owner = presenter(first)
    ben, ada = student(owner, "Ben"), student(owner, "Ada")
    lead, follow = owner.enter(), ada.enter()
    ask_class(lead)
    vote(follow, "asks")
    seat = ben.explore()
    alone = ben.enter(seat)
    vote(alone, "stands")
    for line, choice in ((alone, None), (lead, "stands")):
        if choice is not None:
            vote(line, choice)
        assert act(line, "timeout S4")["type"] == "accepted"
    assert act(alone, "crash S1")["type"] == "accepted"
    first.run(wait_for_progress(first.context.lectures.find(owner.course["class"]), ben.id))
    before = {who.id: who.whole() for who in (owner, ben, ada)}
    ends = end_of(ben, seat), end_of(owner, owner.course["seat"])
    first.stop()
    second = serve()
    owner, ben, ada = (elsewhere(who, second) for who in (owner, ben, ada))
    after = {who.id: who.whole() for who in (owner, ben, ada)}
    for identity, document in after.items():
        assert document["me"]["ballots"] == before[identity]["me"]["ballots"]
        assert document["me"]["own"] == before[identity]["me"]["own"]
        assert document["splits"] == before[identity]["splits"]
        assert document["lesson"] == before[identity]["lesson"]
    assert [row["goals"] for row in after[owner.id]["rows"]] == [row["goals"] for row in before[owner.id]["rows"]]
    assert (end_of(ben, seat), end_of(owner, owner.course["seat"])) == ends
    alone, lead = ben.enter(seat), owner.enter()
    assert act(alone, "restart S1")["type"] == "accepted"
    owner.ask("PATCH", owner.path, {"frozen": True})
    assert act(alone, "crash S2")["code"] == "frozen"
    assert act(lead, "crash S2")["type"] == "accepted"
    assert student(owner, "Ben").course["name"] == "Ben (2)"
    delete_on_request(ben, owner, owner.path)
    assert ben.refused("GET", f"/api/rooms/{seat['room']}?key={seat['key']}")[0] == 404
