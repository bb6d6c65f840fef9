"""Writes that were lost after they were confirmed, that ran twice, or that took effect although they were refused."""

from collections.abc import Collection, Sequence

from raft_core.analysis.facts.losses import LossJudge, find_effect, find_index, list_unfit_leaders
from raft_core.analysis.facts.reach import leaders_of
from raft_core.analysis.status.model import WrongAnswer, names_of
from raft_core.check import Checks, Finding
from raft_core.ids import ServerId
from raft_core.phrase import Phrase
from raft_core.sim.client import Operation
from raft_core.sim.world import World


class WriteJudge:
    """The judge of the writes in one world.

    `findings` are the violations of safety. `unknown_logs` are the servers whose logs an imported run does not show.
    """

    def __init__(
        self, world: World, checks: Checks, findings: Sequence[Finding], unknown_logs: Collection[ServerId]
    ) -> None:
        self.world, self.checks, self.findings = world, checks, findings
        self._losses = LossJudge(world, is_broken=bool(findings), unknown_logs=unknown_logs)
        self._unfit_leaders = list_unfit_leaders(world, checks)

    def judge(self, write: Operation, before: WrongAnswer | None) -> WrongAnswer | None:
        """Return what is wrong with a write, or None. `before` is the verdict at the previous position."""
        command = write.command
        if twice := self._find_second_run(write):
            return twice
        if write.outcome == "refused" and self.checks.linearizable == "no":
            index = find_index(self.checks.committed_log, command)
            return WrongAnswer(command.client_id, command.serial_number, "denied", [index]) if index else None
        if write.outcome != "ok" or write.result is False:
            return None
        index = find_effect(self.checks.committed_log, write)
        loss = self._losses.find_loss(command, index, before.holders if before else None) if index else None
        if loss is None:
            return None
        return WrongAnswer(
            command.client_id,
            command.serial_number,
            "disputed" if loss.is_disputed else "gone",
            [index],
            servers=names_of({*loss.replaced, *loss.passed}),
            holders=names_of(loss.holders),
            replaced_on=names_of(loss.replaced),
            will_stay=any(each.id in loss.holders for each in leaders_of(self.world)[:1]),
        )

    def find_doom(self, write: Operation) -> WrongAnswer | None:
        """Report an acknowledged write that the latest leader lacks, if it should never have been elected."""
        if write.outcome != "ok" or write.result is False:
            return None
        incomplete = {each.servers[0] for each in self.findings if each.property == "leader_completeness"}
        leader = next((each for each in self._unfit_leaders if each.id in incomplete), None)
        if leader is None or not (index := find_effect(self.checks.committed_log, write)):
            return None
        command, term = write.command, max(self.checks.leaders)
        holders = [each.node for each in self.world.members() if self._losses.has(each.node, command, index)]
        if leader in holders or not any(node.log.term_at(index) < term for node in holders):
            return None
        names, replaced_on = [node.name for node in holders], [leader.name] if index <= leader.log.last_index else []
        return WrongAnswer(command.client_id, command.serial_number, "gone", [index], [leader.name], names, replaced_on)

    def _find_second_run(self, write: Operation) -> WrongAnswer | None:
        command = write.command
        request = command.client_id, command.serial_number
        for finding in self.findings:
            if finding.property == "exactly_once" and isinstance(finding.says, Phrase):
                values = finding.says.values
                if (values["client"], values["serial"]) == request:
                    indices = [int(values["earlier"]), int(values["index"])]
                    return WrongAnswer(*request, "twice", indices, names_of(finding.servers))
        if command.op != "append" or not command.value or all(each.property != "snapshot" for each in self.findings):
            return None
        # A faulty snapshot can contain a command that the log then repeats. Only the values show that.
        held = {server.node: server.node.machine.values.get(command.key, "") for server in self.world.members()}
        repeaters = {
            node.id
            for node, value in held.items()
            for other, right in held.items()
            if other.last_applied >= node.last_applied
            and right.endswith(command.value)
            and value == right + command.value
        }
        return WrongAnswer(*request, "twice", [write.index], names_of(repeaters)) if repeaters else None
