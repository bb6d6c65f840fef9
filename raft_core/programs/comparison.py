"""Comparison of one answer of a program with the reference implementation, given the same state and input."""

import json
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Final

from raft_core.event import Event, MessageSent
from raft_core.explain import Verdict
from raft_core.ids import NOBODY, SERVER_NAMES, ServerId
from raft_core.listener import Listener
from raft_core.messages import (
    AppendEntries,
    AppendEntriesReply,
    Carrier,
    InstallSnapshot,
    InstallSnapshotReply,
    Message,
    PreVote,
    PreVoteReply,
    ProgramMessage,
    RequestVote,
    RequestVoteReply,
)
from raft_core.node import Node
from raft_core.programs.exchange import Compared, Exchange
from raft_core.programs.log_comparison import compare_logs
from raft_core.programs.moment import ProgramState
from raft_core.programs.player import Player
from raft_core.programs.program_messages import logged_message_of
from raft_core.programs.requirements import compare_requirements
from raft_core.protocol.commit import advance_commit
from raft_core.protocol.dispatch import receive
from raft_core.protocol.pre_votes import on_election_by_hand
from raft_core.reaction import Reaction
from raft_core.role import CANDIDATE, FOLLOWER, LEADER, PRE_CANDIDATE, ROLE_NAMES, Leader, PeerProgress
from raft_core.rules import RAFT
from raft_core.sim.world import World

State = dict[str, object]

TIMER: Final = "election timer"
_FOLLOWS_FROM: Final[dict[str, tuple[str, ...]]] = {
    "vote granted": ("currentTerm", "log"),
    "success": ("currentTerm",),
    "votedFor": ("currentTerm", "vote granted"),
    "role": ("currentTerm",),
    "log": ("currentTerm", "success", "snapshot"),
    "commitIndex": ("currentTerm", "success", "log"),
    TIMER: ("currentTerm", "vote granted", "success", "role"),
}
"""For each value, the values that make it differ as a mere consequence."""
_BY_LOG: Final = frozenset({"vote granted", "votedFor", "success", "log", "commitIndex"})
"""The compared values that depend on log contents."""


@dataclass(slots=True, frozen=True)
class Comparison:
    """The compared values for one input, and the verdicts of the rules that the reference applied."""

    about: str
    rows: Sequence[Compared]
    verdicts: Sequence[Verdict]
    exchange: Exchange | None = None

    @property
    def knows_log(self) -> bool:
        """Whether the program has revealed enough for the reference to compare logs."""
        return all(row.reference for row in self.rows if row.what in _BY_LOG)

    @property
    def difference(self) -> Compared | None:
        """The first value that differs, if any."""
        return next((row for row in self.rows if row.differs), None)

    @property
    def causes(self) -> list[Compared]:
        """The values that differ, except those that only follow from another difference."""
        differing = {row.what for row in self.rows if row.differs}
        return [row for row in self.rows if row.differs and differing.isdisjoint(_FOLLOWS_FROM.get(row.what, ()))]


def compare(
    world: World,
    before: Node,
    after: Node,
    moment: ProgramState,
    cause: object,
    match: Mapping[ServerId, int],
    listener: Listener | None = None,
) -> Comparison | None:
    """Compare the program's and the reference's handling of one input. Return None if they are not comparable.

    `before` is the earlier node, and is modified. `match` has a leader's matchIndex values. Pass the same
    `listener` for a whole run, because setting one up costs as much as the comparison.
    """
    player = world.server(after.id).external
    if not isinstance(player, Player) or "term" not in player.tells:
        return None
    exchange = Exchange(world.time_us, world.position, before.copy(), after, moment, cause, sent_messages(world.events))
    verdicts: list[Verdict] = []
    if moment.starts:
        rows = _compare_restart(player, before, after)
    elif isinstance(cause, InstallSnapshot | InstallSnapshotReply):
        rows = [Compared("currentTerm", str(after.current_term), str(max(before.current_term, cause.term)))]
        rows += _timer(before, moment, cause, exchange.sent) if player.reveals("election") else []
        if _is_commit_without_reply(player, before, exchange, match):
            commit, verdicts = _run_reference(world, player, before, exchange, match, listener or Listener())
            rows += commit
    elif isinstance(cause, PreVote):
        rows = _timer(before, moment, cause, exchange.sent) if player.reveals("election") else []
    elif isinstance(cause, PreVoteReply):
        rows = _compare_pre_vote_reply(before, after, cause, world.server(cause.source).node)
    else:
        rows, verdicts = _run_reference(world, player, before, exchange, match, listener or Listener())
    rows += compare_requirements(exchange, player)
    if not moment.starts and all(row.what != "votedFor" for row in rows):
        rows += _compare_kept_vote(exchange.before, after)
    return Comparison(exchange.about, rows, verdicts, exchange) if rows else None


