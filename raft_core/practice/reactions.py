"""The reaction of a single server to one input, reduced to what Figure 2 specifies."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from enum import Enum
from functools import cache
from typing import Final, TypeAlias

from raft_core.ids import NOBODY, server_name
from raft_core.listener import Listener
from raft_core.messages import AppendEntries, AppendEntriesReply, Message, RequestVote, RequestVoteReply
from raft_core.node import Node
from raft_core.protocol.dispatch import receive
from raft_core.protocol.durability import restarted
from raft_core.protocol.pre_votes import on_election_timer
from raft_core.reaction import Reaction
from raft_core.role import Leader
from raft_core.rules import RAFT, Rules
from raft_core.settings import Settings
from raft_core.variant import rules_for


class LocalEvent(Enum):
    """An input that is not a message."""

    TIMEOUT = "timeout"
    RESTART = "restart"


Input: TypeAlias = "RequestVote | RequestVoteReply | AppendEntries | AppendEntriesReply | LocalEvent"

PERSISTENT: Final = ("current_term", "voted_for", "log")
"""The attributes of `CardState` that survive a restart."""
NO_MESSAGE: Final = "none"
_FIGURE_2: Final = Settings(noop=False)


@dataclass(frozen=True)
class CardState:
    """The state of one server. `log` has the terms of the entries.

    `votes` lists the other servers whose votes a candidate has counted, and `match_index` is a leader's. Both are empty
    in the other roles.
    """

    role: str
    current_term: int
    voted_for: str | None
    log: tuple[int, ...]
    commit_index: int
    votes: tuple[str, ...] = ()
    match_index: Mapping[str, int] = field(default_factory=dict)

    @classmethod
    def from_node(cls, node: Node) -> "CardState":
        """Read the state of a node."""
        progress = node.role.progress if isinstance(node.role, Leader) else {}
        return cls(
            node.role_name,
            node.current_term,
            None if node.voted_for == NOBODY else node.voted_for_name,
            tuple(entry.term for entry in node.log.entries(1, node.log.last_index)),
            node.commit_index,
            tuple(server_name(voter) for voter in sorted(node.votes) if voter != node.id),
            {server_name(peer): progress[peer].match_index for peer in sorted(progress)},
        )

    def changes_since(self, before: "CardState") -> tuple[str, ...]:
        """Return the names of the persistent attributes that differ."""
        return tuple(name for name in PERSISTENT if getattr(self, name) != getattr(before, name))


@dataclass(frozen=True)
class SentMessage:
    """The message that a server sends, with its fields named as in Figure 2.

    AppendEntries has no fields here, because they differ for each follower.
    """

    type: str = NO_MESSAGE
    fields: Mapping[str, int | bool] = field(default_factory=dict)

    @classmethod
    def from_message(cls, message: Message) -> "SentMessage":
        """Read a message of the simulator."""
        fields: dict[str, int | bool] = {}
        if isinstance(message, RequestVote):
            fields = {"lastLogIndex": message.last_log_index, "lastLogTerm": message.last_log_term}
        elif isinstance(message, RequestVoteReply):
            fields = {"voteGranted": message.vote_granted}
        elif isinstance(message, AppendEntriesReply):
            fields = {"success": message.success}
        return cls(message.type_name, {"term": message.term, **fields} if fields else {})


@dataclass(frozen=True)
class ExpectedReaction:
    """The new state, the attributes that are written to disk before anything is sent, and the message."""

    state: CardState
    saved: tuple[str, ...] = ()
    message: SentMessage = field(default_factory=SentMessage)


@cache
def rules_of(variant: str) -> Rules:
    """Return the rules of a variant, or Raft's for the empty name."""
    return rules_for((variant,)) if variant else RAFT


def react(before: Node, cause: Input, rules: Rules = RAFT, listener: Listener | None = None) -> ExpectedReaction:
    """Run the protocol on a copy of a node whose disk is up to date."""
    if cause is LocalEvent.RESTART:
        return ExpectedReaction(CardState.from_node(restarted(before, rules, listener)))
    node = before.copy()
    reaction = Reaction(node, rules, _FIGURE_2, 0, 0, [], [], listener)
    if isinstance(cause, LocalEvent):
        on_election_timer(reaction, None)
    else:
        receive(reaction, cause)
    reaction.release()
    state = CardState.from_node(node)
    sent = [*reaction.sends, *(message for _, message in node.waiting)]
    saved = state.changes_since(CardState.from_node(before)) if node.waiting else ()
    return ExpectedReaction(state, saved, SentMessage.from_message(sent[0]) if sent else SentMessage())
