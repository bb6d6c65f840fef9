"""The points for late, skipped and repeated answers in a lecture."""

import pytest

from app.teaching.lectures import registry
from tests.app.classmates import QUESTION, act, ask_class, presenter, row_of, set_weights, student, vote
from tests.app.graded import parts_of, right, spy_on_keys, wrong
from tests.app.teaching.lectures.test_points_agree import link, scores, show_outcome, verdict, visit
from tests.app.watching import ask

pytestmark = pytest.mark.slow


@pytest.fixture(params=[False, True], ids=["new", "stored"])
def is_stored(request, monkeypatch):
    """Whether the test's lectures are stored as earlier releases stored them."""
    if request.param:
        monkeypatch.setattr(registry, "GRADING_VERSION", 1)
    return request.param


def send(line, **frame):
    line.send(request=9, **frame)
    while (reply := line.receive()).get("request") != 9:
        pass
    assert reply["type"] != "error", reply
    return reply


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
    set_weights(owner, owner.path, asked_only=0)
    assert points(owner) == {"Ada": 0, "Ben": 0}


def test_private_room_stops_playing_at_the_end(serve):
    owner = presenter(serve(), None, None)
    ada = student(owner, "Ada")
    line = ada.enter(seat := ada.explore())
    line.send(type="play", speed=1)
    line.until("pace", lambda frame: frame["playing"])
    owner.ask("POST", f"{owner.path}/end", {})
    assert not owner.served.context.rooms.find(seat["room"]).clock.playing


@pytest.mark.parametrize("how", ["skip_question", "open_step"])
def test_skipped_vote_earns_only_participation(serve, how, is_stored):
    owner = presenter(serve())
    set_weights(owner, owner.path, asked_only=0, participation=10)
    ada, lead = student(owner, "Ada"), owner.enter()
    ask_class(lead)
    vote(ada.enter(), "stands")
    if how == "skip_question":
        send(lead, type=how, question=QUESTION)
        act(lead, "timeout S4")
    else:
        send(lead, type=how, step="votes")
    assert verdict(row_of(owner, ada)["answers"][QUESTION]) == verdict(ada.whole()["me"]["ballots"][0]) == "locked"
    assert points(owner) == {"Ada": 10 + is_stored}


def test_wrong_answer_on_an_abandoned_branch_is_the_first_answer(serve, is_stored):
    owner = presenter(serve())
    set_weights(owner, owner.path, asked_only=0, goals=0)
    ada = student(owner, "Ada")
    ask_class(owner.enter())

    async def follow(learner):
        await learner.follow(0)
        await learner.follow(1)

    async def answer_wrongly_and_go_back(learner):
        learner.choose = lambda question: "yes" if question.id == "two-of-two" else None
        await follow(learner)
        # The step's goals are met by then, so the abandoned branch has nothing more than the outcome.
        position = learner.progress.answer_to("two-of-two").decided_at - 1
        await ask(learner.room, learner.viewer, type="fork", request=1, branch="main", position=position)

    visit(ada, ada.explore(), answer_wrongly_and_go_back)
    visit(ada, ada.explore(anew=True), follow)
    assert verdict(row_of(owner, ada)["counted"]["two-of-two"]) == "wrong"
    assert points(owner) == {"Ada": int(is_stored)}


def test_student_who_joined_twice_sees_their_first_answers_on_both_phones(serve, monkeypatch):
    keys, owner = spy_on_keys(monkeypatch), presenter(serve())
    ada = student(owner, "Ada")
    again = student(owner, "Ada L")
    ask_class(owner.enter())
    vote(again.enter(), "asks")
    vote(ada.enter(), "stands")
    show_outcome(owner)
    question = owner.ask("POST", f"{owner.path}/problems", {"type": "who-can-win", "level": 1}, 201)["question"]
    problem = f"{owner.path}/problems/{question}"
    for who, respond in ((again, wrong), (ada, right)):
        who.client.post(f"{problem}/answer", json={"response": respond(parts_of(keys[-1])[0], None)}).raise_for_status()
    owner.ask("POST", f"{owner.path}/reveal", {"question": question})
    link(owner, again, "Ada")
    assert points(owner) == {"Ada": 0}
    for who in (ada, again):
        assert verdict(who.whole()["me"]["counted"][QUESTION]) == "wrong"
        assert verdict(row_of(owner, who)["counted"][QUESTION]) == "wrong"
        assert not who.ask("GET", problem)["verdict"]["correct"]
