"""Figure 2, Rules for followers and candidates."""

from typing import Final

from raft_core.explain import Choice, Clause, Judgement
from raft_core.ids import ServerId, server_name
from raft_core.messages import RequestVoteReply
from raft_core.node import Node
from raft_core.quorum import Tally, majority
from raft_core.role import Candidate, Leader
from raft_core.rules.all_servers import VOTE_WAITS
from raft_core.rules.membership import may_stand

BY_TIMER: Final = "timer"
BY_HAND: Final = "hand"
BY_TRANSFER: Final = "transfer"


NO_VOTES: Final = "no vote was counted before"


MAY_CAMPAIGN: Final = Judgement[Node, str](
    "may_campaign",
    "May {node.name} start an election?",
    "Rules for followers, Figure 2",
    ("node", "trigger"),
    (
        Clause(
            "timer_ran_out",
            "5.2",
            "Is it time to start an election?",
            lambda node, trigger: not isinstance(node.role, Leader),
            "its election timer expired",
            "{node.name} is the leader of term {node.current_term}",
            instead=(
                (lambda node, trigger, due: due and trigger == BY_HAND, "somebody forced its election timer to expire"),
                (lambda node, trigger, due: due and trigger == BY_TRANSFER, "the leader is handing over to it"),
            ),
        ),
        Clause(
            "voter",
            "diss. 4.2.2",
            "Does its configuration let it be a candidate?",
            may_stand,
            "its configuration is {node.configuration.words}",
            "its configuration is {node.configuration.words}, and {node.name} doesn't vote in it",
            instead=(
                (
                    lambda node, trigger, stands: not node.configuration.members,
                    "it doesn't know who the members are yet",
                ),
                (
                    lambda node, trigger, stands: stands and not node.configuration.is_voter(node.id),
                    "its latest configuration, {node.configuration.words}, excludes it but may not be committed yet",
                ),
            ),
        ),
    ),
)

CANDIDATE_VOTE: Final = Choice[Node, None, ServerId](
    "candidate_vote",
    "Who does {node.name} vote for in its own election?",
    "Rules for candidates, Figure 2",
    ("node", "_"),
    "5.2",
    lambda node, _: node.id,
    "for itself: that is its one vote in term {node.current_term}",
    words=server_name,
)

COUNTS_OWN_VOTE: Final = Judgement[Node, Candidate](
    "counts_own_vote",
    "Does {node.name} count its own vote?",
    "Rules for candidates, Figure 2",
    ("node", "candidate"),
    (
        Clause(
            "once",
            "5.2",
            "Is this the first time it's been counted?",
            lambda node, candidate: node.id not in candidate.votes,
            "votes so far: {node.voters_so_far}",
            "votes so far: {node.voters_so_far}",
            instead=((lambda node, candidate, new: not candidate.votes, NO_VOTES),),
        ),
        Clause(
            "durable",
            "Figure 2",
            "Are all its decisions saved on disk?",
            lambda node, candidate: node.is_durable,
            "term {node.disk.current_term} and the vote are on disk",
            "its latest write isn't on disk yet, and its own vote waits for it",
            instead=VOTE_WAITS,
        ),
    ),
)

COUNTS_VOTE: Final = Judgement[Node, RequestVoteReply](
    "counts_vote",
    "Does {node.name} count the vote?",
    "Rules for candidates, Figure 2",
    ("node", "reply"),
    (
        Clause(
            "candidate",
            "5.2",
            "Is it still a candidate?",
            lambda node, reply: isinstance(node.role, Candidate),
            "{node.name} is a candidate in term {node.current_term}",
            "{node.name} is {node.role_words} in term {node.current_term}",
        ),
        Clause(
            "same_term",
            "5.1",
            "Was the vote given in this term?",
            lambda node, reply: reply.term == node.current_term,
            "{reply.term} = {node.current_term}",
            "{reply.term} ≠ {node.current_term}: a vote is valid for only one term",
        ),
        Clause(
            "granted",
            "5.2",
            "Was it granted?",
            lambda node, reply: reply.vote_granted,
            "it was",
            "it was refused",
        ),
        Clause(
            "once",
            "5.2",
            "Is this the first time it's been counted?",
            lambda node, reply: isinstance(node.role, Candidate) and reply.source not in node.role.votes,
            "votes so far: {node.voters_so_far}",
            "votes so far: {node.voters_so_far}; a voter isn't counted twice",
            instead=((lambda node, reply, new: not node.votes, NO_VOTES),),
        ),
    ),
)

QUORUM: Final = Choice[Node, "tuple[int, ...]", int](
    "quorum",
    "How many voters are enough?",
    "Rules for candidates, Figure 2",
    ("node", "voters"),
    "5.2",
    lambda node, voters: majority(len(voters)),
    "{value}, so that any two such groups share a server",
)

WINS_ELECTION: Final = Judgement[Node, Tally](
    "wins_election",
    "Does {node.name} win term {tally.subject}?",
    "Rules for candidates, Figure 2",
    ("node", "tally"),
    (
        Clause(
            "majority",
            "5.2",
            "Did enough voters say yes?",
            lambda node, tally: tally.is_reached,
            "{tally.words}: {tally.who}",
            "{tally.words}: {tally.who}",
        ),
    ),
)
