"""The work of the practice service, which runs in worker processes. Arguments and results are picklable."""

from __future__ import annotations

from _thread import interrupt_main
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from functools import lru_cache
from signal import SIGINT, default_int_handler, signal
from threading import Timer
from typing import Final, ParamSpec, TypeVar

from app.learning.practice.documents import Document, hints_document, part_document, verdict_document, without_runs
from raft_core.phrase import Text, Texts
from raft_core.practice import MalformedResponseError, Misconception, Problem, ProblemKey, Response, pose, solve
from raft_core.practice.catalogue import MISCONCEPTIONS, TYPES
from raft_core.practice.fields import parse_response
from raft_core.practice.proofs import all_proofs

T = TypeVar("T")
P = ParamSpec("P")

CACHED_PROBLEMS: Final = 64
"""Problems per worker. Each holds its runs of the simulator. One that is not cached is generated again."""

EXAMPLE_PARTS: Final = 2
"""The number of parts that a worked example shows. Further ones repeat the method."""

_pose: Final = lru_cache(maxsize=CACHED_PROBLEMS)(pose)


class AnswerTexts(Texts):
    """The reasons for refusing a list of answers."""

    no_answers = Text("there must be at least one answer")
    no_such_part = Text("the problem ended after part {part}")


class ProblemChangedError(Exception):
    """A problem that is no longer generated as it was posed, because its generator has changed."""


@dataclass(frozen=True)
class PartResponse:
    """An unvalidated response to one part of a problem, with the digest of the part that the student saw."""

    digest: str
    response: object


@dataclass(frozen=True)
class JudgedPart:
    """One part of a problem as it was posed, with the student's response and the verdict on it."""

    part: Document
    response: Response
    verdict: Document


def run_within(timeout_s: float, job: Callable[P, T], *args: P.args, **options: P.kwargs) -> T:
    """Run a job in the main thread. Raises TimeoutError if it takes too long, and leaves the worker usable."""
    # A server that was started in the background ignores SIGINT, and its workers inherit that.
    signal(SIGINT, default_int_handler)
    timer = Timer(timeout_s, interrupt_main)
    try:
        timer.start()
        return job(*args, **options)
    except KeyboardInterrupt:
        # The interrupt may have left a cached problem half changed.
        _pose.cache_clear()
        raise TimeoutError from None
    finally:
        timer.cancel()


def warm_up() -> None:
    """Do nothing. A worker imports the generators in order to call this."""


def pose_first_part(key: ProblemKey, is_whole: bool = False) -> Document:
    """Generate a problem, and return its first part. If the later parts will be asked too, add their total number."""
    problem = _pose(key)
    document = part_document(problem) | ({"example_topic": problem.example_topic} if problem.example_topic else {})
    return document | ({"parts": problem.parts} if is_whole and problem.parts > 1 else {})


def judge_answers(key: ProblemKey, answers: Sequence[PartResponse]) -> list[JudgedPart]:
    """Judge the answers to a problem's parts in turn. Raises ProblemChangedError or MalformedResponseError."""
    if not answers:
        raise MalformedResponseError(AnswerTexts.no_answers())
    judged: list[JudgedPart] = []
    part: Problem | None = _pose(key)
    for answer in answers:
        if part is None:
            raise MalformedResponseError(AnswerTexts.no_such_part(len(judged)))
        shown = part_document(part)
        if shown["digest"] != answer.digest:
            raise ProblemChangedError
        response = parse_response(part.fields, answer.response)
        verdict = part.judge(response)
        judged.append(JudgedPart(shown, response, verdict_document(part, verdict)))
        part = verdict.next_part
    return judged


def preview_answer(key: ProblemKey, answer: PartResponse) -> Document:
    """Return what a student may know about an unfinished answer to the first part. Raises like `judge_answers`."""
    problem = _pose(key)
    if part_document(problem)["digest"] != answer.digest:
        raise ProblemChangedError
    return {"preview": problem.preview(parse_response(problem.fields, answer.response))}


def find_hints(key: ProblemKey, digest: str) -> Document:
    """Return the hints for the part that has this digest. Raises ProblemChangedError."""
    part: Problem | None = _pose(key)
    while part is not None and part_document(part)["digest"] != digest:
        part = part.judge(part.solution).next_part
    if part is None:
        raise ProblemChangedError
    return hints_document(part)


def judge_proof(answer: PartResponse) -> Document:
    """Return the verdict on a run that should prove a change unsafe. Raises like `judge_answers`."""
    proof = _find_proof(answer.digest)
    return verdict_document(proof, proof.judge(parse_response(proof.fields, answer.response)))


def preview_proof(answer: PartResponse) -> Document:
    """Return the state of an unfinished proof. Raises like `judge_answers`."""
    proof = _find_proof(answer.digest)
    return {"preview": proof.preview(parse_response(proof.fields, answer.response))}


def find_proof_hints(digest: str) -> Document:
    """Return the hints for a proof. Raises ProblemChangedError."""
    return hints_document(_find_proof(digest))


@lru_cache(maxsize=CACHED_PROBLEMS)
def _find_proof(digest: str) -> Problem:
    """Look up a proof by its digest. Only a verdict has that, so nobody can ask whether a change has a proof."""
    for proof in all_proofs():
        if part_document(proof)["digest"] == digest:
            return proof
    raise ProblemChangedError


def work_example(key: ProblemKey) -> Document:
    """Return the first parts of a problem, each with its hints and the verdict on its solution."""
    example = TYPES[key.type].example
    return {
        "parts": [
            {
                "part": part_document(part),
                "verdict": without_runs(verdict_document(part, verdict)) | {"next_part": None},
            }
            | hints_document(part)
            for part, verdict in solve(example() if example else _pose(key))[:EXAMPLE_PARTS]
        ]
    }


def judge_solution(key: ProblemKey) -> JudgedPart:
    """Return the first part of a problem, answered with its solution."""
    part = _pose(key)
    return JudgedPart(part_document(part), part.solution, verdict_document(part, part.judge(part.solution)))


def find_exposing(keys: Sequence[ProblemKey], misconception: str) -> ProblemKey:
    """Return the first key whose problem the misconception gets wrong, or else the last key."""
    return next((key for key in keys if exposes(_pose(key), MISCONCEPTIONS[misconception])), keys[-1])


def exposes(part: Problem, misconception: Misconception) -> bool:
    """Return whether a student with a misconception gets some part of a problem wrong."""
    verdict = part.judge(part.respond_with(misconception))
    is_wrong = not verdict.correct or misconception in part.tolerated
    return is_wrong or (verdict.next_part is not None and exposes(verdict.next_part, misconception))
