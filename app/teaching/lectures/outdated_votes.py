"""Votes on a run that the presenter has changed since.

While the question is open, the class votes again. Later, such a vote is void if it would be wrong, and the question
then counts for nobody.
"""

from __future__ import annotations

from collections.abc import Iterable

from app.common.wire.server import Question
from app.lab.live.room import Room
from app.teaching.lectures.state import Poll, Vote


def outdated_moments(room: Room, poll: Poll, votes: Iterable[Vote]) -> list[list[str | int]]:
    """Return the branch and position of the votes that the active branch cannot judge, as a record stores them."""
    guide, branches = room.guide, room.session.timeline.branches
    return [
        [branch, position]
        for branch, position in sorted({(vote.branch, vote.position) for vote in votes if vote.branch in branches})
        if guide is not None and not guide.is_same_run(poll.id, branches[branch], position, room.branch)
    ]


def needs_second_round(room: Room, poll: Poll, question: Question) -> bool:
    """Return whether the active branch asks an open question again, in another run than the class has voted on."""
    elsewhere = (vote for vote in poll.round_votes.values() if vote.branch != room.branch.id)
    return question.branch is None and not question.disturbed and bool(outdated_moments(room, poll, elsewhere))
