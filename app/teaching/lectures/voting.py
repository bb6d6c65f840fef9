"""Polls in a lecture: closing and repeating them, countdowns, and the presenter's own questions."""

from __future__ import annotations

import secrets
from collections.abc import Sequence
from functools import partial
from typing import Final

from app.common.errors import RequestError
from app.common.texts import Errors, Legal
from app.common.wire.browser import Answer
from app.lab.live.commands import answer
from app.lab.live.fixed_runs import play_outcome
from app.lab.live.room import Room
from app.learning.lessons import Question
from app.teaching.lectures.designs import most_popular
from app.teaching.lectures.records import PollOpened, PollReopened, PollRevealed, VoteCast
from app.teaching.lectures.session import LectureSession
from app.teaching.lectures.state import Member, Poll

MAX_OPTIONS: Final = 8
MAX_QUESTIONS: Final = 50
"""The maximum number of the presenter's own questions per scenario."""
MAX_TEXT_LENGTH: Final = 300
"""The limit for a question's prompt and for each option."""


async def close_vote(session: LectureSession, question: str, hold: bool = False) -> None:
    """Close a poll. Raises RequestError unless it is open.

    A lesson question then no longer pauses the run. With `hold` it does, until `show_outcome` is called.
    """
    poll = open_poll(session, question)
    if poll.own:
        async with session.lock:
            session.close(poll)
    elif hold:
        async with session.lock:
            session.close(open_poll(session, question), hold=True)
    elif _held_question(room := await session.room(), question) is not None:
        await answer(room, Answer(type="answer", request=0, question=question, choice=None))
    else:
        session.close(poll)
    session.subscribers.mark_all_changed()


def count_down(session: LectureSession, question: str, seconds: int | None, hold: bool = False) -> None:
    """Close a poll after `seconds`, or with None cancel its countdown. Raises RequestError unless the poll is open."""
    poll = open_poll(session, question)
    if seconds is None:
        session.countdowns.stop(poll.id)
    else:
        session.countdowns.start(poll.id, seconds, partial(close_vote, session, question, hold))
    session.subscribers.mark_all_changed()


async def vote_again(session: LectureSession, question: str) -> None:
    """Open a second round of a closed poll. Raises RequestError if the run has continued, or for a problem."""
    async with session.lock:
        poll = session.state.round.polls.get(question)
        if poll is None or not (poll.is_held or (poll.own and poll.closed and poll.problem is None)):
            raise RequestError("vote_not_held", Errors.vote_not_held(), where="question", status=409)
        if poll.own:
            close_own_polls(session)
        await session.log.write(PollReopened(question=question))
    session.subscribers.mark_all_changed()


async def show_outcome(session: LectureSession, question: str) -> None:
    """Show how the class voted and let the run continue, for a design question with the most popular design.

    Raises RequestError unless the vote is closed and the run waits for it.
    """
    room = await session.room()
    async with session.lock:
        poll, held = session.state.round.polls.get(question), _held_question(room, question)
        if poll is None or held is None or not poll.is_held:
            raise RequestError("vote_not_held", Errors.vote_not_held(), where="question", status=409)
        design = most_popular(poll) if held.is_per_branch else None
        await answer(room, Answer(type="answer", request=0, question=question, choice=design))
        await session.log.write(PollRevealed(question=question, revealed=bool(poll.votes)))
    session.subscribers.mark_all_changed()
    await play_outcome(room, held.step)


def _held_question(room: Room, question: str) -> Question | None:
    """Return the question with this ID if it pauses the run."""
    held = room.guide.held(room.branch) if room.guide is not None else None
    return held if held is not None and held.id == question else None


async def ask_custom_question(session: LectureSession, prompt: str, options: Sequence[str]) -> Poll:
    """Ask the class a question that the presenter wrote. It stays open until it is closed, or another one is asked."""
    polls = session.state.round.polls
    check_question_limit(session)
    async with session.lock:
        close_own_polls(session)
        identity = f"own-{secrets.token_hex(4)}"
        given = [[str(number), says] for number, says in enumerate(options, 1)]
        await session.log.write(PollOpened(question=identity, prompt=prompt, step=0, options=given, own=True))
    session.subscribers.mark_all_changed()
    return polls[identity]


async def answer_custom_question(session: LectureSession, member: Member, question: str, choice: str) -> None:
    """Record an answer to the presenter's own question. Raises RequestError if it is late, repeated or invalid."""
    poll = open_poll(session, question)
    legal = [option for option, _ in poll.options]
    if not poll.own or choice not in legal:
        raise RequestError("bad_answer", Errors.no_such_answer(), where="choice", legal=legal)
    async with session.lock:
        if not poll.awaits(member.id):
            says = Errors.answered_already()
            raise RequestError("bad_answer", says, where="question", status=409)
        await session.log.write(VoteCast(member=member.id, question=question, choice=choice, position=0))
    session.subscribers.mark_all_changed()


def check_question_limit(session: LectureSession) -> None:
    """Raise RequestError if the presenter may ask no more questions or problems in this scenario."""
    if sum(poll.own for poll in session.state.round.polls.values()) >= MAX_QUESTIONS:
        says = Errors.too_many_own_questions()
        raise RequestError("questions_limit", says, legal=Legal.at_most(MAX_QUESTIONS), status=409)


def close_own_polls(session: LectureSession) -> None:
    """Close the presenter's open question or problem, to make way for the next."""
    for poll in session.state.round.polls.values():
        if poll.own and not poll.closed:
            session.close(poll)


def open_poll(session: LectureSession, question: str) -> Poll:
    """Return a poll that takes answers. Raises RequestError if it is unknown or closed."""
    poll = session.state.round.polls.get(question)
    if poll is None or poll.closed:
        raise RequestError("vote_closed", Errors.question_not_open(), where="question", status=409)
    return poll
