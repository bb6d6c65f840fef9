"""Execution of a script, with its monitors and a transcript."""

from collections.abc import Callable, Iterable
from dataclasses import dataclass, field, replace
from typing import TypeAlias

from raft_core.ids import NOBODY
from raft_core.notes import Notebook
from raft_core.role import NEVER
from raft_core.script.directive import (
    Action,
    Directive,
    Expect,
    RunFor,
    RunUntil,
    Script,
    Settle,
    Show,
    StepOn,
    Watch,
)
from raft_core.script.disk_notes import notes_on_state, notes_on_step
from raft_core.script.error import Place
from raft_core.script.notes import Annotation, annotate
from raft_core.script.predicate import Predicate, Value, View, operands
from raft_core.script.repeats import RepeatedRefusals
from raft_core.script.show import show_cluster, show_server
from raft_core.script.stalls import StallReporter
from raft_core.script.telling import ToldStep, clock, told_briefly, told_fully, told_with_cause
from raft_core.session import Session
from raft_core.sim.intervention import Intervention, Refusal
from raft_core.sim.players import Players
from raft_core.sim.step import Step
from raft_core.sim.timeline import Branch
from raft_core.units import format_duration
from raft_core.variant import Variant

Teller: TypeAlias = Callable[[ToldStep], str]
Observer: TypeAlias = Callable[[Session, str], None]
"""A callback for every position, which may act on the session. It also receives the refusing rule, or ""."""
Expander: TypeAlias = Callable[[Directive], Iterable[Directive]]
"""A callback that yields the directives to run in place of one. Each has run before it is asked for the next."""


@dataclass(slots=True, frozen=True)
class Failure:
    """A failed expectation: the directive that was running, and the monitor that failed, if any.

    `action` is the parsed directive. `values` has the names that the failed predicate reads, each with its value.
    """

    place: Place
    directive: str
    says: str
    position: int
    time_us: int
    monitor: Place | None = None
    action: "Action | None" = None
    values: tuple[tuple[str, Value], ...] = ()


@dataclass(slots=True, frozen=True)
class Refused:
    """An intervention that was refused. The script continues after it."""

    place: Place
    directive: str
    refusal: Refusal
    position: int
    time_us: int


@dataclass(slots=True)
class Outcome:
    """The result of a script. `held` counts the `expect`, `run until` and monitor directives that held."""

    session: Session
    transcript: list[str] = field(default_factory=list)
    refused: list[Refused] = field(default_factory=list)
    failure: Failure | None = None
    held: int = 0

    @property
    def branch(self) -> Branch:
        """The branch on which the script ran."""
        return self.session.main

    @property
    def passed(self) -> bool:
        """Whether every expectation held."""
        return self.failure is None


class _Failed(Exception):  # noqa: N818 - control flow, not an error
    """The signal that ends a run at the first failed expectation."""

    def __init__(self, failure: Failure) -> None:
        super().__init__(failure.says)
        self.failure = failure


def with_seed(script: Script, seed: int) -> Script:
    """Return the script with a different seed."""
    scenario = script.scenario
    return replace(script, scenario=replace(scenario, settings=replace(scenario.settings, seed=seed)))


def run(
    script: Script,
    tell: Callable[[str], None] | None = None,
    observe: Observer | None = None,
    players: Players | None = None,
    *,
    variant: Variant | None = None,
    expand: Expander | None = None,
    describes_steps: bool = True,
) -> Outcome:
    """Run a script to its end or to the first failed expectation.

    `tell` receives each transcript line as it is written. `variant` is applied after those that the script names.
    Without `describes_steps`, the transcript leaves out the steps, which saves time.
    """
    session = Session(script.scenario, players=players, variant=variant)
    return _Run(script, session, tell, observe, describes_steps).to_the_end(expand)


def run_silently(script: Script, observe: Observer | None = None) -> Outcome:
    """Run a script whose transcript nobody reads. This saves the time for describing steps and diagnosing stalls."""
    return _Run(script, Session(script.scenario), None, observe, False, explains_stalls=False).to_the_end(None)


