"""A new leader searches for the entry that a follower shares with it, and may have to send its snapshot (5.3, 7)."""

from dataclasses import dataclass
from typing import Final

from raft_core.ids import ServerId, server_name
from raft_core.messages import InstallSnapshot
from raft_core.phrase import Text, Texts
from raft_core.practice import topics
from raft_core.practice.fields import ChoiceField, FieldOption, IndexField, Response
from raft_core.practice.histories import TermHistory, common_length, hold_election
from raft_core.practice.misconceptions.replication import IGNORES_PREV_LOG_TERM, KEEPS_CONFLICTING_ENTRIES
from raft_core.practice.misconceptions.snapshots import (
    ALWAYS_SENDS_SNAPSHOT,
    MATCHES_THE_PROBE,
    SNAPSHOT_COVERS_THE_LOG,
)
from raft_core.practice.number_field import NumberField
from raft_core.practice.pictures import Fact, LogRow, LogsPicture
from raft_core.practice.problem import Hints, Level, Mark, Misconception, Problem, Verdict
from raft_core.practice.recorder import BY_HAND, PAUSE, Recorder, ScriptFailedError


class ProbeTexts(Texts):
    """The texts of the leader's side of `catch-up`."""

    question = Text(
        "You are {leader}, and have just been elected and appended a no-op. Your nextIndex for {follower} is {next}. "
        "You send one entry in each AppendEntries, wait for the reply, and lower nextIndex by one after a rejection. "
        "No message is lost."
    )
    with_snapshot = Text(
        "{question} Your snapshot has replaced the entries up to index {index}, although the picture still shows them. "
        "You send it only when you can no longer build an AppendEntries."
    )
    leader = Text("leader")
    snapshot = Text("snapshot up to")
    rejections_label = Text("How many AppendEntries does {follower} reject?")
    message_label = Text("Which message is the first that {follower} accepts?")
    match_label = Text("Mark your matchIndex for {follower} after its first successful reply")
    deleted_label = Text("How many entries has {follower} deleted by then?")
    first_probe = Text("The first request has prevLogIndex {index} and prevLogTerm {term}.")
    rejected = Text(
        "The logs agree up to index {common}, so {follower} rejects {count:request|requests}, and nextIndex "
        "ends at {next}."
    )
    stopped = Text(
        "The logs agree only up to index {common}, but you can't go back beyond your snapshot. So {follower} rejects "
        "{count:request|requests}, and nextIndex ends at {next}."
    )
    appended = Text(
        "The request with prevLogIndex {common} succeeds and carries entry {match}, so matchIndex becomes {match}."
    )
    deleted = Text("{follower} deletes {count:entry|entries}, which is everything it has after index {common}.")
    boundary = Text("Your snapshot records entry {index}'s term, so you don't need to send the snapshot.")
    last_probe = Text(
        "Your snapshot records entry {index}'s term, so the last of these requests has prevLogIndex {index}."
    )
    installed = Text(
        "You have discarded entry {index}, so you send InstallSnapshot. The snapshot covers everything up to there, so "
        "matchIndex becomes {index}."
    )
    watch = Text("Watch the leader search")
    caption = Text("{leader} goes back one entry at a time. Watch its nextIndex and matchIndex for {follower}.")
    hint_look = Text("Find the last index where both logs have the same term. Then follow nextIndex down toward it.")
    hint_rule = Text(
        "A request has prevLogIndex = nextIndex − 1 and succeeds if the follower has that entry with the same term. If "
        "the leader has discarded the entry at nextIndex, it sends its snapshot instead (Figure 2, §7)."
    )
    hint_step = Text("{probe} Check whether {follower} has that entry.")
    probed = Text("the first prevLogIndex")


_T: Final = ProbeTexts
_APPEND, _INSTALL = "AppendEntries", "InstallSnapshot"
_MAX_COUNT: Final = 9


@dataclass(frozen=True)
class Lag:
    """The logs before an election, and the last index of the winner's snapshot, or 0."""

    history: TermHistory
    leader: ServerId
    follower: ServerId
    snapshot: int = 0

    @property
    def common(self) -> int:
        """The last index at which the two logs agree."""
        return common_length(self.history.logs[self.leader - 1], self.history.logs[self.follower - 1])

    def elect(self) -> Recorder:
        """Return a run in which the leader has just won, and has sent its first AppendEntries."""
        history, settings = self.history, "max_append_entries=1 max_inflight=1 variant=backs_up_one_by_one"
        lines = [f"cluster {' '.join(server_name(each + 1) for each in range(len(history.logs)))} {BY_HAND} {settings}"]
        for server, log in enumerate(history.logs, 1):
            covered = self.snapshot if server == self.leader else 0
            line = f"server {server_name(server)} term={len(history.terms)}"
            line += f" snapshot={covered}@{log[covered - 1]} commit={covered}" if covered else ""
            lines.append(line + (f" log={','.join(map(str, log[covered:]))}" if log[covered:] else ""))
        run = Recorder("\n".join(lines))
        hold_election(run, self.leader)
        return run


