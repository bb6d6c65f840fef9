"""Figure 2, Rules for leaders."""

from typing import Final, NamedTuple

from raft_core.explain import Choice, Clause, Judgement
from raft_core.ids import NOBODY, SERVER_NAMES, ServerId
from raft_core.machine import Command
from raft_core.marks import Marking
from raft_core.messages import AppendEntries, AppendEntriesReply
from raft_core.node import Node
from raft_core.phrase import Phrases
from raft_core.quorum import Tally
from raft_core.role import REPLICATE, SNAPSHOT, Leader, PeerProgress
from raft_core.rules import markings


class FollowerRefusal(NamedTuple):
    """A follower's refusal, with the leader's progress record for that follower."""

    reply: AppendEntriesReply
    progress: PeerProgress

    @property
    def follower(self) -> str:
        """The follower's name."""
        return SERVER_NAMES[self.reply.source]

    @property
    def is_contradicted(self) -> bool:
        """Whether the follower refuses an index that it has already acknowledged."""
        return self.reply.prev_log_index <= self.progress.match_index

    @property
    def is_news(self) -> bool:
        """Whether the refusal is current, and lets nextIndex decrease. In replicate mode, several can be current.

        A retry from the same index would be refused again, and each heartbeat would start another chain of retries.
        """
        is_current = self.progress.mode == REPLICATE or self.reply.prev_log_index == self.progress.next_index - 1
        return is_current and not self.is_contradicted


ACCEPTS_COMMAND: Final = Judgement[Node, Command](
    "accepts_command",
    "Does {node.name} accept the command?",
    "Rules for leaders, Figure 2",
    ("node", "command"),
    (
        Clause(
            "leads",
            "8",
            "Is it the leader?",
            lambda node, command: isinstance(node.role, Leader),
            "{node.name} leads term {node.current_term}",
            "{node.name} is {node.role_words}; only a leader accepts commands",
        ),
        Clause(
            "in_office",
            "diss. 3.10",
            "Is it staying on as leader?",
            lambda node, command: not isinstance(node.role, Leader) or node.role.transfer_to == NOBODY,
            "no leadership transfer is in progress",
            "{node.name} is transferring leadership; accepting a command now would delay the new leader",
        ),
    ),
)


def known_match(node: Node, peer: ServerId) -> int:
    """Return the leader's matchIndex for a peer, or 0 if the node is not a leader."""
    return node.role.progress[peer].match_index if isinstance(node.role, Leader) else 0


def known_next(node: Node, peer: ServerId) -> int:
    """Return the leader's nextIndex for a peer, or 1 if the node is not a leader."""
    return node.role.progress[peer].next_index if isinstance(node.role, Leader) else 1


def after_conflict(node: Node, reply: AppendEntriesReply) -> int:
    """Return the next index to try, skipping a whole conflicting term (fast backtracking, end of 5.3).

    If the leader has entries of that term, it continues after its last one. Otherwise it continues at the follower's
    first entry of that term, or at the end of the follower's log.
    """
    if reply.conflict_term:
        index = _skip_newer_terms(node, reply)
        if node.log.term_at(index) == reply.conflict_term:
            return index + 1
    return max(1, min(reply.conflict_index, reply.prev_log_index))


def _skip_newer_terms(node: Node, reply: AppendEntriesReply) -> int:
    """Search back from the refused index for an entry that is no newer than the follower's conflicting ones."""
    index = min(reply.prev_log_index, node.log.last_index)
    while index > reply.conflict_index and node.log.term_at(index) > reply.conflict_term:
        index -= 1
    return index


def _mark_conflict(node: Node, reply: AppendEntriesReply, _: int) -> Marking:
    """Mark what a refusal says about the follower's log, and the leader's entries that were compared with it."""
    follower, index, term, first = reply.source_name, reply.prev_log_index, reply.conflict_term, reply.conflict_index
    refused = markings.own("index", node, index)
    if not term:
        label = markings.Compares.log_ends(follower=follower, last=first - 1)
        return Marking(label, (refused, markings.sent("index", reply, first - 1)))
    label = markings.Compares.conflict_starts(follower=follower, term=term, first=first)
    theirs = markings.sent("term_at", reply, index, term), markings.sent("index", reply, first)
    searched = range(_skip_newer_terms(node, reply), min(index, node.log.last_index) + 1)
    return Marking(label, (refused, *theirs, *[markings.own_entry(node, each) for each in searched]))


