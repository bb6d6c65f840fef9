"""The goals that a puzzle can name. Points depend on their meanings, so a released one must not change."""

from collections.abc import Callable, Mapping
from dataclasses import dataclass
from typing import Final

from raft_core.analysis.goals import clients, elections, logs
from raft_core.analysis.goals.watch import GoalWatch
from raft_core.phrase import Phrase, Text, Texts


class GoalTexts(Texts):
    """The title of each named goal, the task that asks for it, and its exact meaning."""

    two_leaders = Text("Two leaders at once")
    two_leaders_task = Text("Get two servers to believe that they lead at the same time.")
    two_leaders_meaning = Text("Two servers that are up both have the role of leader.")
    split_vote = Text("A split vote")
    split_vote_task = Text("Cause a split vote.")
    split_vote_meaning = Text(
        "Several candidates stand in one term, and nobody has a majority. All voters that are running and have a "
        "working disk have voted in it, and they are a majority."
    )
    shorter_leader = Text("A leader with a shorter log than a voter's")
    shorter_leader_task = Text("Elect a leader with the vote of a server whose log is longer than its own.")
    shorter_leader_meaning = Text("A candidate wins, and one of the votes that it counted came from a longer log.")
    majority_overwritten = Text("An entry on a majority is overwritten")
    majority_overwritten_task = Text("Get an entry onto a majority of the servers, and then have it overwritten.")
    majority_overwritten_meaning = Text(
        "A follower removes a conflicting entry that a majority of the voters once had on disk at the same time."
    )
    write_without_ok = Text("A write survives without an OK")
    write_without_ok_task = Text("Get a write committed although its client gives up without an OK.")
    write_without_ok_meaning = Text("A write is committed and takes effect, and its request has ended without an OK.")
    needless_step_down = Text("A leader steps down without a fault of its own")
    needless_step_down_task = Text("Make the leader step down, although it can always reach a majority.")
    needless_step_down_meaning = Text(
        "A leader steps down for a higher term. Since its election, it has been running with working links to a "
        "majority, and wasn't asked to transfer its leadership."
    )
    removed_server_deposes = Text("A removed server deposes a leader")
    removed_server_deposes_task = Text("Remove a server from the cluster, and then have it depose the leader.")
    removed_server_deposes_meaning = Text(
        "A leader steps down for the term of an election that a server started whose removal is committed."
    )
    needs_snapshot = Text("A follower needs a snapshot")
    needs_snapshot_task = Text("Make the leader send a snapshot to a follower.")
    needs_snapshot_meaning = Text(
        "A leader starts to send its snapshot, as it has discarded entries that a follower needs."
    )
    two_configurations = Text("Two configurations are in use")
    two_configurations_task = Text("Get two servers to use different sets of voters at the same time.")
    two_configurations_meaning = Text(
        "Two servers that are up have different voters in their configurations. Removed servers and new servers "
        "without a configuration don't count."
    )
    stale_read = Text("A stale read")
    stale_read_task = Text("Make a client read a value that is out of date.")
    stale_read_meaning = Text("A read returns an outdated value, which a single server couldn't have returned.")


@dataclass(slots=True, frozen=True)
class NamedGoal:
    """A goal's texts, and the class that judges it."""

    title: Phrase
    task: Phrase
    meaning: Phrase
    watch: Callable[[], GoalWatch]


_WATCHES: Final[Mapping[str, Callable[[], GoalWatch]]] = {
    "two_leaders": elections.TwoLeaders,
    "split_vote": elections.SplitVote,
    "shorter_leader": elections.ShorterLeader,
    "majority_overwritten": logs.MajorityOverwritten,
    "write_without_ok": clients.WriteWithoutOk,
    "needless_step_down": elections.NeedlessStepDown,
    "removed_server_deposes": elections.RemovedServerDeposes,
    "needs_snapshot": logs.NeedsSnapshot,
    "two_configurations": logs.TwoConfigurations,
    "stale_read": clients.StaleRead,
}


def _describe(name: str) -> NamedGoal:
    title, task, meaning = (getattr(GoalTexts, name + part)() for part in ("", "_task", "_meaning"))
    return NamedGoal(title, task, meaning, _WATCHES[name])


GOALS: Final[Mapping[str, NamedGoal]] = {name: _describe(name) for name in _WATCHES}