class Probe(Problem):
    """A leader and one follower, and the run up to the first successful reply."""

    def __init__(self, lag: Lag, level: Level) -> None:
        self._lag, self._level = lag, level
        self._log, self._own = lag.history.logs[lag.leader - 1], lag.history.logs[lag.follower - 1]
        self._leader, self._follower = leader, follower = server_name(lag.leader), server_name(lag.follower)
        self.solution = self._response(lag.common)
        self._run = lag.elect()
        self._start = self._run.position
        self._confirm()

        facts = (Fact(_T.snapshot(), lag.snapshot),) if lag.snapshot else ()
        log = (*self._log, len(lag.history.terms) + 1)
        self.question = _T.question(leader=leader, follower=follower, next=len(log))
        self.picture = LogsPicture((LogRow(leader, log, _T.leader(), facts), LogRow(follower, self._own)))
        rejections = NumberField(name="rejections", label=_T.rejections_label(follower), highest=_MAX_COUNT)
        match = IndexField(label=_T.match_label(follower), highest=max(len(log), len(self._own)))
        if lag.snapshot:
            self.question = _T.with_snapshot(question=self.question, index=lag.snapshot)
            options = (FieldOption(_APPEND, _APPEND), FieldOption(_INSTALL, _INSTALL))
            message = ChoiceField(name="message", label=_T.message_label(follower), options=options)
            self.fields = rejections, message, match
        else:
            deleted = NumberField(name="deleted", label=_T.deleted_label(follower), highest=_MAX_COUNT)
            self.fields = rejections, match, deleted

    def hints(self) -> Hints:
        step = _T.hint_step(probe=self._first_probe(), follower=self._follower)
        return Hints(_T.hint_look(), _T.hint_rule(), step, (Mark(self._leader, _T.probed(), len(self._log)),))

    def respond_with(self, misconception: Misconception) -> Response:
        lag, right = self._lag, self.solution
        if misconception is IGNORES_PREV_LOG_TERM:
            return self._response(min(len(self._log), len(self._own)))
        if misconception is KEEPS_CONFLICTING_ENTRIES and not lag.snapshot:
            return {**right, "deleted": 0}
        if misconception is ALWAYS_SENDS_SNAPSHOT and lag.snapshot:
            return {**right, "message": _INSTALL, "answer": lag.snapshot}
        if lag.common < lag.snapshot:
            return {**right, "answer": len(self._log) + 1} if misconception is SNAPSHOT_COVERS_THE_LOG else right
        return {**right, "answer": lag.common} if misconception is MATCHES_THE_PROBE else right

    def judge(self, response: Response) -> Verdict:
        lag, follower, correct = self._lag, self._follower, response == self.solution
        stop = max(lag.common, lag.snapshot - 1)
        reason = _T.stopped if lag.common < lag.snapshot else _T.rejected
        rejected = reason(common=lag.common, follower=follower, count=len(self._log) - stop, next=stop + 1)
        if lag.common < lag.snapshot:
            result = [_T.last_probe(lag.snapshot), _T.installed(lag.snapshot)]
        else:
            result = [_T.appended(common=lag.common, match=lag.common + 1)]
        if not lag.snapshot:
            result.append(_T.deleted(follower=follower, count=len(self._own) - lag.common, common=lag.common))
        elif lag.common == lag.snapshot:
            result.append(_T.boundary(lag.snapshot))
        shown = self._run.demonstration(_T.watch(), _T.caption(leader=self._leader, follower=follower), self._start)
        mistake = None if correct else self.diagnose(response, self._level.recognised)
        topic = topics.SNAPSHOTS if lag.snapshot else topics.LOG_REPAIR
        return Verdict(correct, (self._first_probe(), rejected, *result), (shown,), mistake, topic=topic)

    def _first_probe(self) -> str:
        return _T.first_probe(index=len(self._log), term=self._log[-1])

    def _response(self, matching: int) -> Response:
        """Return the response if the follower accepts prevLogIndex `matching`, and no higher one."""
        last, snapshot = len(self._log), self._lag.snapshot
        if matching < snapshot:
            return {"rejections": last - snapshot + 1, "message": _INSTALL, "answer": snapshot}
        if snapshot:
            return {"rejections": last - matching, "message": _APPEND, "answer": matching + 1}
        return {"rejections": last - matching, "answer": matching + 1, "deleted": len(self._own) - matching}

    def _confirm(self) -> None:
        """Exchange messages until one succeeds, and compare the simulator's result with the solution."""
        run, leader, follower = self._run, self._lag.leader, self._lag.follower
        sent = []
        while run.holds(f"{self._leader}.match.{self._follower} = 0"):
            sent.append(run.world.flights_on(leader, follower)[0].message)
            for source, target in ((leader, follower), (follower, leader)):
                run.do(PAUSE)
                run.deliver(source, target)
        run.do(PAUSE, f"expect {self._leader}.match.{self._follower} = {self.solution['answer']}")
        found = len(sent) - 1, isinstance(sent[-1], InstallSnapshot)
        if found != (self.solution["rejections"], self.solution.get("message") == _INSTALL):
            raise ScriptFailedError(f"the simulator does not confirm {self.solution}:\n{run.script}")
