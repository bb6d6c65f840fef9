"""The clients' requests on one branch, and the wrong answers among the recent ones."""

from collections.abc import Collection, Mapping, Sequence

from raft_core.analysis.status.model import WrongAnswer
from raft_core.analysis.status.reads import SeenOperation, judge_read
from raft_core.analysis.status.writes import WriteJudge
from raft_core.check import Checks, Finding
from raft_core.ids import ServerId
from raft_core.log import Log
from raft_core.sim.client import Client, Operation
from raft_core.sim.world import World


class KeyHistories:
    """The history of each key, which a world has only the end of. `values` are those of the starting state.

    A read is judged once, when it returns. A write is judged again whenever a log changes.
    """

    def __init__(self, values: Mapping[str, str]) -> None:
        self._values = values
        self.clients: Mapping[str, Client] = {}
        self._requests: dict[str, dict[tuple[str, int], SeenOperation]] = {}
        # Each verdict has the position at which it was reached.
        self._wrong_reads: dict[tuple[str, int], tuple[int, WrongAnswer]] = {}

    def fork(self, world: World) -> "KeyHistories":
        """Return a copy that ends at an earlier world."""
        twin, position = KeyHistories(self._values), world.position
        twin.clients = world.clients
        for key, requests in self._requests.items():
            twin._requests[key] = {name: each for name, each in requests.items() if each.first <= position}
        for client in world.clients.values():
            if client.pending is not None:
                twin._record(client.pending, position)
        twin._wrong_reads = {name: found for name, found in self._wrong_reads.items() if found[0] <= position}
        return twin

    def add(self, clients: Mapping[str, Client], position: int, committed: Log, *, is_linearizable: bool) -> None:
        """Record the requests that have changed, and judge the reads that have returned."""
        changed = [client for name, client in clients.items() if client is not self.clients.get(name)]
        self.clients = clients
        operations = [each for client in changed for each in (*client.recent[:1], client.pending) if each is not None]
        for read in [self._record(operation, position) for operation in operations]:
            if read is not None and read.operation.command.op == "get" and read.operation.outcome == "ok":
                self._judge(read, committed, is_linearizable=is_linearizable)

    def _record(self, operation: Operation, position: int) -> SeenOperation | None:
        """Store an operation, and return its request if its outcome is new."""
        requests, name = self._requests.setdefault(operation.command.key, {}), _name(operation)
        known = requests.get(name)
        if known is not None and known.operation.outcome == operation.outcome:
            return None
        requests[name] = SeenOperation(operation, known.first if known else position, position)
        return requests[name]

    def _judge(self, read: SeenOperation, committed: Log, *, is_linearizable: bool) -> None:
        requests = self._requests[read.operation.command.key]
        # The checker has accepted all reads but the local ones.
        if is_linearizable and not any(each.operation.read == "local" for each in requests.values()):
            return
        at_fault = {
            name
            for name, (position, _) in self._wrong_reads.items()
            if name in requests and position == requests[name].last
        }
        others = [each for name, each in requests.items() if each is not read and name not in at_fault]
        for wrong in judge_read(read, others, self._values, committed):
            name = wrong.client, wrong.serial
            if not is_linearizable or requests[name].operation.read == "local":
                self._wrong_reads.setdefault(name, (read.last, wrong))

    def list_wrong_reads(self) -> list[WrongAnswer]:
        """Return the recent reads that were wrong."""
        found = self._wrong_reads
        return [found[name][1] for name in map(_name, self._list_recent()) if name in found] if found else []

    def list_wrong_writes(
        self,
        world: World,
        checks: Checks,
        findings: Sequence[Finding],
        before: Sequence[WrongAnswer],
        unknown_logs: Collection[ServerId],
    ) -> tuple[list[WrongAnswer], list[WrongAnswer]]:
        """Return the recent writes that are wrong now, and the doomed ones. `before` has the previous wrong answers."""
        recent = self._list_recent()
        judge = WriteJudge(world, checks, findings, unknown_logs)
        known = {(each.client, each.serial): each for each in before}
        verdicts = [(each, judge.judge(each, known.get(_name(each)))) for each in recent if each.command.op != "get"]
        doomed = (judge.find_doom(write) for write, verdict in verdicts if verdict is None)
        return [verdict for _, verdict in verdicts if verdict is not None], list(filter(None, doomed))

    def _list_recent(self) -> list[Operation]:
        return [each for client in self.clients.values() for each in (client.pending, *client.recent) if each]


def _name(operation: Operation) -> tuple[str, int]:
    return operation.command.client_id, operation.command.serial_number
