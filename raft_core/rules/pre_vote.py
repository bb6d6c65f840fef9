"""Rules for pre-votes and leader stickiness (dissertation 9.6, 4.2.3)."""

from typing import Final, NamedTuple

from raft_core.explain import Choice, Clause, Judgement
from raft_core.ids import NOBODY
from raft_core.messages import PreVote, PreVoteReply, RequestVote
from raft_core.node import Node
from raft_core.role import NEVER, Leader, PreCandidate
from raft_core.rules import markings
from raft_core.rules.objections import Objections, because
from raft_core.rules.request_vote import is_up_to_date, log_behind, old_term
from raft_core.units import told_duration


class Approach(NamedTuple):
    """A vote request, with the receiver's timing on its local clock.

    `silence_us` is the time since it last heard from a leader: NEVER if it never did, and 0 if it is the leader.
    """

    request: "RequestVote | PreVote"
    silence_us: int
    timeout_us: int

    @property
    def is_leader_gone(self) -> bool:
        """Whether no leader was heard for the minimum election timeout."""
        return self.silence_us == NEVER or self.silence_us >= self.timeout_us

    @property
    def is_disruption_wanted(self) -> bool:
        """Whether the leader requested this election."""
        return isinstance(self.request, RequestVote) and self.request.disrupts

    @property
    def silence(self) -> str:
        """The time since a leader was last heard, as a phrase."""
        return told_duration(self.silence_us)

    @property
    def timeout(self) -> str:
        """The minimum election timeout, as a phrase."""
        return told_duration(self.timeout_us)


def _never_heard(node: Node, approach: Approach, _: bool) -> bool:
    return approach.silence_us == NEVER


def _leads(node: Node, approach: Approach, _: bool) -> bool:
    return isinstance(node.role, Leader)


HEARS_CANDIDATE: Final = Judgement[Node, Approach](
    "hears_candidate",
    "Does {node.name} consider the vote request?",
    "dissertation 4.2.3",
    ("node", "approach"),
    (
        Clause(
            "leader_gone",
            "diss. 4.2.3",
            "Is its leader gone, or did the leader itself request the election?",
            lambda node, approach: approach.is_leader_gone or approach.is_disruption_wanted,
            "no leader contact for {approach.silence}, and the minimum election timeout is {approach.timeout}",
            "it heard from its leader {approach.silence} ago, and the minimum election timeout is {approach.timeout}",
            instead=(
                (lambda node, approach, heard: approach.is_disruption_wanted, "the leader asked for the election"),
                (_never_heard, "it hasn't heard from a leader yet"),
                (_leads, "{node.name} is the leader"),
            ),
            marks=lambda node, approach: markings.silence(node, approach.silence_us),
        ),
    ),
)

ANSWERS_PRE_VOTE: Final = Judgement[Node, PreVote](
    "answers_pre_vote",
    "Does {node.name} answer?",
    "dissertation 9.6",
    ("node", "request"),
    (
        Clause(
            "always",
            "5.1",
            "Must the sender learn about a newer term, if there is one?",
            lambda node, request: True,
            "{node.name} is in term {node.current_term} and replies with that term",
            "{node.name} stays silent",
        ),
    ),
)

