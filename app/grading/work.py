"""Grades many traces in parallel."""

from __future__ import annotations

import os
from collections.abc import Callable, Iterator, Sequence
from concurrent.futures import ProcessPoolExecutor
from concurrent.futures.process import BrokenProcessPool
from multiprocessing import get_context
from typing import Final

from app.grading.judge import Grader
from app.grading.results import Result
from app.grading.sources import Source, SourceError
from app.grading.texts import Grades
from app.memory import tune_garbage_collector

FEW: Final = 6
"""Up to this many traces are graded in-process, which is faster than starting workers."""
MAX_BATCH_SIZE: Final = 16

Report = Callable[[int, int], None]
_graders: list[Grader] = []


def processors() -> int:
    """Return the number of CPUs available to this process."""
    return len(os.sched_getaffinity(0)) if hasattr(os, "sched_getaffinity") else os.cpu_count() or 1


def grade_all(
    grader: Grader, sources: Sequence[Source], workers: int = 0, report: Report | None = None
) -> list[Result]:
    """Grade every source, in order. `report` gets the number done and the total."""
    workers = min(workers or processors(), max(1, len(sources)))
    results: list[Result] = []
    if workers == 1 or len(sources) <= FEW:
        for source in sources:
            results.append(grade_one(grader, source))
            if report is not None:
                report(len(results), len(sources))
        return results
    size = max(1, min(MAX_BATCH_SIZE, len(sources) // (4 * workers)))
    batches = [sources[at : at + size] for at in range(0, len(sources), size)]
    try:
        for batch in _in_processes(grader, batches, workers):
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


def _init_worker(grader: Grader) -> None:
    """Initialize a worker. The grader is much larger than a trace, so it is sent only once."""
    _graders[:] = [grader]
    tune_garbage_collector()


def _grade_batch(sources: Sequence[Source]) -> list[Result]:
    return [grade_one(_graders[0], source) for source in sources]


def grade_one(grader: Grader, source: Source) -> Result:
    """Grade one source, turning any exception into a result so that the others are still graded."""
    try:
        return grader.grade(source.name, source.read())
    except SourceError as error:
        return Result(source.name, "unreadable", str(error))
    except Exception as fault:  # noqa: BLE001 - reported in the result, so other students are still graded
        reason = Grades.fault(f"{type(fault).__name__}: {fault}")
        return Result(source.name, "not_graded", reason)
