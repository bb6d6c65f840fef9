"""The situations in which a change of `what-breaks` matters, which its hints suggest."""

from dataclasses import dataclass
from typing import Final

from raft_core.phrase import Text, Texts
from raft_core.practice import topics


class TrialTexts(Texts):
    """The hint for each situation."""

    rivals = Text(
        "Start two candidates in the same term. Choose the order in which their messages arrive, or deliver some twice."
    )
    even_split = Text("Take four servers and split them into two pairs.")
    stale_candidate = Text(
        "Commit an entry on two of three servers. Then let the third start an election, with any log it could have."
    )
    equal_logs = Text("Let the leader crash when all logs are the same.")
    election = Text("Let the leader crash and follow the other servers through the next few terms.")
    timers = Text("Start all servers at the same moment and follow their timers through a few terms.")
    inherited_entry = Text(
        "Elect a leader that has an uncommitted entry from an earlier term, and follow its commitIndex."
    )
    diverged_log = Text(
        "Give a follower a log that differs from the leader's, and watch what the next AppendEntries does."
    )
    late_message = Text("Let an AppendEntries or its reply arrive after a newer one.")
    one_write = Text("Follow one write to its commit, and let some of its messages get lost.")
    restart = Text("Let a server crash and restart just after it has replied to a request.")
    new_term = Text("Let a new term begin right when the lock is released.")
    cut_off = Text("Cut one server off from the others. Try it with the leader and with a follower.")
    discarded_entry = Text("Set up a follower whose next needed entry is the last one that the leader has discarded.")


@dataclass(frozen=True)
class SituationToTry:
    """A situation to try, and the scenario that teaches its rule."""

    says: str
    topic: str


RIVALS: Final = SituationToTry(TrialTexts.rivals(), topics.SPLIT_VOTES)
EVEN_SPLIT: Final = SituationToTry(TrialTexts.even_split(), topics.ELECTIONS)
STALE_CANDIDATE: Final = SituationToTry(TrialTexts.stale_candidate(), topics.ELECTION_RESTRICTION)
EQUAL_LOGS: Final = SituationToTry(TrialTexts.equal_logs(), topics.ELECTION_RESTRICTION)
ELECTION: Final = SituationToTry(TrialTexts.election(), topics.ELECTIONS)
TIMERS: Final = SituationToTry(TrialTexts.timers(), topics.SPLIT_VOTES)
INHERITED_ENTRY: Final = SituationToTry(TrialTexts.inherited_entry(), topics.OLD_TERMS)
DIVERGED_LOG: Final = SituationToTry(TrialTexts.diverged_log(), topics.LOG_REPAIR)
LATE_MESSAGE: Final = SituationToTry(TrialTexts.late_message(), topics.LOG_REPAIR)
ONE_WRITE: Final = SituationToTry(TrialTexts.one_write(), topics.COMMITMENT)
RESTART: Final = SituationToTry(TrialTexts.restart(), topics.DURABILITY)
NEW_TERM: Final = SituationToTry(TrialTexts.new_term(), topics.STEPPING_DOWN)
CUT_OFF: Final = SituationToTry(TrialTexts.cut_off(), topics.DISRUPTION)
DISCARDED_ENTRY: Final = SituationToTry(TrialTexts.discarded_entry(), topics.SNAPSHOTS)
