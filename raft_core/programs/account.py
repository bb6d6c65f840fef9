"""The details of one program answer: the input, the output, and a comparison with Figure 2."""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from typing import Any

from raft_core.analysis.decisions.find import MarkedDecision, find_reference_decision
from raft_core.event import MessageDelivered
from raft_core.explain import Verdict
from raft_core.ids import ServerId
from raft_core.messages import AppendEntries, AppendEntriesReply, RequestVote, RequestVoteReply
from raft_core.programs.comparison import Comparison, compare
from raft_core.programs.moment import ProgramState
from raft_core.programs.player import Player
from raft_core.sim.step import Step
from raft_core.sim.world import World


@dataclass(slots=True, frozen=True)
class ComparedAnswer:
    """A program's answer and its comparison. `waits` is true if it takes effect only after a pending write."""

    moment: ProgramState
    comparison: Comparison | None = None
    waits: bool = False

    def find_decision(self, world: World) -> MarkedDecision | None:
        """Return what Raft's rule compares for the same input, if it compares anything that the program reveals."""
        comparison = self.comparison
        if comparison is None or comparison.exchange is None or not comparison.knows_log:
            return None
        cause = comparison.exchange.cause
        message = (
            cause if isinstance(cause, RequestVote | RequestVoteReply | AppendEntries | AppendEntriesReply) else None
        )
        return find_reference_decision(world, comparison.exchange.before, message, comparison.verdicts)

    @property
    def document(self) -> dict[str, Any]:
        """The account as the `note` of a log line (docs/reference/log-formats.md)."""
        comparison = self.comparison
        return {
            "told": self.moment.line.decode().strip(),
            "said": self.moment.text.decode().strip(),
            "stderr": self.moment.remarks.strip(),
            "waits": self.waits,
            "compared": [
                {"what": row.what, "yours": row.yours, "reference": row.reference + row.remark}
                for row in (comparison.rows if comparison is not None else ())
            ],
            "verdicts": [_verdict(verdict) for verdict in (comparison.verdicts if comparison is not None else ())],
        }


def account_of(before: World, world: World, server: ServerId, steps: Iterable[Step]) -> ComparedAnswer | None:
    """Describe a program's answer in the step between two worlds, or return None if it was not involved.

    `steps` are the earlier steps, from which a leader's matchIndex values are reconstructed.
    """
    machine, earlier = world.server(server), before.servers[server]
    player = machine.external
    if not isinstance(player, Player):
        return None
    if player.took_effect_at == world.position and player.latest is not None and earlier is not None:
        moment, cause = player.latest
        # Reading the earlier steps is slow, and only a reply or a commit at a timer is compared with them.
        has_committed = cause is None and machine.node.commit_index > earlier.node.commit_index
        is_counted = has_committed or isinstance(cause, AppendEntriesReply)
        match = _match(steps, server, earlier.node.current_term, cause) if is_counted else {}
        return ComparedAnswer(moment, compare(world, earlier.node.copy(), machine.node, moment, cause, match))
    was_at = earlier.external.at if earlier is not None and isinstance(earlier.external, Player) else None
    if player.at is None or player.at is was_at:
        return None
    return ComparedAnswer(player.at, waits=bool(player.held))


def _match(steps: Iterable[Step], leader: ServerId, term: int, cause: object) -> Mapping[ServerId, int]:
    """Reconstruct a leader's matchIndex values in `term`, as they were before it handled `cause`."""
    match: dict[ServerId, int] = {}
    for step in steps:
        for event in step.events:
            message = event.message if isinstance(event, MessageDelivered) else None
            if message is not None and message is cause:
                return match
            if not isinstance(message, AppendEntriesReply) or not message.success:
                continue
            if (message.target, message.term) == (leader, term):
                match[message.source] = max(match.get(message.source, 0), message.match_index)
    return match


def _verdict(verdict: Verdict) -> dict[str, Any]:
    return {
        "rule": verdict.rule,
        "title": verdict.title,
        "holds": verdict.holds,
        "value": verdict.value or None,
        "clauses": [
            {
                "id": clause.name,
                "question": clause.question,
                "says": clause.says,
                "holds": clause.holds,
                "section": clause.citation,
                "left_out": clause.left_out,
                "operands": dict(clause.says.values),
            }
            for clause in verdict.clauses
        ],
    }
