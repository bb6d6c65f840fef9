"""Rules for stepping down after losing a quorum, and for leadership transfer (dissertation 6.2, 3.10)."""

from typing import Final, NamedTuple

from raft_core.explain import Clause, Judgement
from raft_core.ids import NOBODY, SERVER_NAMES, ServerId
from raft_core.messages import TimeoutNow
from raft_core.node import Node
from raft_core.quorum import Tally
from raft_core.role import Leader
from raft_core.rules import markings
from raft_core.units import told_duration


class Waiting(NamedTuple):
    """The elapsed time of a leadership transfer, and its timeout."""

    since_us: int
    timeout_us: int

    @property
    def since(self) -> str:
        """The elapsed time as a phrase."""
        return told_duration(self.since_us)

    @property
    def timeout(self) -> str:
        """The timeout as a phrase."""
        return told_duration(self.timeout_us)


class Target(NamedTuple):
    """The target of a leadership transfer."""

    server: ServerId

    @property
    def name(self) -> str:
        """The server's name."""
        return SERVER_NAMES[self.server]


STAYS_IN_OFFICE: Final = Judgement[Node, Tally](
    "stays_in_office",
    "Does {node.name} remain leader?",
    "dissertation 6.2",
    ("node", "tally"),
    (
        Clause(
            "hears_quorum",
            "diss. 6.2",
            "Did enough voters answer within a minimum election timeout?",
            lambda node, tally: tally.is_reached,
            "{tally.words} answered in that time: {tally.who}",
            "{tally.words} answered in that time: {tally.who}; others may have elected a leader, and clients "
            "shouldn't keep waiting on this server",
            marks=markings.replies,
        ),
    ),
)

MAY_TRANSFER: Final = Judgement[Node, Target](
    "may_transfer",
    "May {node.name} hand over to {target.name}?",
    "dissertation 3.10",
    ("node", "target"),
    (
        Clause(
            "leads",
            "diss. 3.10",
            "Is it the leader?",
            lambda node, target: isinstance(node.role, Leader),
            "{node.name} leads term {node.current_term}",
            "{node.name} is {node.role_words}; only a leader hands over",
        ),
        Clause(
            "another",
            "diss. 3.10",
            "Is it another server?",
            lambda node, target: target.server != node.id,
            "{target.name} is another server",
            "{target.name} is already the leader",
        ),
        Clause(
            "voter",
            "diss. 3.10",
            "Can the target be elected?",
            lambda node, target: target.server in node.configuration.voters,
            "{target.name} is a voter",
            "{target.name} isn't a voter in {node.configuration.words}",
        ),
        Clause(
            "none_pending",
            "diss. 3.10",
            "Is this the only transfer?",
            lambda node, target: not isinstance(node.role, Leader) or node.role.transfer_to == NOBODY,
            "no other transfer is in progress",
            "{node.name} is already handing over",
        ),
    ),
)

GIVES_TRANSFER_UP: Final = Judgement[Node, Waiting](
    "gives_transfer_up",
    "Does {node.name} abort the transfer?",
    "dissertation 3.10",
    ("node", "waiting"),
    (
        Clause(
            "waited_long",
            "diss. 3.10",
            "Has it waited for an election timeout?",
            lambda node, waiting: waiting.since_us >= waiting.timeout_us,
            "it has waited {waiting.since} (limit {waiting.timeout}), and clients can't be blocked any longer",
            "it has waited {waiting.since} (limit {waiting.timeout})",
        ),
    ),
)

OBEYS_TIMEOUT_NOW: Final = Judgement[Node, TimeoutNow](
    "obeys_timeout_now",
    "Does {node.name} start an election immediately?",
    "dissertation 3.10",
    ("node", "request"),
    (
        Clause(
            "same_term",
            "5.1",
            "Is the TimeoutNow from the current term?",
            lambda node, request: request.term == node.current_term,
            "{request.term} = {node.current_term}",
            "{request.term} ≠ {node.current_term}",
        ),
        Clause(
            "follows",
            "diss. 3.10",
            "Is another server the leader?",
            lambda node, request: not isinstance(node.role, Leader),
            "{node.name} is {node.role_words}",
            "{node.name} is the leader",
        ),
    ),
)
