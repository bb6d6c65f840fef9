"""Durability (Figure 2): persistent state is "updated on stable storage before responding to RPCs"."""

from collections.abc import Mapping

from raft_core.check.checker import Checker, Watch, node_of
from raft_core.check.finding import Findings, is_known
from raft_core.check.shared_history import SharedHistory, log_reaching
from raft_core.check.texts import Found
from raft_core.event import EntriesTruncated, VoteCounted
from raft_core.ids import SERVER_NAMES
from raft_core.messages import AppendEntriesReply, InstallSnapshotReply, RequestVoteReply
from raft_core.sim.world import World


class Durability(Checker):
    """Checker for `durability`: state is on disk before a reply confirms it or a candidate counts its own vote."""

    __slots__ = ()

    def copy(self, shared_history: SharedHistory, findings: Findings) -> "Durability":
        return Durability(shared_history, findings)

    def watches(self) -> Mapping[type, Watch]:
        return {
            RequestVoteReply: self._on_vote_sent,
            AppendEntriesReply: self._on_acknowledgement_sent,
            InstallSnapshotReply: self._on_installation_sent,
            VoteCounted: self._on_vote_counted,
        }

    def _on_vote_sent(self, world: World, message: RequestVoteReply) -> None:
        disk = node_of(world, message.source).disk
        if disk.current_term > message.term or (
            disk.current_term == message.term
            and (disk.voted_for == message.target or not message.vote_granted or not is_known(world, "vote"))
        ):
            return
        name, candidate = SERVER_NAMES[message.source], SERVER_NAMES[message.target]
        if message.vote_granted:
            says = Found.vote_not_on_disk(server=name, candidate=candidate, term=message.term)
        else:
            says = Found.term_not_on_disk(server=name, other=candidate, term=message.term)
        self.findings.report(world, "durability", (message.source,), says)

    def _on_vote_counted(self, world: World, event: VoteCounted) -> None:
        if event.voter != event.server:
            return
        disk = node_of(world, event.server).disk
        if disk.current_term < event.term or (disk.current_term == event.term and disk.voted_for != event.server):
            name = SERVER_NAMES[event.server]
            says = Found.own_vote_not_on_disk(server=name, term=event.term)
            self.findings.report(world, "durability", (event.server,), says)

    def _on_installation_sent(self, world: World, message: InstallSnapshotReply) -> None:
        disk, index = node_of(world, message.source).disk, message.last_included_index
        if message.installed and max(disk.snapshot.index, disk.log.last_index) < index and is_known(world, "log"):
            name, target = SERVER_NAMES[message.source], SERVER_NAMES[message.target]
            says = Found.snapshot_not_on_disk(server=name, target=target, index=index)
            self.findings.report(world, "durability", (message.source,), says)

    def _on_acknowledgement_sent(self, world: World, message: AppendEntriesReply) -> None:
        node, index = node_of(world, message.source), message.match_index
        disk, log, memory = node.disk, node.disk.log, node.log
        if disk.current_term >= message.term:
            if index <= disk.snapshot.index or not is_known(world, "log"):
                return
            if log.last_index == memory.last_index and log.last_term == memory.last_term:
                return
            log, memory = log_reaching(log, index), log_reaching(memory, index)
            # Nothing is truncated within a term, so the in-memory log shows what was acknowledged. In a later term,
            # only the length can be compared.
            if node.current_term != message.term:
                if index <= log.last_index:
                    return
            elif index > memory.last_index or log.term_at(index) == memory.term_at(index):
                return
            elif index <= memory.base_index and index <= log.last_index:
                # A snapshot arrived while the reply was waiting, so the acknowledged entries are no longer in memory.
                return
        if any(isinstance(event, EntriesTruncated) and event.server == message.source for event in world.events):
            # Several messages arrived in this step, and a later one truncated entries that were acknowledged before.
            return
        name, target = SERVER_NAMES[message.source], SERVER_NAMES[message.target]
        if disk.current_term < message.term:
            says = Found.term_not_on_disk(server=name, other=target, term=message.term)
        else:
            says = Found.entry_not_on_disk(server=name, index=index, target=target)
        self.findings.report(world, "durability", (message.source,), says)
