"""Grades many traces in parallel."""

from __future__ import annotations

import os
import re
from collections import deque
from collections.abc import Callable, Iterator, Sequence
from concurrent.futures import Executor, Future, ProcessPoolExecutor
from concurrent.futures.process import BrokenProcessPool
from contextlib import suppress
from dataclasses import replace
from functools import lru_cache
from multiprocessing import get_context
from typing import Final, NamedTuple

from app.common.memory import tune_garbage_collector
from app.learning.judging.results import Result, Signature
from app.teaching.grading.judge import Grader
from app.teaching.grading.pages import traces_in
from app.teaching.grading.sources import Source, SourceError
from app.teaching.grading.texts import Grades
from raft_core.text import TextError, text_of
from raft_core.trace.read import read_header
from raft_core.trace.record import Header

FEW: Final = 6
"""Up to this many traces are graded in-process, which is faster than starting workers."""
MAX_BATCH_SIZE: Final = 16
UNSIGNED_FILES: Final = re.compile(rb'\A[^\n]*"engine":"0\.(\d|10|11)\.')
"""The header of a trace from a version that didn't sign saved work as a whole."""

Report = Callable[[int, int], None]
_graders: list[Grader] = []


class _Trace(NamedTuple):
    """A file that has been read and had its signature checked, for a worker that can do neither."""

    name: str
    content: bytes
    signature: Signature


def processors() -> int:
    """Return the number of CPUs available to this process."""
    return len(os.sched_getaffinity(0)) if hasattr(os, "sched_getaffinity") else os.cpu_count() or 1


def named_revisions(sources: Sequence[Source]) -> dict[str, set[str]]:
    """Return the revisions that the traces name in their headers, by lesson, so that no others need to be loaded."""
    named: dict[str, set[str]] = {}
    # Each page is read only once, because opening a large archive is slow.
    for file, is_page in {source.submitted: source.is_in_page for source in sources}.items():
        with suppress(SourceError):
            content = file.read()
            for header in map(_header_of, traces_in(content).values() if is_page else [content]):
                if header is not None and header.lesson:
                    named.setdefault(header.lesson.partition("/")[0], set()).add(header.revision)
    return named


def _header_of(trace: bytes) -> Header | None:
    try:
        return read_header(text_of(trace).lstrip().partition("\n")[0])
    except TextError:
        return None


def read_all(grader: Grader, sources: Sequence[Source]) -> list[Result]:
    """Return what each trace says about itself, with its signature checked. This is fast, since nothing is replayed."""
    results: list[Result] = []
    read = lru_cache(maxsize=1)(Source.read)
    for source in sources:
        try:
            content = read(source.submitted)
            content = traces_in(content)[source.branch] if source.is_in_page else content
            results.append(grader.read(source.name, content, _signature_of(grader, source, content))[0])
        except Exception as error:  # noqa: BLE001 - as in `grade_one`
            results.append(_failure(source.name, error))
    return results


def grade_all(
    grader: Grader,
    sources: Sequence[Source],
    workers: int = 0,
    report: Report | None = None,
    executor: Executor | None = None,
) -> list[Result]:
    """Grade every source, in order. `report` gets the number done and the total.

    The `workers` of an `executor` may be on other machines. They receive the files' contents, but never the key.
    """
    workers = min(workers or processors(), max(1, len(sources)))
    results: list[Result] = []
    if executor is None and (workers == 1 or len(sources) <= FEW):
        for source in sources:
            results.append(grade_one(grader, source))
            if report is not None:
                report(len(results), len(sources))
        return results
    size = max(1, min(MAX_BATCH_SIZE, len(sources) // (4 * workers)))
    batches = [sources[at : at + size] for at in range(0, len(sources), size)]
    graded = _on_executor(executor, grader, batches, workers) if executor else _in_processes(grader, batches, workers)
    try:
        for batch in graded:
            results += batch
            if report is not None:
                report(len(results), len(sources))
    except BrokenProcessPool:
        # A trace killed its worker, probably by exhausting memory. Grade the rest sequentially in this process.
        return results + grade_all(grader, sources[len(results) :], 1, report)
    return results


def _in_processes(grader: Grader, batches: Sequence[Sequence[Source]], workers: int) -> Iterator[list[Result]]:
    with ProcessPoolExecutor(workers, get_context("spawn"), _init_worker, (grader,)) as pool:
        yield from pool.map(_grade_batch, batches)


def _on_executor(
    executor: Executor, grader: Grader, batches: Sequence[Sequence[Source]], workers: int
) -> Iterator[list[Result]]:
    """Yield the results in order, reading only as many files ahead as keeps the workers busy."""
    without_key = replace(grader, key=None)
    pending: deque[Future[list[Result]]] = deque()
    for batch in batches:
        pending.append(executor.submit(_grade_traces, without_key, [_read(grader, source) for source in batch]))
        if len(pending) >= 2 * workers:
            yield pending.popleft().result()
    yield from (future.result() for future in pending)


def _read(grader: Grader, source: Source) -> _Trace | Result:
    try:
        content = source.read()
        return _Trace(source.name, content, _signature_of(grader, source, content))
    except Exception as error:  # noqa: BLE001 - reported in the result, so other students are still graded
        return _failure(source.name, error)


def _grade_traces(grader: Grader, traces: Sequence[_Trace | Result]) -> list[Result]:
    return [trace if isinstance(trace, Result) else _grade_trace(grader, trace) for trace in traces]


def _grade_trace(grader: Grader, trace: _Trace) -> Result:
    try:
        return grader.grade(*trace)
    except Exception as error:  # noqa: BLE001 - as above
        return _failure(trace.name, error)


def _init_worker(grader: Grader) -> None:
    """Initialize a worker. The grader is much larger than a trace, so it is sent only once."""
    _graders[:] = [grader]
    tune_garbage_collector()


def _grade_batch(sources: Sequence[Source]) -> list[Result]:
    return [grade_one(_graders[0], source) for source in sources]


def grade_one(grader: Grader, source: Source) -> Result:
    """Grade one source, turning any exception into a result so that the others are still graded."""
    try:
        content = source.read()
        return grader.grade(source.name, content, _signature_of(grader, source, content))
    except Exception as error:  # noqa: BLE001 - reported in the result, so other students are still graded
        return _failure(source.name, error)


def _signature_of(grader: Grader, source: Source, content: bytes) -> Signature:
    """Check a trace's signature, and that of the saved work that it's in."""
    signature = grader.signature_of(content)
    if grader.key is None or signature != "valid":
        return signature
    if source.signature:
        return "valid" if source.is_signed_by(grader.key) else "wrong"
    is_in_saved_work = source.is_in_page and (source.author or source.browser)
    return "missing" if is_in_saved_work and not UNSIGNED_FILES.search(content) else "valid"


def _failure(name: str, error: Exception) -> Result:
    if isinstance(error, SourceError):
        return Result(name, "unreadable", error.args[0])
    return Result(name, "not_graded", Grades.fault(f"{type(error).__name__}: {error}"))