def _is_from_stranger(node: Node, reply: AppendEntriesReply) -> bool:
    return isinstance(node.role, Leader) and reply.source not in node.role.progress


COUNTS_AS_MATCH: Final = Judgement[Node, AppendEntriesReply](
    "counts_as_match",
    "Does {node.name} count this reply toward matchIndex?",
    "Rules for leaders, Figure 2",
    ("node", "reply"),
    (
        Clause(
            "leads",
            "5.3",
            "Is it still the leader?",
            lambda node, reply: isinstance(node.role, Leader),
            "{node.name} leads term {node.current_term}",
            "{node.name} is {node.role_words}",
        ),
        Clause(
            "member",
            "6",
            "Is the follower still a member?",
            lambda node, reply: not _is_from_stranger(node, reply),
            "it is",
            "{node.name} no longer replicates to {reply.source_name}",
            asked=_is_from_stranger,
        ),
        Clause(
            "same_term",
            "5.1",
            "Is the reply from the current term?",
            lambda node, reply: reply.term == node.current_term,
            "{reply.term} = {node.current_term}",
            "{reply.term} ≠ {node.current_term}: it describes a log that may be gone",
        ),
        Clause(
            "success",
            "5.3",
            "Were the entries accepted?",
            lambda node, reply: reply.success,
            "accepted up to {reply.match_index}",
            "the follower didn't have the leader's entry at index {reply.prev_log_index}",
        ),
    ),
)


def told_to_client(outcome: str) -> str:
    """Describe the reply that a waiting client gets when its leader steps down."""
    return Phrases.outcome_unknown() if outcome == "lost" else Phrases.not_the_leader()


DISK_LOST: Final = (
    "{refused.follower} has acknowledged index {refused.progress.match_index}. Either this refusal is late, or "
    "{refused.follower} has lost its disk. In that case, remove {refused.follower} and add it again"
)
MATCH_DENIED: Final = (
    "right after matchIndex, because the follower has acknowledged everything up to that index. Either this refusal is "
    "late, or the follower has lost its disk. In that case, remove it and add it again"
)

HEEDS_REFUSAL: Final = Judgement[Node, FollowerRefusal](
    "heeds_refusal",
    "Does {node.name} lower nextIndex for {refused.follower}?",
    "Rules for leaders, Figure 2",
    ("node", "refused"),
    (
        Clause(
            "sends_entries",
            "7",
            "Is it sending entries?",
            lambda node, refused: refused.progress.mode != SNAPSHOT,
            "no snapshot is on its way to {refused.follower}",
            "a snapshot is on its way to {refused.follower}",
        ),
        Clause(
            "news",
            "Figure 2",
            "Does the refusal say anything new?",
            lambda node, refused: refused.is_news,
            "{refused.follower} doesn't have the leader's entry at index {refused.reply.prev_log_index}",
            "{node.name} has since asked {refused.follower} about another index and is waiting for that answer",
            instead=(
                (
                    lambda node, refused, news: not news and refused.reply.prev_log_index == 0,
                    "{refused.follower} refused the very first entries, and there is no earlier index to try",
                ),
                (
                    lambda node, refused, news: not news and refused.is_contradicted,
                    DISK_LOST,
                ),
            ),
        ),
    ),
)

MATCH_INDEX_IN_OFFICE: Final = Choice[Node, ServerId, int](
    "match_index_in_office",
    "What does {node.name} know about a follower's log when it becomes leader?",
    "State on leaders, Figure 2",
    ("node", "peer"),
    "5.3",
    lambda node, peer: 0,
    "nothing: matchIndex starts at {value}, reinitialized after each election",
)

HEARTBEAT_AFTER: Final = Choice[Node, ServerId, int](
    "heartbeat_after",
    "Which prevLogIndex does a heartbeat use while the window is full?",
    "Rules for leaders, Figure 2",
    ("node", "peer"),
    "5.3",
    lambda node, peer: known_next(node, peer) - 1,
    "{value}, the last entry sent: if something was lost, the follower will report it",
)

