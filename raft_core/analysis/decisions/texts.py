"""The labels of decisions."""

from typing import Final

from raft_core.phrase import Text, Texts


class Decides(Texts):
    """A server's decisions. A comparison follows as the reason."""

    because = Text("{decision}: {reason}.")
    sentence = Text("{label}.")
    by_raft = Text("By Raft's rule, not your program's: {label}")
    votes = Text("{server} votes for {other}")
    refuses_vote = Text("{server} refuses to vote for {other}")
    grants_pre_vote = Text("{server} would vote for {other}")
    refuses_pre_vote = Text("{server} wouldn't vote for {other}")
    ignores_candidate = Text("{server} ignores {other}'s request for a vote")
    accepts = Text("{server} accepts {other}'s entries")
    accepts_heartbeat = Text("{server} accepts {other}'s heartbeat")
    rejects = Text("{server} rejects {other}'s entries")
    rejects_heartbeat = Text("{server} rejects {other}'s heartbeat")
    deletes = Text("{server} deletes {entries}")
    keeps_conflict = Text("{server} keeps entries that conflict")
    entry = Text("entry {index}")
    entries = Text("entries {first} to {last}")
    learns_commit = Text("{server}'s commitIndex {before} → {after}")
    goes_back = Text("{server}'s nextIndex for {other}: {before} → {after}")
    commits = Text("{server} commits entry {index}")
    cannot_commit = Text("{server} can't commit entry {index} yet")
    cannot_commit_first = Text("{server} can't commit even entry {index} yet")
    has_enough = Text("Entry {index} has enough copies")
    steps_down = Text("{server} steps down")
    stays = Text("{server} doesn't step down")
    answers_read = Text("{server} answers the read")
    takes_read_index = Text("{server} uses its commitIndex as the read index")
    grants_read = Text("{server} sends the read index")
    still_leads = Text("{server} is still the leader")
    needs_confirmation = Text("{server} must confirm that it still leads")
    holds_read = Text("{server} can't answer the read yet")
    sends_snapshot = Text("{server} sends its snapshot to {other}")
    sends_no_snapshot = Text("{server} doesn't send its snapshot")
    ignores_snapshot = Text("{server} ignores {other}'s snapshot")
    keeps_entries = Text("{server} installs {other}'s snapshot and keeps its later entries")
    discards_log = Text("{server} installs {other}'s snapshot and discards its log")


class Remarks(Texts):
    """Labels that appear beside a decision."""

    unknown_copy = Text("{servers} has it too, but {leader} doesn't know yet")
    unknown_copies = Text("{servers} have it too, but {leader} doesn't know yet")
    missing_copy = Text("It's missing on {servers}, and {leader} doesn't know")
    unwritten_copy = Text("{leader}'s own copy doesn't count until it's on disk")
    message_term = Text("{sender}'s {message} has term {term}")
    message_end = Text("When {sender} sent its {message}, its log ended at index {index}, term {term}")
    message_entry = Text("When {sender} sent its {message}, its entry {index} had term {term}")


class Unchecked(Texts):
    """The checks that a changed rule skips."""

    anything = Text("its changed rule skips the check “{question}”")
    logs = Text("its changed rule doesn't compare the logs")
    terms = Text("its changed rule doesn't compare the terms")
    vote = Text("its changed rule doesn't look at its earlier vote")
    entry_term = Text("its changed rule doesn't look at the entry's term")
    own_commit = Text("its changed rule doesn't wait for a committed entry from its term")
    previous_term = Text("its changed rule doesn't compare the terms at prevLogIndex")


UNCHECKED: Final = {
    "up_to_date": Unchecked.logs,
    "current_term": Unchecked.terms,
    "one_vote": Unchecked.vote,
    "own_term_committed": Unchecked.own_commit,
    "own_term": Unchecked.entry_term,
    "prev_log_index": Unchecked.logs,
    "prev_log_term": Unchecked.previous_term,
}
"""The words for a clause that is left out, by its name."""


class Signs(Texts):
    """The signs of a comparison, as a screen reader should say them."""

    less = Text("is less than")
    greater = Text("is greater than")
    equal = Text("equals")
    unequal = Text("differs from")
    arrow = Text("becomes")


SPOKEN_SIGNS: Final = {"<": Signs.less, ">": Signs.greater, "=": Signs.equal, "≠": Signs.unequal, "→": Signs.arrow}
