"""The words for a program's departures from Figure 2."""

from collections.abc import Sequence
from typing import Final

from raft_core.explain import Verdict
from raft_core.ids import NOBODY, SERVER_NAMES, server_names
from raft_core.messages import AppendEntries, AppendEntriesReply, Carrier, RequestVote, RequestVoteReply
from raft_core.programs.commit_audit import NEVER_DECREASES
from raft_core.programs.comparison import TIMER
from raft_core.programs.exchange import Compared, Exchange
from raft_core.programs.requirements import DATA_SENT, SENT

DECIDES: Final[dict[str, tuple[str, ...]]] = {
    "vote granted": ("may_grant_vote",),
    "votedFor": ("may_grant_vote", "vote_in_new_term", "candidate_vote"),
    "success": ("accepts_entries",),
    "log": ("merged_log",),
    "commitIndex": ("may_commit", "follower_commit_index"),
    "currentTerm": ("observed_term", "may_campaign"),
    "role": ("wins_election", "counts_vote", "steps_down", "may_campaign"),
}
"""The rules that determine each compared value."""
REMOVED_CANDIDATE: Final = (
    "A server that the latest configuration removes still starts elections until it knows the removal is committed, "
    "without counting its own vote (dissertation 4.2.2)."
)
VOTE_RULE: Final = "A server stores the candidate as its vote, so that it refuses all others in that term (5.2)."
RECORDED_VOTE: Final = "recorded vote"
"""The value of a vote that was only granted. It leads to the line of the reply, and not to one that clears votedFor."""
CLEARED_VOTE: Final = "votedFor in the new term"
_COUNTED: Final = {"wins_election": "votes", "may_commit": "servers"}
"""What a rule counts. Its clause leaves that to the rule's title, which a cause doesn't have."""
_SENTENCES: Final = {
    ("vote granted", "yes"): "Your program granted the vote, but Figure 2 refuses it",
    ("vote granted", "no"): "Your program refused the vote, but Figure 2 grants it",
    ("success", "yes"): "Your program accepted the request, but Figure 2 refuses it",
    ("success", "no"): "Your program refused the request, but Figure 2 accepts it",
    ("election timer", "restarted"): "Your program restarted the election timer, but Figure 2 leaves it running",
    ("election timer", "left running"): "Your program left the election timer running, but Figure 2 restarts it",
    ("election timer", "stopped"): "Your program has no election timer running, but Figure 2 restarts it",
}
LITERAL_STEP_5: Final = (
    "Step 5 of AppendEntries, taken literally, does that when a request ends before commitIndex. But commitIndex must "
    "never decrease (Figure 2, State), so take the max of the old and the new value."
)


def describe_difference(row: Compared) -> str:
    """Return a sentence, without its full stop, that compares the program's value with that of the paper."""
    if row.what == "log":
        return f"Your program's log differs from index {row.index} on: {row.yours}, instead of {row.reference}"
    if row.what == DATA_SENT:
        return f"Your program sent a snapshot with the data {row.yours}, but that snapshot had {row.reference}"
    if row.what.endswith(SENT):
        name = row.what.removesuffix(SENT) + (f" {row.index}" if row.index else "")
        return f"Your program sent {row.yours} as {name}, but its own state says {row.reference}"
    source = "the paper" if row.rule else "Figure 2"
    usual = f"Your program's {row.what} is {row.yours}, but by {source} it is {row.reference}"
    return _SENTENCES.get((row.what, row.yours), usual)


def keeps_old_vote(exchange: Exchange) -> bool:
    """Return whether a server has entered a new term with the vote of the previous one."""
    was, node = exchange.before, exchange.after
    return node.current_term > was.current_term and bool(was.voted_for) and node.voted_for == was.voted_for


def grants_without_recording(exchange: Exchange) -> bool:
    """Return whether a server has replied that it grants its vote, without setting votedFor to the candidate."""
    node = exchange.after
    grants = (reply for reply in exchange.sent if isinstance(reply, RequestVoteReply) and reply.vote_granted)
    is_unrecorded = any(reply.term == node.current_term and reply.target != node.voted_for for reply in grants)
    return is_unrecorded and node.voted_for in (NOBODY, exchange.before.voted_for)


def explain_missing_vote(exchange: Exchange, comparison_of_logs: str) -> str:
    """Return why Figure 2 grants a vote that the program did not. Any of the conditions may be the wrong one."""
    was, node = exchange.before, exchange.after
    has_new_term = node.current_term > was.current_term
    if keeps_old_vote(exchange):
        name = SERVER_NAMES[was.voted_for]
        return f"A new term clears votedFor, which was {name} in term {was.current_term} (Figure 2, State)."
    if not exchange.sent:
        rule = "goes on to handle the request that brought it a newer term" if has_new_term else "answers a request"
        return f"It didn't reply. A server {rule} (Figure 2)."
    return (
        f"The request's term is current, and {node.name} hasn't voted for any other server in it. {comparison_of_logs}"
    )


