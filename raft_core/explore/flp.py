"""The adversary of Fischer, Lynch and Paterson (1985), which delivers every message yet prevents any election.

It delays each message that would reveal a newer term. So every server enters every term by its own timer, votes for
itself, and refuses all others. The adversary loses if the maximum delay is short compared with the spread of the
timeouts, because a request then eventually arrives before the receiver's timer expires.
"""

from dataclasses import dataclass
from typing import Final

from raft_core.check import Checks
from raft_core.edition import first_world
from raft_core.explore.seeded_random import SeededRandom
from raft_core.ids import SERVER_NAMES, ServerId
from raft_core.messages import RequestVote
from raft_core.role import LEADER, NEVER
from raft_core.script.start import format_scenario
from raft_core.settings import Settings
from raft_core.sim.intervention import DeliverMessage, carry_out
from raft_core.sim.scenario import Scenario
from raft_core.sim.server import Flight
from raft_core.sim.step import happen
from raft_core.sim.world import World
from raft_core.units import format_duration

EQUAL_TIMEOUT_US: Final = 150_000


@dataclass(slots=True, frozen=True)
class AdversaryChoice:
    """A message that the adversary delivered, with the time and the reason."""

    time_us: int
    source: ServerId
    target: ServerId
    type_name: str
    why: str
    forced: bool


@dataclass(slots=True, frozen=True)
class FlpRun:
    """The result of a run. `leader` is NOBODY if the adversary won; `undelivered` counts the messages still held."""

    scenario: Scenario
    choices: tuple[AdversaryChoice, ...]
    rounds: int
    leader: ServerId
    undelivered: int
    longest_hold_us: int
    end_us: int


def scenario_for(servers: int, seed: int, timeout_us: tuple[int, int]) -> Scenario:
    """Return a scenario with manual message delivery and automatic timers."""
    settings = Settings(seed=seed, election_timeout=timeout_us, fsync=(0, 0), network="manual")
    return Scenario(tuple(range(1, servers + 1)), settings=settings)


def run_flp(scenario: Scenario, rounds: int, max_hold_us: int | None = None) -> FlpRun:
    """Run until every server has campaigned `rounds` times or a leader is elected.

    A message must be delivered once it has been held for `max_hold_us`.
    """
    return _Game(scenario, rounds, max_hold_us).play()


def script_of(run: FlpRun) -> str:
    """Format the run as a script, with the reason for each choice."""
    lines = [
        "# The adversary of Fischer, Lynch and Paterson: every message is delivered, and nobody is elected. It holds",
        "# back whatever would tell a server of a newer term until that server has stood in it by its own timer.",
        format_scenario(run.scenario).rstrip(),
    ]
    now_us = 0
    for choice in run.choices:
        if choice.time_us > now_us:
            lines.append(f"run {format_duration(choice.time_us - now_us)}")
            now_us = choice.time_us
        lines.append(f"# {choice.why}")
        lines.append(f"deliver {SERVER_NAMES[choice.source]}>{SERVER_NAMES[choice.target]} {choice.type_name}")
    if run.end_us > now_us:
        lines.append(f"run {format_duration(run.end_us - now_us)}")
    return "\n".join([*lines, ""])


class _Game:
    """The state of a run in progress."""

    def __init__(self, scenario: Scenario, rounds: int, max_hold_us: int | None) -> None:
        self.scenario = scenario
        self.rounds = rounds
        self.max_hold_us = max_hold_us
        self.world: World = first_world(scenario)
        self.checks = Checks(self.world)
        self.choices: list[AdversaryChoice] = []
        self.longest_us = 0
        self.now_us = 0

    def play(self) -> FlpRun:
        while not self._leader() and self._least_term() < self.rounds:
            if not self._deliver_what_is_harmless() and not self._go_on():
                break
        while not self._leader() and self._deliver_what_is_harmless():
            pass
        return FlpRun(
            self.scenario,
            tuple(self.choices),
            self._least_term(),
            self._leader(),
            len(self.world.held),
            self.longest_us,
            self.now_us,
        )

    def _leader(self) -> ServerId:
        for server in self.world.members():
            if server.node.role.kind == LEADER:
                return server.id
        return 0

    def _least_term(self) -> int:
        return min(server.node.current_term for server in self.world.members())

    def _deliver_what_is_harmless(self) -> bool:
        """Deliver a message that reveals no newer term to its target."""
        for flight in self.world.held:
            message = flight.message
            node = self.world.server(message.target).node
            if message.term <= node.current_term:
                self._deliver(flight, self._reason(flight), forced=False)
                return True
        return False

    def _reason(self, flight: Flight) -> str:
        message = flight.message
        source, target = SERVER_NAMES[message.source], SERVER_NAMES[message.target]
        node = self.world.server(message.target).node
        if isinstance(message, RequestVote):
            if message.term < node.current_term:
                return (
                    f"{source} asks {target} for term {message.term}, which {target} has left for {node.current_term}."
                )
            return (
                f"{source} asks {target} for term {message.term}; by its own timer {target} has voted for itself there."
            )
        return f"The refusal of {source} tells {target} nothing new: both are in term {node.current_term} or beyond."

    def _go_on(self) -> bool:
        """Advance to the next timer or delivery deadline."""
        world = self.world
        due_us = world.next_us()
        oldest = min(world.held, key=lambda flight: flight.sent_at_us, default=None)
        if oldest is not None and self.max_hold_us is not None:
            limit_us = oldest.sent_at_us + self.max_hold_us
            if due_us == NEVER or limit_us <= due_us:
                self.now_us = max(self.now_us, limit_us)
                held = format_duration(self.max_hold_us)
                source, target = SERVER_NAMES[oldest.message.source], SERVER_NAMES[oldest.message.target]
                why = f"{oldest.message.type_name} from {source} to {target} was held for {held}, which is the bound."
                self._deliver(oldest, why, forced=True)
                return True
        if due_us == NEVER:
            return False
        self.now_us = max(self.now_us, due_us)
        self.checks.fold(world, happen(world))
        return True

    def _deliver(self, flight: Flight, why: str, *, forced: bool) -> None:
        message = flight.message
        act = DeliverMessage(message.source, message.target, message.type_name)
        step = carry_out(self.world, act, self.now_us)
        self.checks.fold(self.world, step)
        self.longest_us = max(self.longest_us, self.now_us - flight.sent_at_us)
        self.choices.append(
            AdversaryChoice(self.now_us, message.source, message.target, message.type_name, why, forced)
        )


def randomized(servers: int, seed: int) -> Scenario:
    """Return a scenario with the paper's randomized timeouts (5.2)."""
    return scenario_for(servers, SeededRandom(seed).below(2**32), (EQUAL_TIMEOUT_US, 2 * EQUAL_TIMEOUT_US))


def equal(servers: int) -> Scenario:
    """Return a scenario in which all servers have the same fixed timeout."""
    return scenario_for(servers, 1, (EQUAL_TIMEOUT_US, EQUAL_TIMEOUT_US))