def _run_reference(
    world: World, player: Player, before: Node, exchange: Exchange, match: Mapping[ServerId, int], listener: Listener
) -> tuple[list[Compared], list[Verdict]]:
    """Run the reference on the node `before` with the same input, and compare the results."""
    after, moment, cause = exchange.after, exchange.moment, exchange.cause
    uncheckable = _uncomparable(player, before, cause)
    # A literal step 5 of AppendEntries agrees with such a program, so say which part of Figure 2 does not.
    remarks = {"commitIndex": " (State: it never decreases)"} if after.commit_index < before.commit_index else {}
    timer = _timer(before, moment, cause, sent_messages(world.events)) if player.reveals("election") else []
    # Whether the program saves its log is a matter of `durability`, not of how it counts.
    before.durable_index = before.log.last_index
    listener.begin()
    reaction = Reaction(before, RAFT, world.settings, world.time_us, world.position, [], [], listener)
    if isinstance(cause, RequestVote | RequestVoteReply | AppendEntries | AppendEntriesReply):
        if isinstance(cause, AppendEntriesReply) and isinstance(before.role, Leader):
            before.role = _as_leader(before, match)
        receive(reaction, cause)
    elif _is_election_timeout(before, after, moment, cause):
        on_election_by_hand(reaction, None)
        if after.role.kind == CANDIDATE and exchange.timer == "election":
            timer = [_compare_timer(moment, is_due=True, otherwise="stopped")]
    elif _is_commit_without_reply(player, before, exchange, match):
        before.role = _as_leader(before, match)
        advance_commit(reaction)
        # A program may commit the rest on a later tick.
        allowed = min(before.commit_index, after.commit_index)
        return [Compared("commitIndex", str(after.commit_index), str(allowed))], _once(listener.verdicts)
    else:
        return [], []
    mine = _state(after, cause, sent_messages(world.events))
    theirs = _state(before, cause, [*reaction.sends, *reaction.durable_sends])
    rows = [
        Compared(name, _words(value), _words(theirs[name]), remarks.get(name, ""))
        if name not in uncheckable
        else Compared(name, _words(value), "")
        for name, value in mine.items()
        if name in theirs
    ]
    if isinstance(cause, AppendEntries):
        log = compare_logs(after.log, before.log)
        rows += (
            [replace(log, reference="")] if "log" in uncheckable else [log, *_wrong_match(after, cause, exchange.sent)]
        )
    return [*rows, *timer], _once(listener.verdicts)


def _compare_pre_vote_reply(before: Node, after: Node, reply: PreVoteReply, voter: Node) -> list[Compared]:
    """Compare the parts of handling a reply that all designs of pre-votes share."""
    if before.role.kind != LEADER and after.role.kind == LEADER and len(before.configuration.voters) > 1:
        rule = "A pre-vote isn't a vote. The election starts with only the candidate's own vote (dissertation 9.6)."
        return [Compared("role", "leader", "candidate", rule=rule)]
    # Some designs repeat the request's term in a refusal, although it has not begun.
    is_newer = before.current_term < reply.term <= voter.current_term
    if before.role.kind == PRE_CANDIDATE and not reply.vote_granted and is_newer:
        rule = "A server adopts a newer term from a pre-vote refusal (5.1)."
        return [Compared("currentTerm", str(after.current_term), str(reply.term), rule=rule)]
    return []


def _compare_kept_vote(before: Node, after: Node) -> list[Compared]:
    """Compare the vote after an input that the reference does not have, such as a timer of the program's own."""
    if after.current_term != before.current_term or before.voted_for in (NOBODY, after.voted_for):
        return []
    rule = "Only a newer term clears votedFor (Figure 2, State)."
    return [Compared("votedFor", SERVER_NAMES[after.voted_for], SERVER_NAMES[before.voted_for], rule=rule)]


def _compare_restart(player: Player, before: Node, after: Node) -> list[Compared]:
    """Compare the persistent state after a restart with that before the crash, if there was any."""
    if before.current_term == 0:
        return []
    rows = {
        "term": Compared("currentTerm", str(after.current_term), str(before.current_term)),
        "vote": Compared("votedFor", SERVER_NAMES[after.voted_for], SERVER_NAMES[before.voted_for]),
        "log": compare_logs(after.log, before.log),
    }
    return [row for field, row in rows.items() if field in player.tells]


