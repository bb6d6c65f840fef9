"""The service that poses and judges problems without blocking the event loop."""

from __future__ import annotations

import secrets
from collections import Counter
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from copy import copy
from dataclasses import replace
from http import HTTPStatus
from typing import Final

from app.common.errors import RequestError, as_sentence
from app.common.workers import Workers
from app.learning.practice import examples, jobs
from app.learning.practice.documents import Document
from app.learning.practice.jobs import JudgedPart, PartResponse, ProblemChangedError
from app.learning.practice.texts import PracticeErrors
from raft_core.practice import (
    LEVELS,
    MAX_SEED,
    TYPES,
    MalformedResponseError,
    ProblemKey,
    ProblemType,
    UnknownTypeError,
    find_type,
    for_challenge,
    with_topic,
)

MAX_WORKERS: Final = 4
MAX_PENDING: Final = 600
"""The number of jobs that may wait or run: two for each student of a full lecture. Public jobs count separately."""
RETRY_S: Final = 5
RANDOM_SEEDS: Final = 10**9
"""The number of seeds that `draw` chooses from. It keeps links short."""
SEARCHED_SEEDS: Final = 24
EXAMPLE_SEED: Final = 1
TIMEOUT_S: Final = 30
"""The time for which a job may run, without its wait in the queue. Nearly all take less than a second."""


def check_type_name(name: str) -> ProblemType:
    """Look up a problem type. Raises RequestError, which lists the known types."""
    try:
        return find_type(name)
    except UnknownTypeError:
        says = PracticeErrors.unknown_type(repr(name[:80]))
        raise RequestError("unknown_type", says, where="type", legal=list(TYPES), status=404) from None


def check_key(key: ProblemKey) -> None:
    """Raise RequestError unless the key names a problem."""
    check_type_name(key.type)
    if key.level not in LEVELS:
        raise RequestError("bad_level", PracticeErrors.bad_level(), where="level", legal=[*map(str, LEVELS)])
    if not 0 <= key.seed <= MAX_SEED:
        raise RequestError("bad_seed", PracticeErrors.bad_seed(MAX_SEED), where="seed")


