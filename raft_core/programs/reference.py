"""Comparison of a program's answers with the reference implementation, given the same state and input."""

import json
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Final

from raft_core.event import Event, MessageSent
from raft_core.explain import Verdict
from raft_core.ids import SERVER_NAMES, ServerId
from raft_core.listener import Listener
from raft_core.messages import (
    AppendEntries,
    AppendEntriesReply,
    Carrier,
    Message,
    ProgramMessage,
    RequestVote,
    RequestVoteReply,
)
from raft_core.node import Node
from raft_core.programs.moment import Moment
from raft_core.programs.player import Player
from raft_core.programs.program_messages import logged_message_of
from raft_core.protocol.dispatch import receive
from raft_core.protocol.pre_votes import on_election_by_hand
from raft_core.reaction import Reaction
from raft_core.role import CANDIDATE, FOLLOWER, LEADER, PRE_CANDIDATE, ROLE_NAMES, Leader, Progress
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
    "role": ("wins_election", "counts_vote", "steps_down", "may_campaign"),
}
"""The rules that determine each compared value."""
TIMER: Final = "election timer"
_FOLLOWS_FROM: Final[dict[str, tuple[str, ...]]] = {
    "vote granted": ("currentTerm",),
    "success": ("currentTerm",),
    "votedFor": ("currentTerm", "vote granted"),
    "role": ("currentTerm",),
    "last entry": ("currentTerm", "success"),
    "commitIndex": ("currentTerm", "success", "last entry"),
    TIMER: ("currentTerm", "vote granted", "success", "role"),
}
"""For each value, the values that make it differ as a mere consequence."""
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

    @property
    def causes(self) -> list[Compared]:
        """The values that differ, except those that only follow from another difference."""
        differing = {row.what for row in self.rows if row.differs}
        return [row for row in self.rows if row.differs and differing.isdisjoint(_FOLLOWS_FROM.get(row.what, ()))]


@dataclass(slots=True, frozen=True)
class Deviation:
    """A point where a program deviates from Figure 2: the time, the input, the difference and the deciding clause.

    `what` is the value that differs. Deviations of the same `kind` probably come from the same line of the program.
    """

    time_us: int
    position: int
    server: ServerId
    about: str
    differs: str
    clause: str
    what: str = ""
    kind: str = ""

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

    @property
    def kinds(self) -> list[Deviation]:
        """The first deviation of each kind, in order."""
        first: dict[str, Deviation] = {}
        for deviation in self.deviations:
            first.setdefault(deviation.kind, deviation)
        return list(first.values())

    def saw(self, world: World, before: Node, machine: Server, moment: Moment, cause: object) -> None:
        """Compare an answer that has taken effect, and record any deviation."""
        match = self._match.setdefault((before.id, before.current_term), {})
        was_in, voted_for = before.current_term, before.voted_for
        self.latest = compare(world, before, machine.node, moment, cause, match)
        if isinstance(cause, AppendEntriesReply) and cause.success and cause.term == was_in:
            match[cause.source] = max(match.get(cause.source, 0), cause.match_index)
        # The checker of durability reports what a restart has lost, and knows which losses are harmless.
        if self.latest is None or moment.starts:
            return
        for row in self.latest.causes:
            differs = f"{row.what}: your program {row.yours}, Figure 2 {row.reference}"
            clause = _reason(row, cause, was_in) or _clause(self.latest.verdicts, row.what)
            if row.what == "vote granted" and row.yours == "no" and voted_for and machine.node.current_term > was_in:
                name = SERVER_NAMES[voted_for]
                clause = f"A new term clears votedFor, which was {name} in term {was_in} (Figure 2, State). {clause}"
            where = world.time_us, world.position, before.id
            kind = _kind(row, cause, was_in)
            self.deviations.append(Deviation(*where, self.latest.about, differs, clause, row.what, kind))


def compare(
    world: World, before: Node, after: Node, moment: Moment, cause: object, match: Mapping[ServerId, int]
) -> Comparison | None:
    """Compare the program's and the reference's handling of one input. Return None if they are not comparable.

    `before` is the earlier node, and is modified. `match` has a leader's matchIndex values.
    """
    player = world.server(after.id).external
    if not isinstance(player, Player) or "term" not in player.tells:
        return None
    if moment.starts:
        return _compare_restart(player, before, after)
    uncheckable = _uncomparable(player, before, cause)
    timer = _timer(before, moment, cause, _sent(world.events)) if player.reveals("election") else []
    # Whether the program saves its log is a matter of `durability`, not of how it counts.
    before.durable_index = before.log.last_index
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
        if after.role.kind == CANDIDATE:
            timer = [_compare_timer(moment, is_due=True, otherwise="stopped")]
    else:
        return None
    mine = _state(after, cause, _sent(world.events))
    theirs = _state(before, cause, [*reaction.sends, *reaction.durable_sends])
    rows = [
        Compared(name, _words(value), "" if name in uncheckable else _words(theirs[name]))
        for name, value in mine.items()
        if name in theirs
    ]
    if "last entry" not in uncheckable:
        rows += _overstated_match(after, cause, _sent(world.events))
    return Comparison(about, [*rows, *timer], _once(listener.verdicts))


def _compare_restart(player: Player, before: Node, after: Node) -> Comparison | None:
    """Compare the persistent state after a restart with that before the crash. Return None if there was none."""
    if before.current_term == 0:
        return None
    mine, theirs = ({**_state(node, None, ()), "last entry": _last_entry(node)} for node in (after, before))
    fields = {"term": "currentTerm", "vote": "votedFor", "log": "last entry"}
    names = [name for field, name in fields.items() if field in player.tells]
    return Comparison("restarted", [Compared(name, _words(mine[name]), _words(theirs[name])) for name in names], ())