def _timer(before: Node, moment: ProgramState, cause: object, sent: Sequence[Message]) -> list[Compared]:
    """Compare whether a request restarts the election timer, where Figure 2 decides that."""
    if isinstance(cause, AppendEntries | InstallSnapshot):
        is_due = cause.term >= before.current_term
    elif isinstance(cause, RequestVote) and not any(isinstance(reply, ProgramMessage) for reply in sent):
        # A reply that is not understood may or may not grant the vote.
        is_due = any(isinstance(reply, RequestVoteReply) and reply.vote_granted for reply in sent)
    elif isinstance(cause, PreVote) and all(isinstance(each, PreVoteReply) and not each.vote_granted for each in sent):
        # Designs differ in whether a granted pre-vote restarts the timer.
        is_due = False
    else:
        return []
    if not is_due and before.role.kind != FOLLOWER:
        # A leader or candidate may step down here, and begins to wait as a follower.
        return []
    return [_compare_timer(moment, is_due=is_due)]


def _compare_timer(moment: ProgramState, *, is_due: bool, otherwise: str = "left running") -> Compared:
    words = {True: "restarted", False: otherwise}
    return Compared(TIMER, words[moment.answer.timers.get("election") is not None], words[is_due])


def _wrong_match(after: Node, request: AppendEntries, sent: Sequence[Message]) -> list[Compared]:
    """Compare a reply's matchIndex if it claims more than is proven, or leaves out entries of the request."""
    proven = request.prev_log_index + len(request.entries)
    least = proven if request.entries and request.prev_log_index >= after.commit_index else 0
    replies = [reply for reply in sent if isinstance(reply, AppendEntriesReply) and reply.success]
    logged = [logged_message_of(reply.payload, reply.source, reply.target) for reply in replies]
    return [
        Compared("matchIndex", str(reply.match), str(proven))
        for reply in logged
        if reply is not None and reply.match is not None and not least <= reply.match <= max(proven, after.commit_index)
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
            names |= {"log", "commitIndex"}
        if logged.commit is None:
            names.add("commitIndex")
    elif isinstance(cause, AppendEntriesReply) and cause.success and logged.match is None:
        names.add("commitIndex")
    return names


def _once(verdicts: Sequence[Verdict]) -> list[Verdict]:
    """Remove duplicate verdicts, such as those of a leader that sends the same request to each follower."""
    told = {(verdict.title, *[clause.says for clause in verdict.clauses]): verdict for verdict in verdicts}
    return list(told.values())


def _is_election_timeout(before: Node, after: Node, moment: ProgramState, cause: object) -> bool:
    """Return whether the input is an election timeout at which Figure 2 starts an election."""
    if cause is not None or before.role.kind == LEADER or after.role.kind == PRE_CANDIDATE:
        return False
    voters = before.configuration.voters
    timer = json.loads(moment.line).get("timer")
    # Another timer is the election timer if it starts an election, and no queued message has raised the term too.
    stands = timer is not None and after.role.kind != FOLLOWER and after.current_term == before.current_term + 1
    return before.id in voters and len(voters) > 1 and (timer == "election" or stands)


def _is_commit_without_reply(player: Player, before: Node, exchange: Exchange, match: Mapping[ServerId, int]) -> bool:
    """Return whether a leader has committed without news of an uncommitted entry, and its replies are known.

    A snapshot has only committed entries, so its reply is no such news.
    """
    after = exchange.after
    stays_leader = before.role.kind == after.role.kind == LEADER and before.current_term == after.current_term
    is_comparable = player.tells >= {"log", "commit"} and any(match.values())
    # The only voter may commit a new entry at once, and the reference does not have that entry.
    known = after.log if len(after.configuration.voters) > 1 else before.log
    has_committed = before.commit_index < after.commit_index <= known.last_index
    is_same_cluster = before.configuration.voters == after.configuration.voters
    return (
        exchange.input_kind in ("timer", "request", "InstallSnapshotReply")
        and stays_leader
        and is_comparable
        and has_committed
        and is_same_cluster
    )


def _as_leader(node: Node, match: Mapping[ServerId, int]) -> Leader:
    """Build the leader state that the reference would have after the same acknowledgements."""
    peers = [member for member in node.configuration.members if member != node.id]
    return Leader({peer: PeerProgress(match.get(peer, 0) + 1, match.get(peer, 0)) for peer in peers}, [], 0)


def sent_messages(events: Sequence[Event]) -> list[Message]:
    """Return the messages that a step has sent."""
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
    state["votedFor"] = SERVER_NAMES[node.voted_for]
    state["role"] = ROLE_NAMES[node.role.kind]
    if isinstance(cause, AppendEntries | AppendEntriesReply):
        state["commitIndex"] = node.commit_index
    return state


def _words(value: object) -> str:
    if isinstance(value, bool):
        return "yes" if value else "no"
    return str(value)
