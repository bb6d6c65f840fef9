"""`orbital-raft bench --why`: the time that an answer to *Why?* takes from the server."""

import gc
from itertools import cycle
from statistics import median, quantiles
from time import process_time
from typing import Final

from app.common.memory import tune_garbage_collector
from app.lab.live.room import KEPT_WORLDS
from raft_core.analysis.reruns.run import Run
from raft_core.analysis.status.history import StatusHistory
from raft_core.analysis.why.answer import find_answers
from raft_core.analysis.why.model import Subject
from raft_core.analysis.work import finish
from raft_core.script import parse, parse_directive
from raft_core.session import Session
from raft_core.sim.intervention import Intervention, Refusal
from raft_core.sim.step import Step
from raft_core.variant import VARIANTS

EVENTS: Final = 10_000
HARM_EVENTS: Final = (1_000, 4_000)
"""The lengths of the runs with a changed rule. Two show how the time grows."""
SERVERS_EVERY: Final = 100
"""The number of events after which each server and its last entry are asked about."""
PAUSE_US: Final = 10_000_000
ACTIONS: Final = (
    *("partition S1 S2 | S3 S4 S5", "client c1 put x 1 to=S1", "client c2 put x 2 to=S3", "heal"),
    *("crash S3", "crash S4", "client c3 put x 3", "restart S3", "restart S4", "isolate S5", "heal"),
)


def main() -> int:
    """Ask about every event of a long run, and about the harms of shorter ones, and print the times of the answers."""
    tune_garbage_collector()
    run = _play("", EVENTS)
    last = run.branch.last_position
    subjects = [Subject(position, now=last) for position in range(1, last + 1)]
    for position in range(1, last, SERVERS_EVERY):
        for server in run.world(position).members():
            subjects += [Subject(position, server.id), Subject(position, server.id, server.node.log.last_index)]
    times_ms = [time for subject in subjects for time in _time_answers(run, subject)]
    _report(f"subjects with answers in {last} events", times_ms)
    for events in HARM_EVENTS:
        runs = (_play(f"variant={name}", events) for name in VARIANTS)
        harms = ((each, Subject(finding.position)) for each in runs for finding in each.checks.findings[-2:])
        _report(f"violations in runs of {events} events", [time for each in harms for time in _time_answers(*each)])
    return 0


def _play(options: str, events: int) -> Run:
    """Return a run that keeps as few worlds as a room does."""
    session = Session(parse(f"cluster S1 S2 S3 S4 S5 timing=classroom {options}").scenario, KEPT_WORLDS)
    branch = session.main
    status = StatusHistory(session.world(branch), session.checks(branch))
    actions = cycle(action for action in map(parse_directive, ACTIONS) if isinstance(action, Intervention))
    until_us = PAUSE_US
    while branch.last_position < events:
        step: Step | Refusal | None = session.advance(branch, until_us)
        if step is None:
            step, until_us = session.intervene(branch, next(actions)), until_us + PAUSE_US
        if isinstance(step, Step):
            status.add(session.world(branch), step, session.checks(branch))
    return Run(session, branch, status)


def _time_answers(run: Run, subject: Subject) -> list[float]:
    """Return the milliseconds that a subject's answers take without any cache, or nothing if it has none."""
    run.cache.clear()
    gc.collect(0)
    began = process_time()
    answers = finish(find_answers(run, subject))
    # The server scans new objects for cycles once, so that time counts too.
    gc.collect(0)
    return [(process_time() - began) * 1_000] if answers else []


def _report(what: str, times_ms: list[float]) -> None:
    figures = median(times_ms), quantiles(times_ms, n=20, method="inclusive")[-1], max(times_ms)
    print(f"{len(times_ms)} {what}, in ms of processor time")
    print("median {:.1f}, 95th percentile {:.1f}, slowest {:.1f}".format(*figures))
