"""Reads that are linearizable without a log entry: read-index and leases (8, dissertation 6.4)."""

from typing import Final, NamedTuple

from raft_core.explain import Choice, Clause, Judgement
from raft_core.ids import SERVER_NAMES, ServerId
from raft_core.machine import Command
from raft_core.marks import Marking
from raft_core.node import FollowerRead, Node
from raft_core.phrase import Phrases
from raft_core.quorum import Tally
from raft_core.role import NEVER, Leader, Read
from raft_core.rules import markings
from raft_core.units import told_duration


class Acknowledgement(NamedTuple):
    """The latest heartbeat round that a peer answered, and the read that it may confirm."""

    read: Read
    peer: ServerId
    round: int

    @property
    def peer_name(self) -> str:
        """The peer's name."""
        return SERVER_NAMES[self.peer]


class LeaseTerms(NamedTuple):
    """The inputs of a lease: when the last confirmed round began and was answered, on the leader's clock."""

    started_us: int
    answered_us: int
    timeout_us: int
    drift_bound: int

    @property
    def timeout(self) -> str:
        """The minimum election timeout, as a phrase."""
        return told_duration(self.timeout_us)

    @property
    def bound(self) -> str:
        """The clock drift bound as a phrase."""
        return f"{self.drift_bound / 100:g}%"


class Lease(NamedTuple):
    """A lease at the time of a read. `until_us` is NEVER if no round was confirmed."""

    until_us: int
    now_us: int

    @property
    def left(self) -> str:
        """The time until or since expiry, as a phrase."""
        if self.until_us == NEVER:
            return Phrases.no_round_confirmed()
        left = self.until_us - self.now_us
        return Phrases.ends_in(told_duration(left)) if left > 0 else Phrases.ended_ago(told_duration(-left))


def _own_term_committed(node: Node, read: Read) -> bool:
    return node.log.term_at(node.commit_index) == node.current_term


def _mark_transfer(node: Node, _: Lease) -> Marking:
    is_void = isinstance(node.role, Leader) and node.role.leases_void
    return Marking(markings.Compares.transferred(node.name) if is_void else None, (markings.own("role", node),))


def _mark_lease(node: Node, lease: Lease) -> Marking:
    label = markings.Compares.lease(server=node.name, left=lease.left)
    return Marking(label, (markings.own("lease", node, value=lease.until_us - lease.now_us),))


KNOWS_COMMIT_INDEX: Final = Judgement[Node, Read](
    "knows_commit_index",
    "Does {node.name} know how much of the log is committed?",
    "dissertation 6.4",
    ("node", "read"),
    (
        Clause(
            "own_term_committed",
            "diss. 6.4",
            "Has it committed an entry from its own term?",
            _own_term_committed,
            "the entry at commitIndex {node.commit_index} is from term {node.current_term}",
            "the entry at commitIndex {node.commit_index} is from an earlier term; entries after it may be committed "
            "too",
            instead=(
                (
                    lambda node, read, known: not known and node.commit_index == 0,
                    "it doesn't know of any committed entry",
                ),
            ),
            marks=markings.committed_term,
        ),
    ),
)

READ_ROUND: Final = Choice[Node, None, int](
    "read_round",
    "Which heartbeat round confirms the read?",
    "dissertation 6.4",
    ("node", "_"),
    "diss. 6.4",
    lambda node, _: node.role.round + 1 if isinstance(node.role, Leader) else 0,
    "a new one, number {value}: a reply to an earlier round doesn't prove that it's still the leader",
)

COUNTS_FOR_READ: Final = Judgement[Node, Acknowledgement](
    "counts_for_read",
    "Does the reply from {acknowledgement.peer_name} confirm the read?",
    "dissertation 6.4",
    ("node", "acknowledgement"),
    (
        Clause(
            "after_read",
            "diss. 6.4",
            "Does it answer a heartbeat sent after the read arrived?",
            lambda node, acknowledgement: acknowledgement.round >= acknowledgement.read.round,
            "round {acknowledgement.round} ≥ {acknowledgement.read.round}",
            "round {acknowledgement.round} < {acknowledgement.read.round}: another leader may have been elected since",
        ),
    ),
)

CONFIRMS_READ: Final = Judgement[Node, Tally](
    "confirms_read",
    "Has {node.name} confirmed that it's still the leader?",
    "dissertation 6.4",
    ("node", "tally"),
    (
        Clause(
            "quorum",
            "diss. 6.4",
            "Did enough voters answer?",
            lambda node, tally: tally.is_reached,
            "{tally.words}: {tally.who}",
            "{tally.words}: {tally.who}",
            marks=markings.confirmations,
        ),
    ),
)

MAY_SERVE_READ: Final = Judgement[Node, FollowerRead](
    "may_serve_read",
    "May {node.name} answer the read?",
    "dissertation 6.4",
    ("node", "read"),
    (
        Clause(
            "applied",
            "diss. 6.4",
            "Has the state machine reached the read index?",
            lambda node, read: node.last_applied >= read.index,
            "lastApplied {node.last_applied} ≥ read index {read.index}",
            "lastApplied {node.last_applied} < read index {read.index}",
            marks=markings.applied,
        ),
    ),
)

FOLLOWER_READ_INDEX: Final = Choice[Node, Command, int](
    "follower_read_index",
    "Which index must {node.name} apply before it answers?",
    "dissertation 6.4",
    ("node", "command"),
    "diss. 6.4",
    lambda node, command: NEVER,
    "only the leader knows, so it asks the leader; its own commitIndex {node.commit_index} may be stale",
    words=lambda index: "unknown" if index == NEVER else str(index),
)

LEASE_START: Final = Choice[Node, LeaseTerms, int](
    "lease_start",
    "When does {node.name}'s lease start?",
    "dissertation 6.4.1",
    ("node", "terms"),
    "diss. 6.4.1",
    lambda node, terms: terms.started_us,
    "when the round was sent: no follower restarted its election timer before that",
)

LEASE_END: Final = Choice[Node, LeaseTerms, int](
    "lease_end",
    "How long does {node.name}'s lease last?",
    "dissertation 6.4.1",
    ("node", "terms"),
    "diss. 6.4.1",
    lambda node, terms: terms.timeout_us * 10_000 // (10_000 + terms.drift_bound),
    "{value}: the minimum election timeout {terms.timeout}, minus the maximum clock drift ({terms.bound})",
    words=told_duration,
)

HOLDS_LEASE: Final = Judgement[Node, Lease](
    "holds_lease",
    "Does {node.name} hold a lease?",
    "dissertation 6.4.1",
    ("node", "lease"),
    (
        Clause(
            "not_handed_over",
            "diss. 6.4.1",
            "Is this term free of leadership transfers?",
            lambda node, lease: not isinstance(node.role, Leader) or not node.role.leases_void,
            "no transfer was started in term {node.current_term}",
            "a transfer was started in term {node.current_term}: the target may be elected without waiting",
            marks=_mark_transfer,
        ),
        Clause(
            "unexpired",
            "diss. 6.4.1",
            "Is the lease still valid by its own clock?",
            lambda node, lease: lease.now_us < lease.until_us,
            "{lease.left}",
            "{lease.left}",
            marks=_mark_lease,
        ),
    ),
)
