"""The commit workload: elect a leader, then commit entries for clients that each wait for their reply."""

from dataclasses import dataclass

from raft_core.event import BecameLeader, ClientCompleted
from raft_core.ids import MAX_SERVERS
from raft_core.settings import Settings
from raft_core.sim.intervention import InvokeClient
from raft_core.sim.scenario import Scenario
from raft_core.sim.step import Step


@dataclass(slots=True, frozen=True)
class Work:
    """The parameters of the workload. Writes take no time (fsync=0us), because PySyncObj writes nothing by default."""

    entries: int
    clients: int
    servers: int = 5
    keys: int = 10
    latency_us: int = 10_000
    heartbeat_us: int = 100_000
    election_timeout_us: tuple[int, int] = (400_000, 1_400_000)

    @property
    def scenario(self) -> Scenario:
        settings = Settings(
            seed=7,
            latency=(self.latency_us, self.latency_us),
            heartbeat=self.heartbeat_us,
            election_timeout=self.election_timeout_us,
            fsync=(0, 0),
        )
        return Scenario(tuple(range(1, min(self.servers, MAX_SERVERS) + 1)), settings=settings)


class Driver:
    """A source of client operations that keeps every client busy until all entries are committed."""

    def __init__(self, work: Work) -> None:
        self.work = work
        self.issued = 0
        self.done = 0

    def after(self, step: Step) -> list[InvokeClient]:
        """Return the operations to invoke after a step: one per client after the election, then one per reply."""
        if self.issued == 0:
            if any(isinstance(event, BecameLeader) for event in step.events):
                return [self._next(f"c{number}") for number in range(1, self.work.clients + 1)]
            return []
        if not step.events or type(step.events[-1]) is not ClientCompleted:
            return []
        free = [event.client for event in step.events if type(event) is ClientCompleted]
        self.done += len(free)
        return [self._next(client) for client in free if self.issued < self.work.entries]

    def _next(self, client: str) -> InvokeClient:
        self.issued += 1
        return InvokeClient(client, "put", f"k{self.issued % self.work.keys}", str(self.issued))
