"""The goals about clients' writes and reads."""

from raft_core import event as happened
from raft_core.analysis.facts.losses import find_index
from raft_core.analysis.goals.watch import GoalWatch, events_of
from raft_core.analysis.status.answers import KeyHistories
from raft_core.analysis.status.harms import KINDS
from raft_core.check import Checks
from raft_core.machine import Command
from raft_core.phrase import Text, Texts
from raft_core.sim.step import Step
from raft_core.sim.world import World


class ClientMisses(Texts):
    """The near misses of the goals about clients."""

    got_ok = Text("{client}'s write is committed, but {client} got its OK.")
    still_waiting = Text("{client}'s write is committed, but {client} is still waiting and may get its OK.")
    not_committed = Text("{client} got no OK, but its write isn't committed.")
    no_effect = Text("{client} got no OK, but its write changed nothing.")
    not_stale = Text("{client}'s read isn't stale. Its value must be replaced, with an OK, before the read begins.")
    no_value = Text("{client}'s read ended without a value.")


class WriteWithoutOk(GoalWatch):
    """The judge of `write_without_ok`."""

    def __init__(self) -> None:
        self._given_up: list[Command] = []
        self._committed = 0

    def is_reached(self, world: World, checks: Checks, step: Step | None) -> bool:
        has_news, self._committed = checks.committed_index != self._committed, checks.committed_index
        for client in world.clients.values() if has_news else ():
            waiting = client.pending.command if client.pending is not None else None
            if waiting is not None and waiting.op != "get" and find_index(checks.committed_log, waiting):
                self.missing = ClientMisses.still_waiting(client.name)
        for event in events_of(step, happened.ClientCompleted):
            command = world.clients[event.client].recent[0].command
            if command.op != "get":
                is_ok, has_news = event.outcome == "ok", True
                self._given_up += [] if is_ok else [command]
                self.missing = (ClientMisses.got_ok if is_ok else ClientMisses.not_committed)(event.client)
        return has_news and self._has_survivor(checks)

    def _has_survivor(self, checks: Checks) -> bool:
        found = [(each, find_index(checks.committed_log, each)) for each in self._given_up]
        self._given_up = [command for command, index in found if not index]
        for command, index in found:
            if index and index in checks.failed_compares:
                self.missing = ClientMisses.no_effect(command.client_id)
            elif index:
                return True
        return False


class StaleRead(GoalWatch):
    """The judge of `stale_read`, which asks the judge behind the lab's headline."""

    def __init__(self) -> None:
        self._answers = KeyHistories({})

    def is_reached(self, world: World, checks: Checks, step: Step | None) -> bool:
        if step is None:
            self._answers = KeyHistories(checks.committed_machine.values.copy())
        completed = list(events_of(step, happened.ClientCompleted))
        if not (completed or any(events_of(step, happened.ClientInvoked))):
            return False
        self._answers.add(
            {name: client.copy() for name, client in world.clients.items()},
            world.position,
            checks.committed_log,
            is_linearizable=not checks.findings,
        )
        wrong = {
            (each.client, each.serial) for each in self._answers.list_wrong_reads() if KINDS[each.kind] == "stale_read"
        }
        for event in completed:
            command = world.clients[event.client].recent[0].command
            if (command.client_id, command.serial_number) in wrong:
                return True
            if command.op == "get":
                self.missing = (ClientMisses.not_stale if event.outcome == "ok" else ClientMisses.no_value)(
                    event.client
                )
        return False