class Practice:
    """Poses and judges problems. It stores nothing, because a key determines its problem.

    It has its own worker processes, so that students do not wait behind a long search of the explorer. All methods
    raise RequestError for bad input, and if the workers are overloaded.
    """

    def __init__(self, max_pending: int = MAX_PENDING, timeout_s: float = TIMEOUT_S) -> None:
        self._timeout_s = timeout_s
        self._max_pending = max_pending
        self._workers = Workers(MAX_WORKERS)
        self._pending: Counter[bool] = Counter()
        """The number of unfinished jobs, by whether they are public. It has a key once that pool has started."""

    def for_visitor(self, address: str) -> Practice:
        """Return a view of this service for an address without a login, whose jobs never delay those of lectures."""
        view = copy(self)
        view._workers = self._workers.for_visitor(address)
        return view

    async def is_working(self) -> bool:
        """Return whether the problems of lectures can be posed and judged."""
        return await self._workers.are_working()

    def warm_up(self) -> None:
        """Start a worker in the background, so that the first problem does not wait for it."""
        if self._is_public not in self._pending:
            self._pending[self._is_public] = 0
            self._workers.submit(jobs.warm_up).add_done_callback(lambda job: job.cancelled() or job.exception())

    async def draw(
        self, type_name: str, level: int, misconception: str | None = None, topic: str | None = None
    ) -> ProblemKey:
        """Choose a random problem, as a challenge on `topic` if given. Prefer one that the misconception gets wrong."""
        keys = [ProblemKey(type_name, level, secrets.randbelow(RANDOM_SEEDS)) for _ in range(SEARCHED_SEEDS)]
        check_key(keys[0])
        if topic is not None:
            topics = dict.fromkeys(TYPES[type_name].levels[level - 1].topics)
            if topic not in topics:
                raise RequestError("bad_topic", PracticeErrors.bad_topic(), where="topic", legal=list(topics))
            keys = [for_challenge(key, topic) for key in keys]
        return await self._choose(keys, misconception)

    async def target(self, key: ProblemKey, misconception: str | None) -> ProblemKey:
        """Return the first key from this one on whose problem the misconception gets wrong, among the next few."""
        check_key(key)
        keys = [replace(key, seed=(key.seed + step) % (MAX_SEED + 1)) for step in range(SEARCHED_SEEDS)]
        return await self._choose(keys, misconception)

    async def pose(self, key: ProblemKey, *, is_whole: bool = False) -> Document:
        """Return a problem's type, level, title and first part. The document omits the seed, which may be secret.

        `is_whole` says that all parts will be asked, so that the student is told how many there are.
        """
        check_key(key)
        part = await self._run(jobs.pose_first_part, key, is_whole)
        return {"type": key.type, "level": key.level, "title": TYPES[key.type].title} | part

    async def judge(self, key: ProblemKey, answers: Sequence[PartResponse]) -> list[JudgedPart]:
        """Judge the answers to a problem's parts so far. An answer that is refused must not count as an attempt."""
        check_key(key)
        with _refusing_bad_answers():
            return await self._run(jobs.judge_answers, key, answers)

    async def preview(self, key: ProblemKey, answer: PartResponse) -> Document:
        """Describe an unfinished answer to the first part, such as a puzzle's run so far. This is not an attempt."""
        check_key(key)
        with _refusing_bad_answers():
            return await self._run(jobs.preview_answer, key, answer)

    async def hints(self, key: ProblemKey, digest: str) -> Document:
        """Return the hints for one part of a problem. Graded problems have none."""
        check_key(key)
        with _refusing_bad_answers():
            return await self._run(jobs.find_hints, key, digest)

    async def judge_proof(self, answer: PartResponse) -> Document:
        """Judge a run in the proof that a verdict has offered. This is not an attempt."""
        with _refusing_bad_answers():
            return await self._run(jobs.judge_proof, answer)

    async def preview_proof(self, answer: PartResponse) -> Document:
        """Describe an unfinished run in a proof."""
        with _refusing_bad_answers():
            return await self._run(jobs.preview_proof, answer)

    async def proof_hints(self, digest: str) -> Document:
        """Return the hints for a proof."""
        with _refusing_bad_answers():
            return await self._run(jobs.find_proof_hints, digest)

    async def work_example(self, type_name: str, level: int, topic: str = "") -> Document:
        """Return a level's worked example, about `topic` if the level has it. All students get the same one."""
        key = ProblemKey(type_name, level, EXAMPLE_SEED)
        check_key(key)
        found = TYPES[type_name].levels[level - 1]
        if topic in found.topics:
            key = with_topic(key, topic)
        else:
            # An example on which the level's first wrong rule works would miss the point of the level.
            key = await self.target(key, found.misconceptions[0].name)
        return await self._run(jobs.work_example, key)

    async def find_example(self, type_name: str, level: int, misconception: str) -> examples.Example | None:
        """Search for a problem with a secret seed that shows a misconception, and answer it accordingly."""
        keys = [ProblemKey(type_name, level, secrets.randbelow(MAX_SEED)) for _ in range(SEARCHED_SEEDS)]
        return await self._run(examples.find_example, keys, misconception)

    async def solve(self, key: ProblemKey) -> JudgedPart:
        """Return the solution of a problem's first part, with its verdict."""
        check_key(key)
        return await self._run(jobs.judge_solution, key)

    def close(self) -> None:
        """Stop the workers at once. Their jobs have no effects, so nothing is lost."""
        self._workers.kill()

    async def _choose(self, keys: Sequence[ProblemKey], misconception: str | None) -> ProblemKey:
        # An earlier attempt may name a misconception that this level does not cover.
        known = {each.name for each in TYPES[keys[0].type].levels[keys[0].level - 1].recognised}
        if misconception is None or misconception not in known:
            return keys[0]
        return await self._run(jobs.find_exposing, keys, misconception)

    @property
    def _is_public(self) -> bool:
        return self._workers.visitor is not None

    async def _run[*Ts, T](self, job: Callable[[*Ts], T], *args: *Ts) -> T:
        if self._pending[self._is_public] >= self._max_pending:
            raise _unavailable()
        self._pending[self._is_public] += 1
        try:
            return await self._workers.submit(jobs.run_within, self._timeout_s, job, *args)
        except TimeoutError:
            raise _unavailable() from None
        finally:
            self._pending[self._is_public] -= 1


@contextmanager
def _refusing_bad_answers() -> Iterator[None]:
    try:
        yield
    except MalformedResponseError as error:
        raise RequestError("malformed_answer", as_sentence(error.message), where="answers", status=422) from None
    except ProblemChangedError:
        raise RequestError("problem_changed", PracticeErrors.changed(), where="digest", status=409) from None


def _unavailable() -> RequestError:
    return RequestError("busy", PracticeErrors.busy(), status=HTTPStatus.SERVICE_UNAVAILABLE, retry_after_s=RETRY_S)