def explain_follower_commit(exchange: Exchange, request: AppendEntries) -> str:
    """Return the rule that a follower's wrong commitIndex breaks, or "" if the reference's own clause says it best."""
    before, after = exchange.before.commit_index, exchange.after.commit_index
    last_new = request.prev_log_index + len(request.entries)
    if after < before:
        is_literal = request.leader_commit > before and after == last_new
        return LITERAL_STEP_5 if is_literal else NEVER_DECREASES
    if any(isinstance(reply, AppendEntriesReply) and not reply.success for reply in exchange.sent):
        return "A follower doesn't update commitIndex from a request that it refuses (Figure 2, AppendEntries, step 2)."
    if after > last_new:
        return (
            f"A follower commits no further than the request's last new entry, here index {last_new}. Its own entries "
            "after that may differ from the leader's (Figure 2, AppendEntries, step 5)."
        )
    return ""


def explain_late_commit(row: Compared, exchange: Exchange) -> str:
    """Return the rule by which the reference has committed more than the program."""
    if isinstance(exchange.cause, AppendEntries):
        return "A follower raises commitIndex to the smaller of leaderCommit and its last new entry (Figure 2)."
    node = exchange.after
    itself = f", {node.name} itself included" if node.configuration.is_voter(node.id) else ""
    return (
        f"Entry {row.reference} is from the leader's term, and a majority of {server_names(node.configuration.voters)} "
        f"has it{itself}. That commits it and all entries before it, regardless of their terms (5.3, 5.4.2)."
    )


def explain_difference(row: Compared, cause: object, was_in: int) -> str:
    """Return the sentence of Figure 2 for a difference that no single clause of the reference explains, or ""."""
    if row.what == TIMER and cause is None:
        return "A candidate restarts its election timer, so that a failed election is repeated (Figure 2, Candidates)."
    if row.what == TIMER:
        return (
            "A server restarts its election timer when it grants a vote or hears from the current leader, but not on "
            "any other request (Figure 2, Followers)."
        )
    if cause is None and (row.yours, row.reference) == ("leader", "candidate"):
        return (
            "A new candidate has only its own vote, which isn't a majority. Votes from earlier terms don't count (5.2)."
        )
    if cause is None and row.what == "currentTerm":
        return "Each election timeout starts a new term, even if the server is already a candidate (5.2)."
    if cause is None and row.what == "votedFor":
        return "A new candidate votes for itself and has to record that vote like any other (5.2)."
    if row.what == "matchIndex":
        return "A request proves that the logs match up to its last entry, and no further (5.3)."
    if row.what == "votedFor" and isinstance(cause, Carrier) and not isinstance(cause, RequestVote):
        return "A newer term clears votedFor, and nothing else does (Figure 2, State)."
    if row.what == "log":
        return (
            "A follower removes entries only from the first one that conflicts with a new one, and appends the ones "
            "it lacks, unchanged (Figure 2, AppendEntries, steps 3 and 4)."
        )
    if not isinstance(cause, Carrier) or row.what not in ("currentTerm", "role"):
        return ""
    if cause.term > was_in:
        return "A request or reply with a newer term makes a server a follower in that term (Figure 2, All Servers)."
    if cause.term < was_in:
        return "A message from an older term doesn't change anything (5.1)."
    if isinstance(cause, AppendEntries):
        return "A candidate that hears from the leader of its term becomes a follower (Figure 2, Candidates)."
    if (row.yours, row.reference) == ("follower", "candidate"):
        return "A server stays a candidate until it wins, hears from a leader, or times out (5.2)."
    return ""


def find_clause(verdicts: Sequence[Verdict], name: str) -> str:
    """Return the clause that determines the value `name`, with its citation."""
    for rule in DECIDES.get(name, ()):
        for verdict in reversed(verdicts):
            deciding = verdict.deciding
            if verdict.rule == rule == "may_commit" and verdict.holds:
                # The reference commits too, so its reason would be about another index than the program's.
                continue
            if verdict.rule == rule and deciding is not None:
                says = deciding.says[:1].upper() + deciding.says[1:]
                if rule in _COUNTED:
                    says = says.replace(" needed", f" {_COUNTED[rule]} needed")
                return f"{says} ({deciding.citation})."
    if name == "commitIndex":
        return "A leader commits the highest index from its own term that a majority has acknowledged (5.3)."
    return ""
