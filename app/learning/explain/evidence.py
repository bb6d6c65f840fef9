"""The evidence under a verdict: the event that made a question's condition true, and the rule behind it.

A step often has several events, and its headline need not be the one that a question asks about. So the event is
chosen by the names that the condition reads.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import Any, Final

from app.common.languages import ENGLISH, Words
from app.common.wire.server import Decided
from app.learning.explain.deciding import reason_for
from app.learning.explain.sentences import Steps, about, client_note, event_sentence, headline
from app.learning.explain.why import Reasons, verdict_document
from raft_core import event as happened
from raft_core.descriptions.steps import main_event
from raft_core.event import Event
from raft_core.explain import Verdict
from raft_core.ids import NOBODY, ServerId, server_number
from raft_core.phrase import Text, Texts
from raft_core.script import Name, Predicate, View, parse_directive
from raft_core.session import Session
from raft_core.sim.intervention import Intervention
from raft_core.sim.step import Step
from raft_core.sim.timeline import Branch

MAX_STEPS_BACK: Final = 300
"""The search limit for an earlier cause. Each step is replayed."""

Kinds = tuple[type[Any], ...]

_PROCESS: Final[Kinds] = (happened.ServerCrashed, happened.ServerRestarted, happened.DiskWiped)
_ROLE: Final[Kinds] = (
    happened.BecameLeader,
    happened.SteppedDown,
    happened.ElectionStarted,
    happened.PreVoteStarted,
    *_PROCESS,
)
_TERM: Final[Kinds] = (
    happened.ElectionStarted,
    happened.SteppedDown,
    happened.VoteGranted,
    happened.VoteRefused,
    happened.TermChanged,
)
_LOG: Final[Kinds] = (
    happened.EntriesTruncated,
    happened.EntriesAppended,
    happened.SnapshotInstalled,
    happened.SnapshotTaken,
    *_PROCESS,
)
_COMMIT: Final[Kinds] = (happened.CommitAdvanced, happened.SnapshotInstalled, happened.EntriesApplied, *_PROCESS)
_MEMBERS: Final[Kinds] = (happened.ConfigurationAppended, happened.ConfigurationRestored, happened.SnapshotInstalled)
_ANSWER: Final[Kinds] = (happened.ClientCompleted,)

CHANGED_BY: Final[dict[str, Kinds]] = {
    **dict.fromkeys(("role", "leader", "leaders"), _ROLE),
    **dict.fromkeys(("log", "last_index", "last_term", "snapshot"), _LOG),
    **dict.fromkeys(("commit", "applied", "kv", "committed"), _COMMIT),
    **dict.fromkeys(("voters", "outgoing", "learners"), _MEMBERS),
    **dict.fromkeys(("last", "value", "linearizable"), _ANSWER),
    **dict.fromkeys(("elections", "max_term"), (happened.ElectionStarted,)),
    "up": _PROCESS,
    "term": _TERM,
    "voted_for": (happened.VoteGranted, happened.ElectionStarted),
    "durable": (happened.WriteCompleted,),
    "match": (happened.MatchAdvanced,),
    "changes_of_leader": (happened.BecameLeader,),
    "truncations": (happened.EntriesTruncated,),
    "converged": (happened.EntriesTruncated, happened.SnapshotInstalled),
}
"""The events that change each field of a predicate."""

_COUNTED_BY_CHECKERS: Final = frozenset(
    {"committed", "linearizable", "elections", "max_term", "changes_of_leader", "truncations"}
)
"""Fields whose earlier values are not part of a world."""


class Evidence(Texts):
    """Texts of the evidence under a verdict."""

    refused = Text("“{directive}” was refused: {reason}")
    changed_rule = Text("{finding} The changed rule affected an earlier decision: {headline}")
    quiet = Text("{headline} No other message is in flight.")
    newer_value = Text("{key} had a newer value before the read began.")
    measured = Text("Decided by the metrics at {seconds} s.")


def refusal_evidence(session: Session, branch: Branch, directive: str, t: Words = ENGLISH) -> Decided | None:
    """Describe why a directive was just refused. A refusal is not a step, so it has no event."""
    action = parse_directive(directive)
    refusal = action.refusal(session.world(branch)) if isinstance(action, Intervention) else None
    if refusal is None:
        return None
    says = t(Evidence.refused(directive=directive, reason=refusal.says))
    return Decided(branch=branch.id, position=branch.last_position, headline=says, verdict=None, is_event=False)


def evidence(
    session: Session, branch: Branch, position: int, condition: Predicate | None, t: Words = ENGLISH
) -> Decided:
    """Describe the event that made `condition` true, which was observed at `position`."""
    names = condition.names if condition is not None else ()
    is_measured = any(name.field == "metrics" for name in names)
    run = _Run(session, branch)
    if condition is not None and not is_measured:
        position = run.became_true(condition, position)
    step = session.timeline.step(branch, position)
    if step is None:
        return Decided(branch=branch.id, position=position, headline=t(Steps.begins()), verdict=None)
    if is_measured:
        # A metric covers a window of time, so the event at which it is read did not cause its value.
        measured = t(Evidence.measured(seconds=step.time_us // 1_000_000))
        return Decided(branch=branch.id, position=position, headline=measured, verdict=None, is_event=False)
    found = run.violation(step, names)
    if found is None:
        step, event = run.deciding_event(step, names)
        found = run.describe(step, event, names)
    says, verdict = found
    shown = verdict_document(verdict, t) if verdict is not None else None
    return Decided(branch=branch.id, position=step.position, headline=t(says), verdict=shown)


class _Run:
    """A branch whose steps are searched for evidence."""

    def __init__(self, session: Session, branch: Branch) -> None:
        self._session = session
        self._timeline = session.timeline
        self._branch = branch

    def _view(self, position: int) -> View:
        return View(self._timeline.world(self._branch, position), self._session.checks(self._branch))

    def _steps_back(self, position: int) -> Iterator[Step]:
        for earlier in range(position, max(0, position - MAX_STEPS_BACK), -1):
            if (step := self._timeline.step(self._branch, earlier)) is not None:
                yield step

    def became_true(self, condition: Predicate, position: int) -> int:
        """Return the position from which a condition has held. It may be before the question was asked."""
        if any(name.field in _COUNTED_BY_CHECKERS or "violat" in name.field for name in condition.names):
            return position
        for step in self._steps_back(position):
            if not condition.holds(self._view(step.position - 1)):
                return step.position
        return position

    def violation(self, step: Step, names: Sequence[Name]) -> tuple[str, Verdict | None] | None:
        """Describe a violation that the condition asks about, with the changed rule that allowed it."""
        asked = {name.argument for name in names if name.field == "violated"}
        findings = self._session.findings(self._branch, step.position)
        finding = next((one for one in findings if one.position == step.position and one.property in asked), None)
        if finding is None:
            return None
        says = Reasons.then(first=headline(step), second=finding.says)
        decision = self._changed_decision(step.position)
        if decision is None:
            return says, None
        cause, verdict = decision
        if cause.position == step.position:
            return says, verdict
        # The step's headline may be about something before the decision, such as stepping down.
        event = main_event(cause.events[verdict.events_before :])
        told = event_sentence(cause, event) if event is not None else headline(cause)
        return Evidence.changed_rule(finding=finding.says, headline=told), verdict

    def _changed_decision(self, position: int) -> tuple[Step, Verdict] | None:
        """Return the latest decision that a left-out clause would have refused, or else the latest of a replaced rule.

        The search ends where the variants were last changed.
        """
        world = self._timeline.world(self._branch, position)
        variant, rules, raft = world.settings.variant, world.rules, world.rules_for(())
        replaced: tuple[Step, Verdict] | None = None
        for step in self._steps_back(position) if variant else ():
            if self._timeline.world(self._branch, step.position).settings.variant != variant:
                break
            for verdict in reversed(self._timeline.explain(self._branch, step.position)):
                if _overrules_raft(verdict):
                    return step, verdict
                is_replaced = getattr(rules, verdict.rule, None) is not getattr(raft, verdict.rule, None)
                if replaced is None and is_replaced and not any(clause.left_out for clause in verdict.clauses):
                    replaced = step, verdict
        return replaced

    def deciding_event(self, step: Step, names: Sequence[Name]) -> tuple[Step, Event | None]:
        """Return the most significant event that changed one of the names, with its step."""
        before, after = self._view(step.position - 1), self._view(step.position)
        changed = [
            name for name in names if name.field in _COUNTED_BY_CHECKERS or name.value(before) != name.value(after)
        ]
        events = [event for event in step.events if any(_changes(event, name) for name in changed)]
        # Removed entries matter more than the commit that usually comes with them.
        event = main_event([event for event in events if isinstance(event, happened.EntriesTruncated)] or events)
        if isinstance(event, happened.ElectionStarted):
            # A term that stays behind a candidate's is explained by the request that was ignored.
            stayed = {_server(name) for name in names if name.field == "term" and name not in changed}
            for earlier in self._steps_back(step.position) if stayed else ():
                for ignored in earlier.events:
                    if isinstance(ignored, happened.CandidateIgnored) and ignored.server in stayed:
                        return earlier, ignored
        return step, event

    def describe(self, step: Step, event: Event | None, names: Sequence[Name]) -> tuple[str, Verdict | None]:
        """Return the sentence and the rule for an event, or for the step's headline if there is none."""
        decisions = self._timeline.explain(self._branch, step.position)
        says = event_sentence(step, event) if event is not None else headline(step)
        if event is None and any(name.field == "quiet" for name in names):
            return Evidence.quiet(headline=says), None
        why = reason_for(step, event or about(step), decisions)
        if isinstance(event, happened.ClientCompleted):
            # The answer to a write follows from a commit, or from the loss of leadership.
            kind = happened.CommitAdvanced if event.outcome == "ok" else happened.SteppedDown
            cause = next((one for one in step.events if isinstance(one, kind)), None)
            if cause is not None:
                says = Reasons.then(first=event_sentence(step, cause), second=says)
                why = why or reason_for(step, cause, decisions)
            world = self._timeline.world(self._branch, step.position)
            request = world.clients[event.client].recent[0]
            if note := Evidence.newer_value(request.command.key) if request.is_stale else client_note(world, event):
                says = Reasons.then(first=says, second=note)
            if request.is_stale and (decision := self._changed_decision(step.position)):
                return says, decision[1]
        elif isinstance(event, happened.SteppedDown):
            # A server can step down and vote in the same step, and the question may be about the vote.
            vote = next((e for e in step.events if isinstance(e, happened.VoteGranted | happened.VoteRefused)), None)
            if vote is not None:
                says = Reasons.then(first=says, second=event_sentence(step, vote))
                if any(name.field == "voted_for" for name in names):
                    why = reason_for(step, vote, decisions)
        mistake = next((verdict for verdict in decisions if _overrules_raft(verdict)), None)
        return says, mistake or (why.verdict if why is not None else None)


def _overrules_raft(verdict: Verdict) -> bool:
    """Return whether a decision holds only because a variant leaves out a clause."""
    return verdict.holds and any(clause.left_out and not clause.holds for clause in verdict.clauses)


def _server(name: Name) -> ServerId:
    return server_number(name.owner) if name.owner.startswith("S") else NOBODY


def _changes(event: Event, name: Name) -> bool:
    """Return whether an event is of a kind that changes a name, and is about the name's server or client."""
    if not isinstance(event, CHANGED_BY.get(name.field, ())):
        return False
    if isinstance(event, happened.ClientCompleted):
        return name.owner in ("", event.client)
    return _server(name) in (NOBODY, getattr(event, "server", NOBODY))
