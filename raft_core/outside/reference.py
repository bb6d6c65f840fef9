"""Comparison of a program's answers with the reference implementation, given the same state and input."""

import json
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Final

from raft_core.event import Event, MessageSent
from raft_core.explain import Verdict
from raft_core.ids import SERVER_NAMES, ServerId
from raft_core.listener import Listener
from raft_core.messages import AppendEntries, AppendEntriesReply, Carrier, Message, RequestVote, RequestVoteReply
from raft_core.node import Node
from raft_core.outside.moment import Moment
from raft_core.outside.player import Player
from raft_core.outside.program_messages import logged_message_of
from raft_core.protocol.dispatch import receive
from raft_core.protocol.pre_votes import on_election_by_hand
from raft_core.reaction import Reaction
from raft_core.role import LEADER, PRE_CANDIDATE, ROLE_NAMES, Leader, Progress
from raft_core.rules import RAFT
from raft_core.sim.server import Server
from raft_core.sim.world import World

State = dict[str, object]

DECIDES: Final[dict[str, tuple[str, ...]]] = {
    "vote granted": ("may_grant_vote",),
    "votedFor": ("may_grant_vote", "vote_in_new_term", "candidate_vote"),
    "success": ("accepts_entries",),
    "last entry": ("merged_log",),
    "commitIndex": ("may_commit", "follower_commit_index"),
    "currentTerm": ("observed_term", "may_campaign"),
    "role": ("wins_election", "counts_vote", "steps_down", "accepts_entries", "may_campaign"),
}
"""The rules that determine each compared value."""
_BY_LOG: Final = frozenset({"vote granted", "votedFor", "success", "last entry", "commitIndex"})
"""The compared values that depend on log contents."""


@dataclass(slots=True, frozen=True)
class Compared:
    """One value, as computed by the program and by the reference.

    `reference` is "" if the program reported too little for the reference to compute it.
    """

    what: str
    yours: str
    reference: str

    @property
    def differs(self) -> bool:
        """Whether the reference computed a different value."""
        return self.reference != "" and self.yours != self.reference


@dataclass(slots=True, frozen=True)
class Comparison:
    """The compared values for one input, and the verdicts of the rules that the reference applied."""

    about: str
    rows: Sequence[Compared]
    verdicts: Sequence[Verdict]

    @property
    def difference(self) -> Compared | None:
        """The first value that differs, if any."""
        return next((row for row in self.rows if row.differs), None)


@dataclass(slots=True, frozen=True)
class Deviation:
    """A point where a program deviates from Figure 2: the time, the input, the difference and the deciding clause."""

    time_us: int
    position: int
    server: ServerId
    about: str
    differs: str
    clause: str

    @property
    def says(self) -> str:
        """The deviation as text."""
        when = f"{self.time_us / 1_000_000:.3f} s"
        return f"{when}: {SERVER_NAMES[self.server]} {self.about}. {self.differs}. {self.clause}".rstrip()


class Reference:
    """An observer that compares a program's answers with Figure 2. `latest` is the most recent comparison."""

    def __init__(self) -> None:
        self.deviations: list[Deviation] = []
        self.latest: Comparison | None = None
        # The matchIndex of each follower, by leader and term.
        self._match: dict[tuple[ServerId, int], dict[ServerId, int]] = {}

    def saw(self, world: World, before: Node, machine: Server, moment: Moment, cause: object) -> None:
        """Compare an answer that has taken effect, and record any deviation."""
        match = self._match.setdefault((before.id, before.current_term), {})
        was_in, voted_for = before.current_term, before.voted_for
        self.latest = compare(world, before, machine.node, moment, cause, match)
        if isinstance(cause, AppendEntriesReply) and cause.success and cause.term == was_in:
            match[cause.source] = max(match.get(cause.source, 0), cause.match_index)
        row = self.latest.difference if self.latest is not None else None
        if self.latest is not None and row is not None:
            differs = f"{row.what}: your program {row.yours}, Figure 2 {row.reference}"
            clause = _clause(self.latest.verdicts, row.what)
            if row.what == "vote granted" and row.yours == "no" and voted_for and machine.node.current_term > was_in:
                name = SERVER_NAMES[voted_for]
                clause = f"A new term clears votedFor, which was {name} in term {was_in} (Figure 2, State). {clause}"
            about = self.latest.about
            self.deviations.append(Deviation(world.time_us, world.position, before.id, about, differs, clause))


