"""Wrong rules about reads and leases (section 8, dissertation 6.4)."""

from typing import Final

from raft_core.phrase import Text, Texts
from raft_core.practice.problem import Misconception


class ReadMistakes(Texts):
    """The titles and corrections of the misconceptions about reads."""

    local_title = Text("A server's own state is up to date")
    local_feedback = Text(
        "A server cannot tell from its own state that it has been cut off. "
        "Even a leader may have been replaced without knowing it (§8)."
    )
    log_title = Text("Only a read through the log is safe")
    log_feedback = Text(
        "A read through the log is always safe, but it waits for a majority and its disks. "
        "A read changes nothing, so it usually needs no entry (dissertation §6.4)."
    )
    most_title = Text("A lease is safe while most clocks are good")
    most_feedback = Text(
        "One fast clock is enough. The lease may rest on a bare majority that includes this follower, "
        "while the other followers are already free to vote (dissertation §6.4.1)."
    )
    drift_title = Text("Any fast clock breaks a lease")
    drift_feedback = Text(
        "The lease is shorter than the promises, to allow for some drift. "
        "A fast clock only matters if its promise ends before the lease does (dissertation §6.4.1)."
    )
    leader_title = Text("Only the followers' clocks matter")
    leader_feedback = Text(
        "The leader measures the lease with its own clock. "
        "A slow or stopped clock there makes the lease last longer in real time, and a fast one makes it shorter."
    )
    pause_title = Text("Any pause breaks a lease")
    pause_feedback = Text(
        "This pause does not stop the clock. When the leader continues, it sees that its lease has expired."
    )
    all_title = Text("The leader waits for every follower")
    all_feedback = Text("The leader needs replies only from a majority, and it counts itself.")
    new_title = Text("A new leader knows what is committed")
    new_feedback = Text(
        "A new leader has all committed entries, but does not know which they are. "
        "Read-index and leases wait until it has committed an entry of its own term (§8)."
    )


def _mistake(name: str, title: Text, feedback: Text, scenario: str) -> Misconception:
    return Misconception(name, title(), feedback(), scenario)


_READS, _CLOCKS = "reading-without-the-log", "whose-clock"

TRUSTS_OWN_STATE: Final = _mistake("trusts-own-state", ReadMistakes.local_title, ReadMistakes.local_feedback, _READS)
READS_NEED_THE_LOG: Final = _mistake("reads-need-the-log", ReadMistakes.log_title, ReadMistakes.log_feedback, _READS)
MOST_CLOCKS_SUFFICE: Final = _mistake(
    "most-clocks-suffice", ReadMistakes.most_title, ReadMistakes.most_feedback, _CLOCKS
)
FEARS_ANY_DRIFT: Final = _mistake("fears-any-drift", ReadMistakes.drift_title, ReadMistakes.drift_feedback, _CLOCKS)
IGNORES_LEADER_CLOCK: Final = _mistake(
    "ignores-leader-clock", ReadMistakes.leader_title, ReadMistakes.leader_feedback, _CLOCKS
)
FEARS_ANY_PAUSE: Final = _mistake("fears-any-pause", ReadMistakes.pause_title, ReadMistakes.pause_feedback, _CLOCKS)
READ_WAITS_FOR_ALL: Final = _mistake("read-waits-for-all", ReadMistakes.all_title, ReadMistakes.all_feedback, _READS)
READS_BEFORE_OWN_COMMIT: Final = _mistake(
    "reads-before-own-commit", ReadMistakes.new_title, ReadMistakes.new_feedback, "before-it-answers"
)
