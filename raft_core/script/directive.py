"""The parts of a script: a scenario, and directives that are interventions or the actions defined here."""

from dataclasses import dataclass, field
from typing import Final, TypeAlias

from raft_core.ids import NOBODY, SERVER_NAMES, ServerId
from raft_core.script.error import Place
from raft_core.script.notes import Annotation
from raft_core.script.predicate import Predicate
from raft_core.sim.intervention import Intervention
from raft_core.sim.scenario import Scenario
from raft_core.units import format_duration

WITHIN_US: Final = 60_000_000
"""The default time limit of `run until`."""


@dataclass(slots=True, frozen=True)
class StepOn:
    """A directive that takes the next `count` steps, whenever they are due."""

    count: int = 1

    @property
    def directive(self) -> str:
        """The action as a line of script."""
        return "step" if self.count == 1 else f"step {self.count}"


@dataclass(slots=True, frozen=True)
class RunFor:
    """A directive that advances simulated time."""

    duration_us: int

    @property
    def directive(self) -> str:
        """The action as a line of script."""
        return f"run {format_duration(self.duration_us)}"


@dataclass(slots=True, frozen=True)
class RunUntil:
    """A directive that runs until a predicate holds, and fails at the time limit."""

    predicate: Predicate
    within_us: int = WITHIN_US

    @property
    def directive(self) -> str:
        """The action as a line of script."""
        within = f" within {format_duration(self.within_us)}" if self.within_us != WITHIN_US else ""
        return f"run until {self.predicate.text}{within}"


@dataclass(slots=True, frozen=True)
class Settle:
    """A directive that delivers messages and finishes writes with timers frozen, until idle or for `count` steps."""

    count: int | None = None

    @property
    def directive(self) -> str:
        """The action as a line of script."""
        return "settle" if self.count is None else f"settle {self.count}"


@dataclass(slots=True, frozen=True)
class Expect:
    """A predicate that must hold at the current position."""

    predicate: Predicate

    @property
    def directive(self) -> str:
        """The action as a line of script."""
        return f"expect {self.predicate.text}"


@dataclass(slots=True, frozen=True)
class Watch:
    """A predicate that must hold at every later position, or at none if `is_forbidden` is set."""

    predicate: Predicate
    is_forbidden: bool

    @property
    def directive(self) -> str:
        """The action as a line of script."""
        return f"{'never' if self.is_forbidden else 'always'} {self.predicate.text}"


@dataclass(slots=True, frozen=True)
class Show:
    """A directive that prints the state of a server or the cluster to the transcript."""

    server: ServerId = NOBODY

    @property
    def directive(self) -> str:
        """The action as a line of script."""
        return f"show {SERVER_NAMES[self.server]}" if self.server != NOBODY else "show"


Query: TypeAlias = Expect | Watch | Show
"""The actions that only check or show state."""
Action: TypeAlias = "Intervention | StepOn | RunFor | RunUntil | Settle | Expect | Watch | Show | Annotation"


@dataclass(slots=True, frozen=True)
class Directive:
    """An action and its location in the script. Equality ignores the location."""

    action: Action
    place: Place = field(compare=False)


@dataclass(slots=True, frozen=True)
class Script:
    """A parsed script."""

    scenario: Scenario
    directives: tuple[Directive, ...]
    title: str = ""

    @property
    def doings(self) -> list[Action]:
        """The actions that affect the run, without the queries and the notes."""
        return [each.action for each in self.directives if not isinstance(each.action, Query | Annotation)]
