"""The words for a program's departures from Figure 2."""

from typing import Final

from raft_core.ids import SERVER_NAMES
from raft_core.messages import AppendEntries, AppendEntriesReply
from raft_core.programs.commit_audit import NEVER_DECREASES
from raft_core.programs.exchange import Compared, Exchange
from raft_core.programs.requirements import SENT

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
    if row.what.endswith(SENT):
        name = row.what.removesuffix(SENT) + (f" {row.index}" if row.index else "")
        return f"Your program sent {row.yours} as {name}, but by its own state that is {row.reference}"
    source = "the paper" if row.rule else "Figure 2"
    usual = f"Your program's {row.what} is {row.yours}, but by {source} it is {row.reference}"
    return _SENTENCES.get((row.what, row.yours), usual)


def explain_missing_vote(exchange: Exchange, comparison_of_logs: str) -> str:
    """Return why Figure 2 grants a vote that the program did not. Any of the conditions may be the wrong one."""
    was, node = exchange.before, exchange.after
    has_new_term = node.current_term > was.current_term
    if has_new_term and was.voted_for and node.voted_for == was.voted_for:
        name = SERVER_NAMES[was.voted_for]
        return f"A new term clears votedFor, which was {name} in term {was.current_term} (Figure 2, State)."
    if not exchange.sent:
        rule = "goes on to handle the request that brought it a newer term" if has_new_term else "answers a request"
        return f"It sent no reply. A server {rule} (Figure 2)."
    return f"The request's term is current, and {node.name} has voted for no other server in it. {comparison_of_logs}"


def explain_follower_commit(exchange: Exchange, request: AppendEntries) -> str:
    """Return the rule that a follower's wrong commitIndex breaks, or "" if the reference's own clause says it best."""
    before, after = exchange.before.commit_index, exchange.after.commit_index
    last_new = request.prev_log_index + len(request.entries)
    if after < before:
        is_literal = request.leader_commit > before and after == last_new
        return LITERAL_STEP_5 if is_literal else NEVER_DECREASES
    if any(isinstance(reply, AppendEntriesReply) and not reply.success for reply in exchange.sent):
        return "A follower takes no commitIndex from a request that it refuses (Figure 2, AppendEntries, step 2)."
    if after > last_new:
        return (
            f"A follower commits no further than the request's last new entry, here index {last_new}. Its own entries "
            "after that may differ from the leader's (Figure 2, AppendEntries, step 5)."
        )
    return ""