SENDS_HEARTBEAT_FIRST: Final = Judgement[Node, ServerId](
    "sends_heartbeat_first",
    "Does {node.name} send its heartbeat before all its disk writes finish?",
    "Rules for leaders, Figure 2",
    ("node", "peer"),
    (
        Clause(
            "term_written",
            "Figure 2",
            "Is its term on disk?",
            lambda node, peer: node.disk.current_term == node.current_term,
            "term {node.current_term} is on disk, and an empty heartbeat depends on nothing else; "
            "entries after index {node.durable_index} wait until they are written",
            "the disk still has term {node.disk.current_term}",
        ),
    ),
)

LOG_IN_OFFICE: Final = Choice[Node, None, int](
    "log_in_office",
    "How much of its log does {node.name} keep as leader?",
    "Rules for leaders, Figure 2",
    ("node", "_"),
    "5.3",
    lambda node, _: node.log.last_index,
    "all of it, up to {value}: a leader never removes entries, it only appends",
    instead=((lambda node, _, kept: kept == 0, "there is nothing in it yet"),),
)

OUTCOME_WITHOUT_OFFICE: Final = Choice[Node, Command, str](
    "outcome_without_office",
    "What does {node.name} tell a waiting client when it steps down?",
    "Client interaction",
    ("node", "command"),
    "8",
    lambda node, command: "lost",
    "{value}: the entry for {command.words} may still be committed by another leader",
    words=told_to_client,
)

MATCH_INDEX: Final = Choice[Node, AppendEntriesReply, int](
    "match_index",
    "How much of the follower's log matches?",
    "Rules for leaders, Figure 2",
    ("node", "reply"),
    "5.3",
    lambda node, reply: max(known_match(node, reply.source), reply.match_index),
    "{value}: the reply acknowledges index {reply.match_index}, and entries that matched before still match",
)

MATCH_INDEX_WHEN_SENT: Final = Choice[Node, AppendEntries, int](
    "match_index_when_sent",
    "Does sending prove anything?",
    "Rules for leaders, Figure 2",
    ("node", "request"),
    "5.3",
    lambda node, request: known_match(node, request.target),
    "no: matchIndex stays {value} until {request.target_name} answers",
)

OWN_MATCH_INDEX: Final = Choice[Node, None, int](
    "own_match_index",
    "How much of its own log does {node.name} count?",
    "dissertation 10.2.1",
    ("node", "_"),
    "diss. 10.2.1",
    lambda node, _: node.durable_index,
    "up to {value}, the part that's on disk; its log ends at {node.log.last_index}",
)

NEXT_INDEX_AFTER_SUCCESS: Final = Choice[Node, AppendEntriesReply, int](
    "next_index_after_success",
    "Which entry does {node.name} send next?",
    "Rules for leaders, Figure 2",
    ("node", "reply"),
    "5.3",
    lambda node, reply: max(known_next(node, reply.source), known_match(node, reply.source) + 1),
    "entry {value}: it follows the last entry sent, and is always above matchIndex",
)

NEXT_INDEX_AFTER_CONFLICT: Final = Choice[Node, AppendEntriesReply, int](
    "next_index_after_conflict",
    "Which index does {node.name} retry from?",
    "Rules for leaders, Figure 2",
    ("node", "reply"),
    "5.3",
    after_conflict,
    "from {value}: the follower's entry at {reply.prev_log_index} is from term {reply.conflict_term}, which starts at "
    "{reply.conflict_index} in its log",
    instead=(
        (
            lambda node, reply, value: value <= known_match(node, reply.source),
            MATCH_DENIED,
        ),
        (
            lambda node, reply, value: not reply.conflict_term,
            "from {value}: the follower's log ends before index {reply.prev_log_index}",
        ),
    ),
    marks=_mark_conflict,
)

MAY_COMMIT: Final = Judgement[Node, Tally](
    "may_commit",
    "May {node.name} commit index {tally.subject}?",
    "Rules for leaders, Figure 2",
    ("node", "tally"),
    (
        Clause(
            "majority",
            "5.3",
            "Do enough voters have it?",
            lambda node, tally: tally.is_reached,
            "index {tally.subject} is on {tally.words}: {tally.who}",
            "index {tally.subject} is on {tally.words}: {tally.who}",
            marks=markings.copies,
        ),
        Clause(
            "own_term",
            "5.4.2",
            "Is the entry from the leader's current term?",
            lambda node, tally: node.log.term_at(tally.subject) == node.current_term,
            "it's from term {node.current_term}",
            "it's from before term {node.current_term}, so it commits along with this term's first entry",
            marks=lambda node, tally: markings.entry_term(node, tally.subject),
        ),
    ),
)
