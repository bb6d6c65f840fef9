"""A lecture's grades follow the votes until it ends, and then stay as they are."""

from contextlib import suppress

import pytest

from app.common.errors import RequestError
from tests.app.classmates import act, ask_class, vote
from tests.app.curious import Learner
from tests.courses.term import seat_in

pytestmark = pytest.mark.slow


class Lecture:
    """A lecture at its first question. Ben has voted correctly, and Ada has opened a private room."""

    def __init__(self, term):
        self.term, lecture = term, term.assign("lecture")
        self.ada, self.ben = term.join("Ada Lovelace"), term.join("Ben Stone")
        self.path = term.present(term.owner, lecture)
        for who in (self.ada, self.ben):
            who.ask("POST", f"{term.mine(lecture)}/open", {})
        self.session = term.served.context.lectures.find(self.path.rpartition("/")[2])
        self.lead = seat_in(term.owner, self.path)
        ask_class(self.lead)
        self.private = self.ada.ask("POST", f"{self.path}/explore", {}, 201)["seat"]
        vote(seat_in(self.ben, self.path), "stands")

    def show_outcome(self):
        vote(self.lead, None)
        act(self.lead, "timeout S4")

    def play(self, room, choose):
        """Follow the first steps in a room, until `choose` raises RequestError."""

        async def follow():
            learner = Learner(await self.session.load_room(room), choose)
            with suppress(RequestError):
                for _ in range(4):
                    await learner.follow(learner.progress.step)
            learner.room.clock.hold()
            learner.room.leave(learner.viewer)

        self.term.served.run(follow())

    def end(self):
        self.term.owner.ask("POST", f"{self.path}/end", {})

    def points(self):
        self.term.tick()
        column = self.term.column()
        return column["Ada Lovelace"], column["Ben Stone"]


def stop(_question):
    raise RequestError("question_open", "Stop.")


def test_answers_after_the_end_are_not_votes_and_do_not_change_a_grade(term):
    lecture = Lecture(term)
    lecture.show_outcome()
    lecture.play(lecture.session.state.round.room, stop)
    (poll,) = [each for each in lecture.session.state.round.polls.values() if not each.closed]
    following = seat_in(lecture.ada, lecture.path)
    lecture.end()
    assert lecture.points() == (0, 1)

    lecture.play(lecture.private["room"], lambda question: question.right_choice)
    assert poll.id in lecture.session.state.students[0].own.answers
    assert lecture.points() == (0, 1)
    assert vote(following, None, poll.id)["code"] == "bad_answer"
    assert (poll.votes, lecture.points()) == ({}, (0, 1))


def test_a_private_vote_counts_during_the_lecture_and_after_it(term):
    lecture = Lecture(term)
    assert lecture.points()[0] != 1
    vote(lecture.ada.enter(lecture.private), "stands")
    lecture.show_outcome()
    assert lecture.points() == (1, 1)
    lecture.end()
    assert lecture.points() == (1, 1)


def test_a_private_vote_leaves_the_version_that_earlier_releases_stored(term):
    lecture = Lecture(term)
    vote(lecture.ada.enter(lecture.private), "stands")
    lecture.end()
    (assignment,) = term.course.assignments.values()
    kind = term.served.context.courses.kinds["lecture"]
    versions = [kind.version(term.course, assignment, who.id) for who in (lecture.ada, lecture.ben)]
    assert [version.split()[-2:] for version in versions] == [["ended", "0"], ["ended", "1"]]
