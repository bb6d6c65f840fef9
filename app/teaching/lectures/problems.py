"""Practice problems in a lecture: posing one, taking the answers, and grouping them by misconception.

A problem is one of the presenter's own polls, so `voting` closes it and `actions.reveal` reveals it.
"""

from __future__ import annotations

import asyncio
import json
import secrets
from collections import Counter, defaultdict
from dataclasses import dataclass
from typing import Final

from app.common.errors import RequestError
from app.common.security import Signer
from app.common.texts import Errors
from app.learning.practice.attempts import Attempt, key_fields
from app.learning.practice.documents import Document, without_runs
from app.learning.practice.jobs import JudgedPart
from app.learning.practice.seeds import secret_key
from app.learning.practice.service import Practice
from app.learning.practice.syllabus import syllabus_document
from app.learning.practice.texts import PracticeErrors
from app.teaching.lectures import demonstrations, puzzles, voting
from app.teaching.lectures.judging import CachedJudge
from app.teaching.lectures.records import ProblemAttempted, ProblemDismissed, ProblemPosed
from app.teaching.lectures.session import LectureSession
from app.teaching.lectures.state import CORRECT, OTHER, Member, Poll, PosedProblem
from raft_core.phrase import Text, Texts
from raft_core.practice import ProblemKey


class LectureTexts(Texts):
    """The texts of problems in a lecture."""

    no_puzzles = Text("Generated puzzles aren't offered in a lecture. Pose a ready puzzle or your own.")
    not_shown = Text("This problem is no longer shown to the class.")
    not_revealed = Text("Reveal the answer first.")
    no_demonstration = Text("This group of answers has no such demonstration.")
    correct = Text("Correct")
    other = Text("Other mistakes")


UNAVAILABLE: Final = {"puzzle": LectureTexts.no_puzzles}
"""The problem types that cannot be posed in a lecture, with the reason."""


@dataclass(frozen=True)
class Group:
    """The students who were right, who share a misconception, or who made another mistake.

    `typical` is their most frequent response. If nobody was right, it is the solution.
    """

    name: str
    count: int
    typical: JudgedPart


def types_document() -> Document:
    """Return the problem types that a presenter can choose, and the ready puzzles."""
    return {
        "types": [each for each in syllabus_document()["types"] if each["name"] not in UNAVAILABLE],
        "puzzles": puzzles.list_ready(),
    }


def problem_key(signer: Signer, lecture_id: str, question: str, type_name: str, level: int) -> ProblemKey:
    """Derive the secret key of a poll's problem, which is the same for all students."""
    return secret_key(signer, f"class {lecture_id} {question}", "", type_name, level, 0)


async def pose(
    session: LectureSession, practice: Practice, signer: Signer, type_name: str, level: int, *, graded: bool = True
) -> str:
    """Show a new problem to the class, and return the ID of its poll. Raises RequestError."""
    if type_name in UNAVAILABLE:
        raise RequestError("unavailable_type", UNAVAILABLE[type_name](), where="type", status=422)
    question = _new_poll_id()
    return await pose_key(
        session, practice, problem_key(signer, session.state.id, question, type_name, level), question, graded=graded
    )


async def pose_key(
    session: LectureSession, practice: Practice, key: ProblemKey, question: str = "", *, graded: bool = True
) -> str:
    """Show the problem with a secret key to the class, and return the ID of its poll. Raises RequestError."""
    voting.check_question_limit(session)
    question, judge = question or _new_poll_id(), CachedJudge(practice, key)
    part = await judge.pose()
    async with session.lock:
        voting.close_own_polls(session)
        await session.log.write(
            ProblemPosed(question=question, key=key_fields(judge.key), digest=part["digest"], graded=graded)
        )
        session.judge = judge
    await demonstrations.stop(session)
    session.subscribers.mark_all_changed()
    return question


async def dismiss(session: LectureSession, question: str) -> None:
    """Take a problem off all screens, and return the class to its scenario. Raises RequestError."""
    async with session.lock:
        poll, _ = _find(session, question)
        if not poll.closed:
            session.close(poll)
        await session.log.write(ProblemDismissed())
    await demonstrations.stop(session)
    session.subscribers.mark_all_changed()


