"""Conversion of a trace to a scenario, with the run's actions as the solution and suggested goals."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Final

from app.common.archives import write_archive
from app.learning.lesson_tools.scaffold import Files, title_of
from app.learning.lesson_tools.trial import IDLE_US
from app.learning.lessons.load import SCENARIO_FILE, SETUP_FILE, SOLUTION_FILE
from raft_core.check import Checks
from raft_core.export.script import script_text
from raft_core.script import View, format_scenario, parse_predicate
from raft_core.session import Session
from raft_core.sim.scenario import DEFAULT_LESSON_EDITION, Scenario
from raft_core.sim.step import Step
from raft_core.sim.world import World
from raft_core.trace.read import Trace, read_trace
from raft_core.trace.verify import Verification, verify

MAX_GOALS: Final = 3

SKELETON: Final = """\
---
id: {id}
title: {title}
summary: What it is about, in one sentence.
minutes: 5
outcomes: [1]
---

::: step first
title: {title}
source: §5.2

What is the case, in a sentence or two.

::: task
What to do.
:::
{goals}
::: notes
Recorded from a run{of}. To be done: texts, sources, outcomes and minutes; perhaps more steps, and a question.
:::
:::
"""
GOAL: Final = """
::: goal {id}
eventually: {predicate}

{title}
:::
"""


class RecordError(ValueError):
    """An error for a trace that cannot be converted."""


def scenario_files(trace: Trace, slug: str) -> Files:
    """Return the files of a scenario that reproduces a trace. Raises RecordError."""
    steps: list[Step] = []
    goals = _Goals(trace.scenario)

    def watch(world: World, checks: Checks, step: Step | None) -> None:
        if step is not None:
            steps.append(step)
        goals.observe(View(world, checks))

    verification: Verification = verify(trace, watch)
    if not verification.identical:
        raise RecordError(f"the trace differs from its replay at event {verification.position}: {verification.says}")
    # The actions may depend on the trace's edition, so the lesson keeps it.
    setup = format_scenario(trace.scenario, DEFAULT_LESSON_EDITION)
    script = script_text(trace.scenario, steps, trace.records, trace.end["time_us"])
    solution = script.removeprefix(format_scenario(trace.scenario).rstrip("\n")).lstrip("\n")
    written = "".join(
        GOAL.format(id=f"goal-{number}", predicate=predicate, title=title)
        for number, (predicate, title) in enumerate(goals.reached(), 1)
    )
    of = f" of {trace.header.lesson}" if trace.header.lesson else ""
    text = SKELETON.format(id=slug, title=title_of(slug), goals=written, of=of)
    return {
        SCENARIO_FILE: text,
        SETUP_FILE: f"# The cluster at the start of the recorded run.\n{setup}",
        SOLUTION_FILE: f"# The recorded actions, step by step. They start from setup.raft.\n{solution}",
    }


def scenario_archive(text: str, slug: str) -> bytes:
    """Convert the text of a trace to a ZIP archive of a scenario. Call it in a worker, since it replays the run."""
    files = scenario_files(read_trace(text), slug)
    return write_archive({f"01-{slug}/{name}": content.encode() for name, content in files.items()})


class _Goals:
    """A collector of candidate goals: predicates that become true during the run, but not by waiting alone."""

    def __init__(self, scenario: Scenario) -> None:
        self._scenario = scenario
        self._at_first: set[str] | None = None
        self._came_true: dict[str, str] = {}

    def observe(self, view: View) -> None:
        """Record the predicates that are true at the next position."""
        now = dict(_true_of(view))
        if self._at_first is None:
            self._at_first = set(now)
        for text, title in now.items():
            if text not in self._at_first:
                self._came_true.setdefault(text, title)

    def reached(self) -> list[tuple[str, str]]:
        """Return a selection of the goals in order. It always includes the last, which is the run's likely purpose."""
        by_waiting = self._by_waiting(set(self._came_true))
        left = [(text, title) for text, title in self._came_true.items() if text not in by_waiting]
        return left if len(left) <= MAX_GOALS else [*left[: MAX_GOALS - 1], left[-1]]

    def _by_waiting(self, texts: set[str]) -> set[str]:
        """Return the predicates that become true without any action."""
        session = Session(self._scenario)
        predicates = {text: parse_predicate(text) for text in texts}
        met: set[str] = set()
        while True:
            view = View(session.world(session.main), session.checks(session.main))
            met |= {text for text in texts - met if predicates[text].holds(view)}
            if session.advance(session.main, IDLE_US) is None:
                return met


def _true_of(view: View) -> Iterator[tuple[str, str]]:
    """Yield the notable predicates that are true at a position, each with a title."""
    for server in view.world.members():
        name, node = server.node.name, server.node
        if not server.up:
            yield f"not {name}.up", f"{name} is down"
        elif node.role_name == "leader":
            yield f"leader = {name}", f"{name} leads"
        elif node.role_name == "candidate":
            yield f"{name}.role = candidate", f"{name} starts an election"
    for key, value in sorted(view.checks.committed_machine.values.items()):
        if value.isalnum() and key.isalnum():
            yield f"committed.{key} = {value}", f"{key}={value} is committed"
    for finding in view.checks.findings:
        yield f"violated.{finding.property}", f"The property {finding.property.replace('_', ' ')} is broken"
