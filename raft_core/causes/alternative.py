"""*What if I had not?*: a run without one action, and what becomes of the thing that was asked about."""

from raft_core.causes.answer import ask_why
from raft_core.causes.model import Answer
from raft_core.causes.texts import Alternatives
from raft_core.descriptions.table import tell
from raft_core.diagnosis.timing import format_time
from raft_core.ids import ServerId
from raft_core.phrase import Phrase
from raft_core.session import Session
from raft_core.sim.intervention import Isolate, Partition
from raft_core.sim.step import Step
from raft_core.sim.timeline import Branch, Recorded


class Alternative:
    """A branch's history without the action at a position. Raises ValueError if there is no action.

    The caller forks the branch at `fork_position`, repeats the `later` actions at their times, and passes each step to
    `observe`. It adds the actions that are refused to `impossible`.
    """

    def __init__(self, session: Session, branch: Branch, action: int, answer: Answer, server: ServerId) -> None:
        records = session.timeline.recorded(branch)
        omitted = [record.position for record in records].index(action)
        self.fork_position = _first_of_gesture(records[: omitted + 1]).position - 1
        self.later = records[omitted + 1 :]
        self.impossible: list[str] = []
        self._session, self._answer = session, answer
        self._server: ServerId = getattr(answer.event, "server", server)
        self._recurrence: Phrase | None = None

    def observe(self, branch: Branch, step: Step) -> None:
        """Note whether the event that was asked about happens in the new branch's newest step."""
        if self._recurrence is None and any(type(event) is type(self._answer.event) for event in step.events):
            again = ask_why(self._session, branch, step.position, self._server)
            if again and again.event and again.question == self._answer.question:
                says = tell(again.event) or again.says
                self._recurrence = Alternatives.happens(time=format_time(step.time_us), event=says)

    def describe(self, branch: Branch) -> Phrase:
        """Say what has become of the question's subject by the end of the new branch."""
        answer, time = self._answer, format_time(branch.now_us)
        if answer.event is not None:
            says = self._recurrence or Alternatives.does_not_happen(time=time, event=tell(answer.event) or answer.says)
        elif (again := ask_why(self._session, branch, branch.last_position, self._server)) and (
            again.question == answer.question
        ):
            says = Alternatives.still_so(time=time, says=again.says)
        else:
            says = Alternatives.not_so(time=time, says=answer.says)
        return Alternatives.impossible(outcome=says, actions="; ".join(self.impossible)) if self.impossible else says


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
