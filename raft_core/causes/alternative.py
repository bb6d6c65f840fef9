"""*What if I had not?*: a run without one action, and what becomes of the thing that was asked about."""

from dataclasses import replace
from typing import Final

from raft_core.causes.answer import ask_why
from raft_core.causes.entries import find_entry
from raft_core.causes.history import find_event
from raft_core.causes.model import Answer, Subject
from raft_core.causes.texts import Alternatives, Answers
from raft_core.descriptions.table import tell
from raft_core.diagnosis.timing import format_time
from raft_core.event import ClientCompleted
from raft_core.ids import NOBODY, server_names
from raft_core.log import Log
from raft_core.machine import Command, in_short
from raft_core.phrase import Phrase, Phrases
from raft_core.session import Session
from raft_core.sim.client import Operation
from raft_core.sim.intervention import Isolate, Partition
from raft_core.sim.step import Step
from raft_core.sim.timeline import Branch, Recorded

LATER_TIMEOUTS: Final = 3
"""The number of election timeouts after which the same event probably has another cause."""


class Alternative:
    """A branch's history without the action at a position. Raises ValueError if there is no action.

    The caller forks the branch at `fork_position`, repeats the `later` actions at their times, and passes each step to
    `observe`. It adds the actions that are refused to `impossible`.
    """

    def __init__(self, session: Session, branch: Branch, action: int, answer: Answer, subject: Subject) -> None:
        records = session.timeline.recorded(branch)
        omitted = [record.position for record in records].index(action)
        self.fork_position = _first_of_gesture(records[: omitted + 1]).position - 1
        self.later = records[omitted + 1 :]
        self.impossible: list[str] = []
        self._session, self._answer, self._subject = session, answer, subject
        self._outcome: Phrase | None = None
        asked = max(subject.position, subject.now) if subject.index else subject.position
        is_latest = asked == branch.last_position
        self._asked_us = branch.now_us if is_latest else session.timeline.world(branch, asked).time_us
        self._asked_position = self.fork_position

    def observe(self, branch: Branch, step: Step) -> None:
        """Note whether the event that was asked about happens, or the request ends, in the new branch's newest step."""
        about = self._answer.about
        if step.time_us <= self._asked_us:
            self._asked_position = step.position
        if self._outcome is not None:
            return
        if isinstance(about, Operation):
            self._outcome = self._describe_end(branch, step, about)
        elif event := next((each for each in step.events if type(each) is type(about)), None):
            subject = Subject(step.position, getattr(about, "server", NOBODY))
            timeout_us = self._session.timeline.start.settings.election_timeout[1]
            delay_us = step.time_us - self._answer.moments[-1].time_us
            answers = ask_why(self._session, branch, subject) if delay_us > -timeout_us else []
            if any(type(each.about) is type(about) and each.question == self._answer.question for each in answers):
                time, says = format_time(step.time_us), tell(event) or self._answer.says
                is_later = delay_us > LATER_TIMEOUTS * timeout_us
                self._outcome = (
                    Alternatives.happens_later(time=time, event=says)
                    if is_later
                    else Alternatives.happens(time=time, event=says)
                )

    def describe(self, branch: Branch) -> Phrase:
        """Say what has become of the question's subject by the end of the new branch."""
        says = self._outcome or self._describe_last_state(branch)
        return Alternatives.impossible(outcome=says, actions="; ".join(self.impossible)) if self.impossible else says

    def _describe_end(self, branch: Branch, step: Step, request: Operation) -> Phrase | None:
        event = find_event(step, ClientCompleted)
        if event is None or event.client != request.command.client_id:
            return None
        # Later actions are repeated at their times, but their serial numbers can change.
        ended = self._session.timeline.world(branch, step.position).clients[event.client].recent[0]
        if (ended.invoked_at_us, ended.command.words) != (request.invoked_at_us, request.command.words):
            return None
        time = format_time(step.time_us)
        if ended.command.op == "get" and ended.outcome == "ok":
            value = Phrases.none() if ended.result is None else str(ended.result)
            return Alternatives.read_returns(value=value, time=time)
        return Alternatives.request_ends(time=time, event=tell(event) or Answers.unknown())

    def _describe_last_state(self, branch: Branch) -> Phrase:
        answer, about, time = self._answer, self._answer.about, format_time(branch.now_us)
        if isinstance(about, Operation):
            return Alternatives.request_waits(time)
        if isinstance(about, Command):
            return self._describe_entry(branch, about)
        if about is not None:
            return Alternatives.does_not_happen(time=time, event=tell(about) or answer.says)
        return self._ask_again(branch)

    def _ask_again(self, branch: Branch) -> Phrase:
        """Ask a question about a server's state in the new branch, at the time at which it was first asked."""
        answer, time = self._answer, format_time(self._asked_us)
        subject = replace(self._subject, position=self._asked_position, now=0)
        for again in ask_why(self._session, branch, subject, limit=None):
            if again.question == answer.question:
                return Alternatives.still_arises(time=time, says=again.says)
            if again.says.key == Answers.too_far_back.key:
                return Alternatives.cannot_tell(answer.question)
        return Alternatives.does_not_arise(time=time, question=answer.question)

    def _describe_entry(self, branch: Branch, command: Command) -> Phrase:
        def find_index(log: Log) -> int:
            return find_entry(log, lambda each: (each.client_id, each.words) == (command.client_id, command.words))

        index = find_index(self._session.checks(branch).committed_log)
        logs = {one.id: one.node.log for one in self._session.world(branch).members()}
        holders = [server for server, log in logs.items() if find_index(log) or 0 < index <= log.base_index]
        entry, time, servers = in_short(command), format_time(branch.now_us), server_names(holders)
        if index:
            return Alternatives.committed(entry=entry, time=time, servers=servers)
        return Alternatives.uncommitted(entry=entry, time=time, servers=servers)


def _first_of_gesture(records: list[Recorded]) -> Recorded:
    """Return the last record, or the earlier one with which the same drag of several servers began."""
    first = records[-1]
    for record in reversed(records[:-1]):
        is_adjacent = (record.position, record.time_us) == (first.position - 1, first.time_us)
        is_drag = isinstance(first.intervention, Partition) and isinstance(record.intervention, (Isolate, Partition))
        if not (is_adjacent and is_drag):
            break
        first = record
    return first
