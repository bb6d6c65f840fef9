"""*What if I had not?* and *Try it with Raft's rule*: what happens instead of the thing that was asked about."""

from collections.abc import Iterator
from contextlib import suppress
from dataclasses import dataclass, replace
from functools import reduce
from itertools import chain
from typing import Final

from raft_core.analysis.facts.durations import format_seconds
from raft_core.analysis.facts.events import find_event
from raft_core.analysis.reruns.other_run import OtherRun
from raft_core.analysis.reruns.run import Run
from raft_core.analysis.why.entries import command_at
from raft_core.analysis.why.events import explain_step
from raft_core.analysis.why.harm_texts import Outcomes
from raft_core.analysis.why.history import History, SearchLimitError
from raft_core.analysis.why.model import Harm, Subject, WhyAnswer
from raft_core.analysis.why.outcomes import describe_outcome, list_notes
from raft_core.analysis.why.restoration import RaftDecision, restore_rules
from raft_core.analysis.work import Work, finish
from raft_core.descriptions.table import tell
from raft_core.event import ClientInvoked, EntriesTruncated
from raft_core.ids import NOBODY
from raft_core.machine import Command, in_short
from raft_core.phrase import Phrase
from raft_core.sim.client import Operation
from raft_core.sim.step import Step

MAX_LATER_STEPS: Final = 1_000
"""The number of steps after an answer's last moment for which the other run follows the original."""


@dataclass(slots=True, frozen=True)
class Counterfactual:
    """The removal of the action at a position or, `with_raft`, Raft's rules from the decision there on."""

    position: int
    with_raft: bool = False

    def fits(self, answer: WhyAnswer) -> bool:
        """Return whether an answer has this action or decision among its moments."""
        moments = [moment for moment in answer.moments if moment.position == self.position]
        return any(moment.instead if self.with_raft else moment.directive for moment in moments)


@dataclass(slots=True, frozen=True)
class Alternative:
    """A changed run, the sentence about its end, and `notes` on what else differs. Raft's rule makes a `decision`."""

    run: Run
    says: Phrase
    notes: list[Phrase]
    decision: RaftDecision | None = None

    @property
    def summary(self) -> Phrase:
        """The sentence and the notes as one text."""
        return reduce(lambda first, second: Outcomes.then(first=first, second=second), self.notes, self.says)


def play_alternative(
    run: Run,
    subject: Subject,
    answer: WhyAnswer,
    change: Counterfactual,
    *,
    looks_ahead: bool = True,
    is_whole: bool = False,
) -> Work[Alternative]:
    """Play a changed run as far as an answer needs.

    Unless it `looks_ahead`, it ends no later than the question. If it `is_whole`, it repeats all of the original.
    """
    run, command = replace(run, session=run.session.copy()), _find_command(run, answer)
    last = run.branch.last_position if is_whole else find_last_repeated(run, subject, answer, looks_ahead=looks_ahead)

    def play(other: OtherRun) -> Iterator[Step]:
        steps = other.repeat(last, run.branch.now_us if is_whole else run.world(last).time_us)
        return chain(steps, other.play_on(command) if looks_ahead else ())

    again, decision, notes = None, None, list[Phrase]()
    if change.with_raft:
        other, decision = yield from restore_rules(run, change.position, play)
        if (first := other.run.branch.fork_position + 1) < change.position:
            notes.append(Outcomes.restored_earlier(format_seconds(run.world(first).time_us)))
    else:
        other = yield from OtherRun.without(run, change.position)
        for step in play(other):
            again = again or _describe_recurrence(other.run, step, answer)
            yield
    facts = describe_outcome(other, answer, command, subject.server)
    says = again or (Outcomes.with_raft if change.with_raft else Outcomes.without)(facts)
    return Alternative(other.run, says, [*notes, *list_notes(other, answer, command, last)], decision)


def find_last_repeated(run: Run, subject: Subject, answer: WhyAnswer, *, looks_ahead: bool) -> int:
    """Return the position up to which the other run repeats the original. For a harm, that includes later actions."""
    follows_harm = looks_ahead and isinstance(answer.about, Harm) and not answer.about.is_stall
    end = run.branch.last_position if follows_harm else max(subject.position, subject.now)
    return min(end, answer.moments[-1].position + MAX_LATER_STEPS)


def describe_with_raft(run: Run, answer: WhyAnswer) -> Phrase | None:
    """Say how a run continues with Raft's rule, or return None if an answer names no changed one."""
    change, subject = Counterfactual(answer.decided_at, with_raft=True), Subject(answer.moments[-1].position)
    return finish(play_alternative(run, subject, answer, change)).summary if change.fits(answer) else None


def is_own_request(run: Run, answer: WhyAnswer, action: int) -> bool:
    """Return whether an action made the request that an answer is about, so that nothing is learned without it."""
    command, invoked = _find_command(run, answer), find_event(run.step(action), ClientInvoked)
    return bool(command and invoked and (invoked.client, invoked.serial) == (command.client_id, command.serial_number))


def _find_command(run: Run, answer: WhyAnswer) -> Command | None:
    """Return the request or the entry that an answer is about, if any."""
    about = answer.about
    if isinstance(about, EntriesTruncated):
        log = run.world(answer.decided_at - 1).server(about.server).node.log
        deleted = filter(None, (command_at(log, index) for index in range(about.first_index, about.last_index + 1)))
        return next((each for each in deleted if in_short(each) == answer.question.values["entry"]), None)
    if isinstance(about, (Harm, Operation)):
        return about.command
    return about if isinstance(about, Command) else None


def _describe_recurrence(run: Run, step: Step, answer: WhyAnswer) -> Phrase | None:
    """Describe the event that was asked about, if a step has it at about the same time."""
    about = answer.about
    if about is None or isinstance(about, (Harm, Operation, Command)):
        return None
    server = getattr(about, "server", NOBODY)
    event = find_event(step, type(about), server)
    if event is None or abs(step.time_us - answer.moments[-1].time_us) > 2 * run.world().settings.election_timeout[1]:
        return None
    with suppress(SearchLimitError):
        if any(each.question == answer.question for each in explain_step(History(run, step.position), server)):
            return Outcomes.happens(seconds=format_seconds(step.time_us), event=tell(event) or answer.says)
    return None