def compare(
    world: World, before: Node, after: Node, moment: Moment, cause: object, match: Mapping[ServerId, int]
) -> Comparison | None:
    """Compare the program's and the reference's handling of one input. Return None if they are not comparable.

    `before` is the earlier node, and is modified. `match` has a leader's matchIndex values.
    """
    player = world.server(after.id).external
    if not isinstance(player, Player) or "term" not in player.tells:
        return None
    uncheckable = _uncomparable(player, before, cause)
    listener = Listener()
    reaction = Reaction(before, RAFT, world.options, world.time_us, world.position, [], [], listener)
    if isinstance(cause, RequestVote | RequestVoteReply | AppendEntries | AppendEntriesReply):
        if isinstance(cause, AppendEntriesReply):
            if not isinstance(before.role, Leader) or cause.term < before.current_term:
                return None
            before.role = _as_leader(before, match)
        about = f"received {cause.type_name} of term {cause.term} from {SERVER_NAMES[cause.source]}"
        receive(reaction, cause)
    elif _is_election_timeout(before, after, moment, cause):
        about = "had its election timer run out"
        on_election_by_hand(reaction, None)
    else:
        return None
    mine = _state(after, cause, _sent(world.events))
    theirs = _state(before, cause, [*reaction.sends, *reaction.durable_sends])
    rows = [
        Compared(name, _words(value), "" if name in uncheckable else _words(theirs[name]))
        for name, value in mine.items()
        if name in theirs
    ]
    return Comparison(about, rows, _once(listener.verdicts))


def _uncomparable(player: Player, node: Node, cause: object) -> set[str]:
    """Return the values that the reference cannot compute, because the program's reports or messages lack data.

    Log data is not required while all logs are empty.
    """
    names = {name for field, name in (("role", "role"), ("vote", "votedFor")) if field not in player.tells}
    logged = logged_message_of(cause.payload, cause.source, cause.target) if isinstance(cause, Carrier) else None
    if logged is None:
        return names
    if "vote" not in player.tells:
        names.add("vote granted")
    if not player.tells_log and (node.log.last_index or logged.prev_index or logged.count):
        names |= _BY_LOG
    if isinstance(cause, AppendEntries):
        if cause.prev_log_index and None in (logged.prev_index, logged.prev_term):
            names |= _BY_LOG
        if logged.count is None:
            names |= {"last entry", "commitIndex"}
        if logged.commit is None:
            names.add("commitIndex")
    elif isinstance(cause, AppendEntriesReply) and cause.success and logged.match is None:
        names.add("commitIndex")
    return names


def _once(verdicts: Sequence[Verdict]) -> list[Verdict]:
    """Remove duplicate verdicts, such as those of a leader that sends the same request to each follower."""
    told = {(verdict.title, *[clause.says for clause in verdict.clauses]): verdict for verdict in verdicts}
    return list(told.values())


def _is_election_timeout(before: Node, after: Node, moment: Moment, cause: object) -> bool:
    """Return whether the input is an election timeout at which Figure 2 starts an election."""
    if cause is not None or before.role.kind == LEADER or after.role.kind == PRE_CANDIDATE:
        return False
    voters = before.configuration.voters
    return before.id in voters and len(voters) > 1 and json.loads(moment.line).get("timer") == "election"


def _as_leader(node: Node, match: Mapping[ServerId, int]) -> Leader:
    """Build the leader state that the reference would have after the same acknowledgements."""
    peers = [member for member in node.configuration.members if member != node.id]
    return Leader({peer: Progress(match.get(peer, 0) + 1, match.get(peer, 0)) for peer in peers}, [], 0)


def _sent(events: Sequence[Event]) -> list[Message]:
    return [event.message for event in events if isinstance(event, MessageSent)]


def _state(node: Node, cause: object, sent: Sequence[Message]) -> State:
    """Return the values to compare after an input."""
    state: State = {}
    for reply in sent:
        if reply.source != node.id or reply.target != getattr(cause, "source", None):
            continue
        if isinstance(cause, RequestVote) and isinstance(reply, RequestVoteReply):
            state["vote granted"] = reply.vote_granted
        elif isinstance(cause, AppendEntries) and isinstance(reply, AppendEntriesReply):
            state["success"] = reply.success
    state["currentTerm"] = node.current_term
    leads = node.role.kind == LEADER
    if cause is None or isinstance(cause, RequestVote):
        state["votedFor"] = SERVER_NAMES[node.voted_for]
    state["role"] = ROLE_NAMES[node.role.kind]
    if isinstance(cause, AppendEntries):
        state["last entry"] = f"{node.log.last_index} of term {node.log.last_term}"
    if isinstance(cause, AppendEntries) or (isinstance(cause, AppendEntriesReply) and leads):
        state["commitIndex"] = node.commit_index
    return state


def _words(value: object) -> str:
    if isinstance(value, bool):
        return "yes" if value else "no"
    return str(value)


def _clause(verdicts: Sequence[Verdict], name: str) -> str:
    """Return the clause that determines the value `name`, with its citation."""
    for rule in DECIDES[name]:
        for verdict in reversed(verdicts):
            deciding = verdict.deciding
            if verdict.rule == rule and deciding is not None:
                says = deciding.says[:1].upper() + deciding.says[1:]
                return f"{says} ({deciding.citation})."
    return ""