def _timer(before: Node, moment: Moment, cause: object, sent: Sequence[Message]) -> list[Compared]:
    """Compare whether a request restarts the election timer, where Figure 2 decides that."""
    if isinstance(cause, AppendEntries):
        is_due = cause.term >= before.current_term
    elif isinstance(cause, RequestVote) and not any(isinstance(reply, ProgramMessage) for reply in sent):
        # A reply that is not understood may or may not grant the vote.
        is_due = any(isinstance(reply, RequestVoteReply) and reply.vote_granted for reply in sent)
    else:
        return []
    if not is_due and before.role.kind != FOLLOWER:
        # A leader or candidate may step down here, and begins to wait as a follower.
        return []
    return [_compare_timer(moment, is_due=is_due)]


def _compare_timer(moment: Moment, *, is_due: bool, otherwise: str = "left running") -> Compared:
    words = {True: "restarted", False: otherwise}
    return Compared(TIMER, words[moment.answer.timers.get("election") is not None], words[is_due])


def _overstated_match(after: Node, cause: object, sent: Sequence[Message]) -> list[Compared]:
    """Compare a reply's matchIndex if it claims more than the request and the committed entries prove."""
    if not isinstance(cause, AppendEntries):
        return []
    proven = cause.prev_log_index + len(cause.entries)
    return [
        Compared("matchIndex", str(reply.match_index), str(proven))
        for reply in sent
        if isinstance(reply, AppendEntriesReply) and reply.match_index > max(proven, after.commit_index)
    ]


def _uncomparable(player: Player, node: Node, cause: object) -> set[str]:
    """Return the values that the reference cannot compute, because the program's reports or messages lack data.

    Log data is not required while all logs are empty.
    """
    names = {name for field, name in (("role", "role"), ("vote", "votedFor")) if field not in player.tells}
    logged = logged_message_of(cause.payload, cause.source, cause.target) if isinstance(cause, Carrier) else None
    # A leader that removes itself may step down as soon as that is committed, or hand over first (diss. 4.2.2).
    if not player.reveals("candidate") or (node.role.kind == LEADER and not node.configuration.is_voter(node.id)):
        names.add("role")
    if "applies later" in player.tells and "commit" not in player.tells:
        names.add("commitIndex")
    if logged is None:
        return names
    if "vote" not in player.tells:
        names.add("vote granted")
    if "log" not in player.tells and (
        "entries" in player.tells or node.log.last_index or logged.prev_index or logged.count
    ):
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
        state["last entry"] = _last_entry(node)
    if isinstance(cause, AppendEntries) or (isinstance(cause, AppendEntriesReply) and leads):
        state["commitIndex"] = node.commit_index
    return state


def _last_entry(node: Node) -> str:
    return f"{node.log.last_index} of term {node.log.last_term}"


def _words(value: object) -> str:
    if isinstance(value, bool):
        return "yes" if value else "no"
    return str(value)


def _kind(row: Compared, cause: object, was_in: int) -> str:
    """Classify a difference by its input and its value, without the numbers."""
    if isinstance(cause, Carrier):
        age = "stale " if cause.term < was_in else ""
        input_ = "newer term" if row.what == "currentTerm" and not age else f"{age}{cause.type_name}"
    else:
        input_ = "timeout"
    has_numbers = any(letter.isdigit() for letter in row.yours + row.reference)
    return f"{input_}: {row.what}" if has_numbers else f"{input_}: {row.what} {row.yours}"


def _reason(row: Compared, cause: object, was_in: int) -> str:
    """Return the sentence of Figure 2 for a difference that no single clause of the reference explains, or ""."""
    if row.what == TIMER and cause is None:
        return "A candidate restarts its election timer, so that a failed election is repeated (Figure 2, Candidates)."
    if row.what == TIMER:
        return (
            "A server restarts its election timer when it grants a vote or hears from the current leader, and at no "
            "other request (Figure 2, Followers)."
        )
    if row.what == "matchIndex":
        return "A request proves only that the logs match up to its last entry; later entries may be stale (5.3)."
    if not isinstance(cause, Carrier) or row.what not in ("currentTerm", "role"):
        return ""
    if cause.term > was_in:
        return "A request or reply with a newer term makes a server a follower in that term (Figure 2, All Servers)."
    if cause.term < was_in:
        return "A message of an older term changes nothing (5.1)."
    if isinstance(cause, AppendEntries):
        return "A candidate that hears from the leader of its term becomes a follower (Figure 2, Candidates)."
    if (row.yours, row.reference) == ("follower", "candidate"):
        return "A server stays a candidate until it wins, hears from a leader, or its timer runs out (5.2)."
    return ""


def _clause(verdicts: Sequence[Verdict], name: str) -> str:
    """Return the clause that determines the value `name`, with its citation."""
    for rule in DECIDES.get(name, ()):
        for verdict in reversed(verdicts):
            deciding = verdict.deciding
            if verdict.rule == rule == "may_commit" and verdict.holds:
                # The reference commits too, so its reason would be about another index than the program's.
                continue
            if verdict.rule == rule and deciding is not None:
                says = deciding.says[:1].upper() + deciding.says[1:]
                return f"{says} ({deciding.citation})."
    if name == "commitIndex":
        return "A leader commits the highest index of its own term that a majority has acknowledged to it (5.3)."
    return ""