async def answer(session: LectureSession, practice: Practice, member: Member, question: str, response: object) -> None:
    """Judge and store a student's only answer. Raises RequestError, in which case the student may try again.

    An answer that arrives in time counts, even if the vote closes while it is judged. This does not take the lecture's
    lock, so that the journal can commit many answers at once.
    """
    voting.open_poll(session, question)
    poll, problem = _find(session, question)
    members = session.state.roster.matching.members_like(member.id)
    if any(each in poll.votes or each in problem.pending for each in members):
        raise RequestError("bad_answer", Errors.answered_already(), where="question", status=409)
    problem.pending.add(member.id)
    try:
        judged = await _judge_of(session, practice, problem).judge(problem.digest, response)
        # Nothing may be written for a student or a lecture that was deleted in the meantime.
        if member.removed or session.state.ended:
            raise RequestError("not_a_member", Errors.no_longer_in_class(), status=401)
        attempt = Attempt.from_judged_parts(problem.key, [judged], int(session.clock()))
        await session.log.write(ProblemAttempted(member=member.id, question=question, attempt=attempt.to_json()))
    finally:
        problem.pending.discard(member.id)
    session.subscribers.mark_changed(member.id)


async def problem_document(session: LectureSession, practice: Practice, member: Member, question: str) -> Document:
    """Return the problem with what the member may know of the answers. Raises RequestError.

    Students get a verdict after the reveal. Presenters get the groups once the vote is closed. Nobody gets the seed.
    """
    poll, problem = _find(session, question)
    judge = _judge_of(session, practice, problem)
    part = await judge.pose()
    if part["digest"] != problem.digest:
        raise RequestError("problem_changed", PracticeErrors.changed(), where="question", status=409)
    own = problem.first_answer(session.state.roster.matching.members_like(member.id))
    document: Document = {"part": part, "response": own and own.response, "verdict": None, "groups": None}
    if member.presents and poll.closed:
        document["groups"] = [_group_document(each) for each in await _group_answers(session, judge, problem)]
    elif poll.revealed:
        document["verdict"] = _verdict(await (judge.judge(problem.digest, own.response) if own else judge.solve()))
    return document


async def find_demonstration(
    session: LectureSession, practice: Practice, question: str, group: str, number: int
) -> Document:
    """Return one of the demonstrations for a group's typical answer. Raises RequestError."""
    poll, problem = _find(session, question)
    if not poll.revealed:
        raise RequestError("not_revealed", LectureTexts.not_revealed(), where="question", status=409)
    for each in await _group_answers(session, _judge_of(session, practice, problem), problem):
        found: list[Document] = each.typical.verdict["demonstrations"]
        if each.name == group and number < len(found):
            return found[number]
    raise RequestError("unknown_demonstration", LectureTexts.no_demonstration(), where="group", status=404)


def _new_poll_id() -> str:
    return f"problem-{secrets.token_hex(4)}"


def _find(session: LectureSession, question: str) -> tuple[Poll, PosedProblem]:
    poll = session.state.round.shown_problem
    if poll is None or poll.problem is None or poll.id != question:
        raise RequestError("unknown_question", LectureTexts.not_shown(), where="question", status=404)
    return poll, poll.problem


def _judge_of(session: LectureSession, practice: Practice, problem: PosedProblem) -> CachedJudge:
    if session.judge is None or session.judge.key != problem.key:
        session.judge = CachedJudge(practice, problem.key)
    return session.judge


async def _group_answers(session: LectureSession, judge: CachedJudge, problem: PosedProblem) -> list[Group]:
    """Return the correct answers, then each misconception by frequency, then the other mistakes."""
    responses: defaultdict[str, Counter[str]] = defaultdict(Counter, {CORRECT: Counter()})
    for student in session.state.students:
        if (given := problem.answers.get(student.id)) is not None:
            responses[given.group][json.dumps(given.response, sort_keys=True)] += 1

    async def group(name: str, counts: Counter[str]) -> Group:
        if not counts:
            return Group(name, 0, await judge.solve())
        return Group(name, counts.total(), await judge.judge(problem.digest, json.loads(counts.most_common(1)[0][0])))

    groups = await asyncio.gather(*(group(name, counts) for name, counts in responses.items()))
    return sorted(groups, key=lambda each: (each.name != CORRECT, each.name == OTHER, -each.count))


def _group_document(group: Group) -> Document:
    verdict = group.typical.verdict
    if verdict["correct"]:
        title = LectureTexts.correct()
    else:
        title = verdict["misconception"]["title"] if verdict["misconception"] else LectureTexts.other()
    return {
        "name": group.name,
        "title": title,
        "count": group.count,
        "response": group.typical.response if group.count else None,
        "verdict": _verdict(group.typical),
        "demonstrations": [each["title"] for each in verdict["demonstrations"]],
    }


def _verdict(judged: JudgedPart) -> Document:
    """Return a verdict without what a lecture leaves to the presenter."""
    return without_runs(judged.verdict) | {"next_part": None}
