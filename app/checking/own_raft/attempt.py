"""One run of a test script, which adds directives for detours and late messages, and watches for the events."""

from __future__ import annotations

from collections.abc import Collection, Iterator
from dataclasses import replace
from typing import Final

from app.checking.own_raft.detours import Detours, Way
from app.checking.own_raft.late_messages import Copy, LateMessages, aim
from app.checking.own_raft.message_summaries import MessageSummaries
from app.checking.own_raft.situation import EventWatcher, RequiredEvent
from app.checking.own_raft.stage import Stage, StageScript
from raft_core.check import Finding
from raft_core.check.finding import is_known
from raft_core.phrase import Text
from raft_core.programs.program_cluster import ProgramCluster
from raft_core.script import Failure, Outcome, Script, run, with_seed
from raft_core.script.directive import Action, Directive, RunFor, RunUntil
from raft_core.script.predicate import Value, View, written
from raft_core.session import Session
from raft_core.sim.intervention import DeliverMessage, DuplicateMessage, ExpireElectionTimer
from raft_core.sim.world import World

SLICE_US: Final = 1_000
"""The time between two looks for messages to keep. No script has a shorter latency, so none arrives unseen."""
ENTANGLED: Final = "a server would act on a message only on the tick when it also starts an election"
HIDDEN: Final = Text("some messages lack the names of Figure 2, so the tests cannot tell whether {event}")


class FoundError(Exception):
    """Raised to stop a run at the first violation of a property that the stage checks."""

    def __init__(self, session: Session, finding: Finding) -> None:
        super().__init__(finding.says)
        self.session = session
        self.finding = finding


class _CurrentWorld:
    """Returns the newest world of a run when it is called.

    A method of `ScriptAttempt` would form a reference cycle, and leave all worlds to the slow garbage collector.
    """

    session: Session

    def __call__(self) -> World:
        return self.session.world(self.session.main)


class ScriptAttempt:
    """A run of a script in one way. With `copies`, the script repeats no other old messages."""

    def __init__(
        self, stage: Stage, scene: StageScript, way: Way = Way.AS_WRITTEN, copies: Collection[Copy] | None = None
    ) -> None:
        self._world = _CurrentWorld()
        self._summaries = MessageSummaries()
        self.messages = LateMessages(self._world, self._summaries, copies)
        self._stage = stage
        self._scene = scene
        self._detours = Detours(self._world, way)
        self._watcher = EventWatcher(scene.events, self._summaries)
        self._played: list[Directive] = []
        self._line = 0

    @property
    def script(self) -> Script:
        """The directives that have run, as an ordinary script."""
        return replace(self._scene.script, directives=tuple(self._played))

    @property
    def is_entangled(self) -> bool:
        """Whether a server could not act on a message, because the same tick would have started its election."""
        return is_known(self._world(), "entangled")

    def play(self, players: ProgramCluster, seed: int) -> Outcome:
        """Run the script. Raises FoundError if it violates a property that the stage checks."""
        players.limits_resends = self._stage.tests_replication
        script = with_seed(self._scene.script, seed)
        return run(script, observe=self._observe, players=players, expand=self._expand, describes_steps=False)

    def why_untested(self, failure: Failure | None) -> str:
        """Return the premise that failed or the event that did not happen, or "" if the run is a verdict."""
        if failure is not None:
            premise = self._scene.premises.get((failure.monitor or failure.place).line)
            refusals = self._watcher.refusals if any(name.endswith(".role") for name, _ in failure.values) else []
            state = ", ".join(_describe_value(name, value) for name, value in failure.values)
            facts = ", and ".join(dict.fromkeys([*refusals, state or f"{failure.directive} {failure.says}"]))
            if premise:
                return f"it assumes that {premise}, but {facts}"
            return ENTANGLED if self.is_entangled else ""
        if not self._watcher.missing:
            return ""
        event = self._watcher.missing[0]
        if self._is_hidden(event):
            return HIDDEN(event.says)
        return f"it never happened that {event.says}"

    def find_missed(self, failure: Failure) -> str:
        """Return the first event that is known not to have happened before a failure, or ""."""
        for event in self._watcher.missing:
            if event.line <= failure.place.line and not self._is_hidden(event):
                return event.says
        return ""

    def _is_hidden(self, event: RequiredEvent) -> bool:
        return event.messages is not None and bool(event.messages.type_name and self._summaries.inferred)

    def _observe(self, session: Session, _: str = "") -> None:
        self._world.session, checks = session, session.checks(session.main)
        for finding in checks.findings:
            if finding.property in self._stage.judges:
                raise FoundError(session, finding)
        self._summaries.observe(self._world())
        if self._watcher.missing:
            self._watcher.observe(View(self._world(), checks), self._line)

    def _expand(self, directive: Directive) -> Iterator[Directive]:
        """Yield and record the directives that run in place of one of the script's."""
        start = len(self._played)
        for action in self._actions(directive):
            recorded = action
            last = self._played[-1].action if len(self._played) > start else None
            if isinstance(action, RunFor) and isinstance(last, RunFor):
                self._played.pop()
                recorded = RunFor(last.duration_us + action.duration_us)
            self._played.append(Directive(recorded, directive.place))
            yield Directive(action, directive.place)

    def _actions(self, directive: Directive) -> Iterator[Action]:
        action = directive.action
        if directive.place.line != self._line:
            yield from self._begin_line(directive.place.line)
        if self._scene.optional and self._stage.omits(action):
            return
        if isinstance(action, RunFor | RunUntil):
            yield from self._detours.set_clocks(action.duration_us if isinstance(action, RunFor) else action.within_us)
        if isinstance(action, ExpireElectionTimer):
            self._watcher.refusals.clear()
            yield from self._detours.stand(action.server)
        elif isinstance(action, RunFor) and self.messages.is_collecting:
            yield from self._run_in_slices(action.duration_us)
        elif isinstance(action, DeliverMessage | DuplicateMessage) and not action.matching(self._world()):
            yield self._with_inferred_type(action)
        else:
            yield action
        yield from self.messages.collect()

    def _with_inferred_type(self, action: DeliverMessage | DuplicateMessage) -> Action:
        """Return the action for the oldest message that has its type under another name, if there is one."""
        for flight in self._world().flights_on(action.source, action.target):
            if self._summaries[flight.message].type_name == action.type_name:
                return aim(type(action), flight, self._world())
        return action

    def _begin_line(self, line: int) -> Iterator[Action]:
        self._line = line
        self._observe(self._world.session)
        command = self._scene.messages.get(line)
        if command == "release":
            held = [self._summaries[flight.message] for flight in self.messages.flights]
            yield from self._detours.forget_leaders(each.target for each in held if each.type_name == "RequestVote")
        if command is not None:
            yield from self.messages.execute(command)

    def _run_in_slices(self, duration_us: int) -> Iterator[Action]:
        for start_us in range(0, duration_us, SLICE_US):
            yield RunFor(min(SLICE_US, duration_us - start_us))
            yield from self.messages.collect()


def _describe_value(name: str, value: Value) -> str:
    return "no message is in flight" if name == "quiet" and value else f"{name} is {written(value)}"