class _Run:
    """The state of a run in progress."""

    def __init__(
        self,
        script: Script,
        session: Session,
        tell: Callable[[str], None] | None,
        observe: Observer | None,
        describes_steps: bool,
        *,
        explains_stalls: bool = True,
    ) -> None:
        self.script = script
        self.session = session
        session.notebook = Notebook(script.title)
        self.branch = self.session.main
        self.outcome = Outcome(self.session)
        self.monitors: list[tuple[Watch, Place]] = []
        self.refused_by = ""
        self._tell = tell
        self._observe = observe
        self._describes_steps = describes_steps
        self._explains_stalls = explains_stalls
        self._directive: Directive | None = None
        self._stalls = StallReporter(session, self.branch)
        self._refusals = RepeatedRefusals()

    def to_the_end(self, expand: Expander | None) -> Outcome:
        """Run every directive and return the outcome."""
        try:
            self._notice()
            for written in self.script.directives:
                for directive in (written,) if expand is None else expand(written):
                    self._carry_out(directive)
                    self._say_indented(self._refusals.finish())
                if self._explains_stalls and isinstance(written.action, (RunFor, Settle)):
                    self._say_indented(self._stalls.after_waiting())
        except _Failed as failed:
            self.outcome.failure = failed.failure
            self._say_indented(self._refusals.finish())
        else:
            self.outcome.held += len(self.monitors)
        self._summarize()
        return self.outcome

    def _carry_out(self, directive: Directive) -> None:
        self._directive, action = directive, directive.action
        self._say(f"[{self.branch.last_position}  {clock(self.branch.now_us)}] {action.directive}")
        if isinstance(action, Intervention):
            self._intervene(directive, action)
        elif isinstance(action, StepOn):
            self._step(action.count)
        elif isinstance(action, RunFor):
            until_us = self.branch.now_us + action.duration_us
            while (step := self.session.advance(self.branch, until_us)) is not None:
                self._after(step, told_briefly)
        elif isinstance(action, RunUntil):
            self._run_until(action)
        elif isinstance(action, Settle):
            self._settle(action.count)
        elif isinstance(action, Expect):
            self._expect(action)
        elif isinstance(action, Watch):
            self.monitors.append((action, directive.place))
            self._watch(self.monitors[-1:])
        elif isinstance(action, Show):
            self._show(action)
        elif isinstance(action, Annotation):
            self.session.notebook = annotate(self.session.notebook, action, self.branch, self.branch.last_position)

    def _intervene(self, directive: Directive, intervention: Intervention) -> None:
        done = self.session.intervene(self.branch, intervention)
        if isinstance(done, Refusal):
            self.refused_by = done.rule
            position, time_us = self.branch.last_position, self.branch.now_us
            self.outcome.refused.append(Refused(directive.place, intervention.directive, done, position, time_us))
            source = f", {done.citation}" if done.citation else ""
            self._say(f"    refused ({done.rule}{source}): {done.says}.")
            self._watch(self.monitors)
            self._notice(done.rule)
        else:
            self.refused_by = ""
            self._after(done, told_fully)

    def _step(self, count: int) -> None:
        for done in range(count):
            due_us = self.session.next_due_us(self.branch)
            step = self.session.advance(self.branch, due_us) if due_us != NEVER else None
            if step is None:
                self._say(f"    nothing is due; {done} of {count} steps were taken.")
                return
            self._after(step, told_with_cause)

    def _run_until(self, action: RunUntil) -> None:
        until_us = self.branch.now_us + action.within_us
        while not action.predicate.holds(self._view()):
            step = self.session.advance(self.branch, until_us)
            if step is None:
                within = format_duration(action.within_us)
                self._fail(f"was not reached within {within}", action.predicate)
                return
            self._after(step, told_briefly)
        self.outcome.held += 1

    def _settle(self, count: int | None) -> None:
        try:
            for step in self.session.settle(self.branch, count):
                self._after(step, told_briefly)
        except RuntimeError as error:
            self._fail(f"did not end: {error}")

    def _expect(self, action: Expect) -> None:
        if not action.predicate.holds(self._view()):
            self._fail("does not hold", action.predicate)
        self.outcome.held += 1

    def _show(self, action: Show) -> None:
        world = self.session.world(self.branch)
        self._say_indented(show_cluster(world) if action.server == NOBODY else show_server(world, action.server))

    def _say_indented(self, lines: Iterable[str]) -> None:
        for line in lines:
            self._say(f"    {line}")

    def _after(self, step: Step, teller: Teller) -> None:
        """Add a step to the transcript, and evaluate the monitors."""
        if self._describes_steps:
            self._describe(step, teller)
        self._watch(self.monitors)
        self._notice()

    def _describe(self, step: Step, teller: Teller) -> None:
        timeline, branch = self.session.timeline, self.branch
        world = timeline.edge(branch)
        told = teller(ToldStep(step, world, lambda: timeline.explain(branch, step.position)))
        notes = notes_on_step(step, world, lambda: timeline.world(branch, step.position - 1))
        told = " ".join([told, *notes]).lstrip()
        summaries, is_new = self._refusals.filter(step, told) if teller is told_briefly else ([], True)
        self._say_indented(summaries)
        if told and is_new:
            self._say(f"{step.position:>8}  {clock(step.time_us)}  {told}")
        self._say_indented(self._stalls.after_step(step))

    def _notice(self, refused_by: str = "") -> None:
        """Call the observer, and evaluate the monitors again if it acted."""
        if self._observe is None:
            return
        position = self.branch.last_position
        self._observe(self.session, refused_by)
        if self.branch.last_position > position:
            self._watch(self.monitors)

    def _watch(self, monitors: list[tuple[Watch, Place]]) -> None:
        if not monitors:
            return
        view = self._view()
        for watch, place in monitors:
            if watch.predicate.holds(view) == watch.is_forbidden:
                self._fail(f"broke '{watch.directive}' of line {place.line}", watch.predicate, place)

    def _fail(self, says: str, predicate: "Predicate | None" = None, monitor: Place | None = None) -> None:
        directive = self._directive
        if directive is None:
            raise AssertionError("nothing fails before the first directive")
        position, time_us = self.branch.last_position, self.branch.now_us
        action, view = directive.action, self._view()
        values: tuple[tuple[str, Value], ...] = ()
        if predicate is not None:
            says = f"{says}: {operands(predicate, view)}"
            values = tuple((name.text, name.value(view)) for name in dict.fromkeys(predicate.names))
        raise _Failed(Failure(directive.place, action.directive, says, position, time_us, monitor, action, values))

    def _view(self) -> View:
        return View(self.session.world(self.branch), self.session.checks(self.branch), self.refused_by)

    def _summarize(self) -> None:
        failure, findings = self.outcome.failure, self.session.checks(self.branch).findings
        if failure is not None:
            if self._explains_stalls:
                self._say_indented(self._stalls.after_failure())
            self._say(f"FAILED {failure.place}: '{failure.directive}' {failure.says}.")
            self._say_indented(notes_on_state(self.session.world(self.branch)))
        elif self._describes_steps:
            self._say_indented(self._stalls.after_success())
        for finding in findings:
            when = f"position {finding.position}, {clock(finding.time_us)}"
            self._say(f"violation of {finding.property} at {when}: {finding.says}")
        held = f"{self.outcome.held} expectation{'' if self.outcome.held == 1 else 's'} held"
        found = f"{len(findings)} violation{'' if len(findings) == 1 else 's'} found"
        end = f"[{self.branch.last_position}  {clock(self.branch.now_us)}] "
        self._say(f"{end}{'passed' if failure is None else 'failed'}: {held}, {found}.")

    def _say(self, line: str) -> None:
        self.outcome.transcript.append(line)
        if self._tell is not None:
            self._tell(line)
