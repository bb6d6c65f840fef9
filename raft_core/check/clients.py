"""A checker that verifies the linearizability of the client history incrementally."""

from collections.abc import Mapping

from raft_core.check.checker import Checker, Watch, name_client
from raft_core.check.finding import Findings
from raft_core.check.history import PENDING, Call
from raft_core.check.linearizability_search import UNTOUCHED, LinearizabilitySearch
from raft_core.check.shared_history import SharedHistory
from raft_core.check.texts import Found
from raft_core.check.witness import follows_log
from raft_core.event import ClientCompleted, ClientInvoked
from raft_core.machine import name_request
from raft_core.phrase import Phrases
from raft_core.sim.world import World


class ClientHistory(Checker):
    """Checker for `linearizability`: the cluster behaves like a single copy of the data (section 8).

    It covers all completed operations except local reads (read=local). Refused operations had no effect, while pending
    and timed-out ones may have had one. Step positions serve as timestamps.
    """

    __slots__ = ("_calls", "_invoked", "_pending", "_searches", "_values")

    def __init__(self, shared_history: SharedHistory, findings: Findings) -> None:
        super().__init__(shared_history, findings)
        self._invoked = 0
        self._values: dict[str, str] = {}
        self._calls: list[Call] = []
        self._searches: dict[str, LinearizabilitySearch] = {}
        # The pending call of each client, with its cluster-wide sequence number.
        self._pending: dict[str, tuple[int, Call]] = {}

    @classmethod
    def beginning(cls, world: World, shared_history: SharedHistory, findings: Findings) -> "ClientHistory":
        """Create the checker for an initial world, with the values that its starting state has committed."""
        checker = cls(shared_history, findings)
        checker._values = shared_history.committed_machine.values.copy()
        for key, value in checker._values.items():
            checker._searches[key] = LinearizabilitySearch.holding(value)
        return checker

    def copy(self, shared_history: SharedHistory, findings: Findings) -> "ClientHistory":
        twin = ClientHistory(shared_history, findings)
        twin._invoked = self._invoked
        twin._values = self._values
        twin._calls = self._calls[:]
        twin._searches = self._searches.copy()
        twin._pending = self._pending.copy()
        return twin

    def watches(self) -> Mapping[type, Watch]:
        return {ClientInvoked: self._on_invoked, ClientCompleted: self._on_completed}

    @property
    def history(self) -> list[Call]:
        """The operations so far in invocation order, without local reads and refused operations."""
        return sorted([*self._calls, *[call for _, call in self._pending.values()]], key=lambda call: call.invoked)

    @property
    def verdict(self) -> str:
        """Whether the history so far is linearizable: "yes", "no" or "unknown"."""
        answer = "yes"
        for search in self._searches.values():
            verdict = search.verdict
            if verdict == "no":
                return verdict
            if verdict == "unknown":
                answer = verdict
        if answer == "unknown" and follows_log(self.history, self.shared_history.committed, self._values):
            # The search gave up, but the committed log is a valid linearization.
            return "yes"
        return answer

    def _on_invoked(self, world: World, event: ClientInvoked) -> None:
        operation = world.clients[event.client].operation
        if operation is None or operation.read == "local":
            return
        command = operation.command
        call = Call(event.client, command, world.position, PENDING, None)
        number = self._invoked = self._invoked + 1
        self._pending[event.client] = (number, call)
        search = self._searches.get(command.key, UNTOUCHED)
        self._searches[command.key] = search.invoked(number, command)

    def _on_completed(self, world: World, event: ClientCompleted) -> None:
        pending = self._pending.pop(event.client, None)
        if pending is None:
            return
        number, call = pending
        key = call.command.key
        search = self._searches[key]
        if event.outcome == "refused":
            self._searches[key] = search.refused(number)
        elif event.outcome == "ok":
            self._searches[key] = search.completed(number, event.result)
            operation = world.clients[event.client].operation
            index = operation.index if operation is not None else 0
            self._calls.append(Call(call.client, call.command, call.invoked, world.position, event.result, index))
        else:
            self._searches[key] = search.given_up(number)
            self._calls.append(call)
        if self._searches[key].verdict == "no" and search.verdict == "yes":
            self._report(world, event, call)

    def _report(self, world: World, event: ClientCompleted, call: Call) -> None:
        words, client = name_request(call.command), name_client(world, event.client)
        if event.outcome == "refused":
            says = Found.refused_yet_took_effect(client=client, operation=words)
        else:
            result = "OK" if event.result is None and call.command.op != "get" else _result_words(event.result)
            says = Found.no_order_explains(key=call.command.key, client=client, operation=words, result=result)
        self.findings.report(world, "linearizability", (), says)


def _result_words(result: "str | bool | None") -> str:
    if result is None:
        return Phrases.none()
    return str(result).lower() if isinstance(result, bool) else result