MAY_GRANT_PRE_VOTE: Final = Judgement[Node, Approach](
    "may_grant_pre_vote",
    "Would {node.name} vote for it?",
    "dissertation 9.6",
    ("node", "approach"),
    (
        Clause(
            "newer_term",
            "5.1",
            "Would its election be in a newer term?",
            lambda node, approach: approach.request.term > node.current_term,
            "{approach.request.term} > {node.current_term}",
            "{approach.request.term} ≤ {node.current_term}",
            objection=old_term,
            marks=lambda node, approach: markings.proposed_term(node, approach.request),
        ),
        Clause(
            "leader_gone",
            "diss. 9.6",
            "Has it lost its leader as well?",
            lambda node, approach: approach.is_leader_gone,
            "no leader contact for {approach.silence}, and the minimum election timeout is {approach.timeout}",
            "it heard from its leader {approach.silence} ago, and the minimum election timeout is {approach.timeout}",
            instead=((_never_heard, "it hasn't heard from a leader yet"), (_leads, "{node.name} is the leader")),
            objection=lambda node, approach: because(
                Objections.leads if isinstance(node.role, Leader) else Objections.has_leader, server=node.name
            ),
            marks=lambda node, approach: markings.silence(node, approach.silence_us),
        ),
        Clause(
            "up_to_date",
            "5.4.1",
            "Is the candidate's log at least as up to date?",
            lambda node, approach: is_up_to_date(node, approach.request),
            "its last entry is (term {approach.request.last_log_term}, index {approach.request.last_log_index}), "
            "{node.name}'s is (term {node.log.last_term}, index {node.log.last_index})",
            "its last entry is (term {approach.request.last_log_term}, index {approach.request.last_log_index}), older "
            "than {node.name}'s (term {node.log.last_term}, index {node.log.last_index})",
            objection=lambda node, approach: log_behind(node, approach.request),
            marks=lambda node, approach: markings.last_entries(node, approach.request),
        ),
    ),
)

COUNTS_PRE_VOTE: Final = Judgement[Node, PreVoteReply](
    "counts_pre_vote",
    "Does {node.name} count the answer?",
    "dissertation 9.6",
    ("node", "reply"),
    (
        Clause(
            "pre_candidate",
            "diss. 9.6",
            "Is it still a pre-candidate?",
            lambda node, reply: isinstance(node.role, PreCandidate),
            "{node.name} is a pre-candidate",
            "{node.name} is {node.role_words}: a promise to vote isn't a vote",
        ),
        Clause(
            "same_term",
            "5.1",
            "Is it for the term of this server's next election?",
            lambda node, reply: reply.term == node.current_term + 1,
            "it's for term {reply.term}, the next one",
            "it's for term {reply.term}; {node.name} is in {node.current_term}",
            instead=(
                (
                    lambda node, reply, same: not same and not reply.vote_granted,
                    "it's a refusal from a server in term {reply.term}",
                ),
            ),
        ),
        Clause(
            "granted",
            "diss. 9.6",
            "Would the other server vote for it?",
            lambda node, reply: reply.vote_granted,
            "it would",
            "it wouldn't",
        ),
        Clause(
            "once",
            "5.2",
            "Is this the first time it's been counted?",
            lambda node, reply: reply.source not in node.votes,
            "counted so far: {node.voters_so_far}",
            "counted so far: {node.voters_so_far}; the same server doesn't count twice",
            instead=((lambda node, reply, new: not node.votes, "nobody was counted before"),),
        ),
    ),
)

RESTARTS_TIMER: Final = Judgement[Node, RequestVote](
    "restarts_timer",
    "Does {node.name} restart its election timer?",
    "Rules for followers, Figure 2",
    ("node", "request"),
    (
        Clause(
            "granted",
            "5.2",
            "Did it grant its vote?",
            lambda node, request: node.voted_for == request.source and node.current_term == request.term,
            "its vote in term {node.current_term} is for this candidate",
            "its vote in term {node.current_term} is for {node.voted_for_name}, so its election timer keeps running",
            instead=(
                (lambda node, request, voted: not voted and isinstance(node.role, Leader), "{node.name} is the leader"),
                (
                    lambda node, request, voted: not voted and node.voted_for in (NOBODY, request.source),
                    "it refused, so its election timer keeps running",
                ),
            ),
        ),
    ),
)

ELECTION_TIMEOUT: Final = Choice[Node, "tuple[int, int]", "tuple[int, int]"](
    "election_timeout",
    "How long does {node.name} wait for a leader?",
    "Rules for followers, Figure 2",
    ("node", "limits"),
    "5.2",
    lambda node, limits: limits,
    "a new random time in {value} µs, so that servers rarely time out together",
    instead=(
        (
            lambda node, limits, value: value[0] == value[1],
            "always the same time, because its election timeout is set to a single value",
        ),
    ),
)
