"""Which of a student's answers in a lecture earns points, if it is late, skipped or one of several."""

import pytest

from tests.app.classmates import QUESTION, act, presenter, row_of, student, vote
from tests.app.teaching.lectures.test_points_agree import scores, show_outcome, verdict

pytestmark = pytest.mark.slow


def points(owner):
    return {name: score for name, (score, _) in scores(owner).items()}


@pytest.mark.parametrize("room", ["open", "left", "new"])
def test_private_answer_after_the_class_has_seen_the_outcome_is_late(serve, room):
    owner = presenter(serve())
    ada, ben = student(owner, "Ada"), student(owner, "Ben")
    vote(ben.enter(), "stands")
    seat = ada.explore() if room != "new" else None
    line = ada.enter(seat) if room == "open" else None
    show_outcome(owner)
    line = line or ada.enter(seat or ada.explore(branch="main", position=0))
    # The page says so before the student answers.
    line.until("goals", lambda frame: QUESTION in frame.get("shown_outcomes", ()))
    vote(line, "stands")
    act(line, "timeout S4")
    assert points(owner) == {"Ada": 0, "Ben": 1}
    assert verdict(row_of(owner, ada)["counted"][QUESTION]) == "skipped"


def test_no_room_changes_after_the_end(serve):
    owner = presenter(serve())
    ada, ben = student(owner, "Ada"), student(owner, "Ben")
    lead, seat = owner.enter(), ada.explore()
    vote(ben.enter(), "stands")
    vote(lead, None)
    line = ada.enter(seat)
    vote(line, "stands")
    owner.ask("POST", f"{owner.path}/end", {})
    for each in (lead, line, ada.enter(seat)):
        assert act(each, "timeout S4").get("code") == "watching"
    owner.ask("PUT", f"{owner.path}/weights", {"asked_only": 0})
    assert points(owner) == {"Ada": 0, "Ben": 0}


def test_private_room_stops_playing_at_the_end(serve):
    owner = presenter(serve(), None, None)
    ada = student(owner, "Ada")
    line = ada.enter(seat := ada.explore())
    line.send(type="play", speed=1)
    line.until("pace", lambda frame: frame["playing"])
    owner.ask("POST", f"{owner.path}/end", {})
    assert not owner.served.context.rooms.find(seat["room"]).clock.playing
