"""The reasons for which a clause refuses a vote, a pre-vote or entries.

A reason is attached to the event and to the reply for display only. The protocol never reads it, and it is not part of
a trace or a digest.
"""

from functools import lru_cache
from typing import Final

from raft_core.phrase import Phrase, Text, Texts, Value


class Objections(Texts):
    """Reasons as sentences."""

    old_term = Text("{server} is already in term {term}.")
    voted = Text("{server} has voted for {candidate} in term {term}.")
    kept_vote = Text("{server}'s vote still belongs to {candidate}.")
    older_log = Text("{candidate}'s last entry is from term {theirs}, but {server}'s is from term {own}.")
    shorter_log = Text("{candidate}'s log ends at index {theirs}, but {server}'s ends at index {own}.")
    equal_log = Text("The logs are equal, and {server} requires a newer one.")
    refused_log = Text("Under its rule, {server} refuses a log like {candidate}'s.")
    behind_commit = Text("The candidate's last entry is older than {server}'s committed entry {index}.")
    stranger = Text("{candidate} isn't in {server}'s configuration.")
    has_leader = Text("{server} has heard from a leader recently.")
    leads = Text("{server} is the leader.")
    missing_entry = Text("{server} has no entry {index}.")
    other_entry = Text("{server} has no entry {index} from term {term}.")


class ShortObjections(Texts):
    """Reasons that fit on a reply in flight, after "No:". The reply goes from the `server` to the `asker`."""

    old_term = Text("{asker}'s term is old")
    voted = Text("already voted")
    behind = Text("{asker}'s log is behind")
    shorter = Text("{asker}'s log is shorter")
    equal = Text("logs are equal")
    refused = Text("not {asker}'s log")
    stranger = Text("{asker} isn't a member")
    has_leader = Text("leader is alive")
    missing = Text("{server} lacks entries")
    differ = Text("logs differ")


SHORT: Final = {
    Objections.old_term.key: ShortObjections.old_term,
    Objections.voted.key: ShortObjections.voted,
    Objections.kept_vote.key: ShortObjections.voted,
    Objections.older_log.key: ShortObjections.behind,
    Objections.shorter_log.key: ShortObjections.shorter,
    Objections.equal_log.key: ShortObjections.equal,
    Objections.refused_log.key: ShortObjections.refused,
    Objections.behind_commit.key: ShortObjections.behind,
    Objections.stranger.key: ShortObjections.stranger,
    Objections.has_leader.key: ShortObjections.has_leader,
    Objections.leads.key: ShortObjections.has_leader,
    Objections.missing_entry.key: ShortObjections.missing,
    Objections.other_entry.key: ShortObjections.differ,
}
"""The short form of each sentence, by its key."""


@lru_cache(maxsize=2_048)
def because(text: Text, **values: Value) -> Phrase:
    """Fill in a reason. The result is cached, because a search through schedules repeats the same refusals."""
    return text(**values)
