"""The choice of the one decision that a step's picture shows."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from typing import Literal, TypeAlias

from raft_core.analysis.decisions.texts import UNCHECKED, Decides, Remarks, Unchecked
from raft_core.event import Event, ReadServed, SnapshotStarted
from raft_core.explain import ClauseVerdict, Verdict
from raft_core.ids import ServerId, server_name, server_names, server_number
from raft_core.marks import MarkedValue, Marking
from raft_core.messages import AppendEntries, AppendEntriesReply, Message
from raft_core.node import Node
from raft_core.phrase import Phrase, Text, translatable
from raft_core.role import NEVER, Follower, Leader
from raft_core.rules.append_entries import Merge, merge
from raft_core.sim.step import Step
from raft_core.sim.world import World

Look: TypeAlias = Literal["yes", "no", "change", "remark", "message"]
DecisionKind: TypeAlias = Literal["vote", "entries", "retry", "commit", "follower_commit", "term", "read", "snapshot"]


@dataclass(slots=True, frozen=True)
class MarkedLabel:
    """A decision or a remark. Its `reason` is about the `marks` that a clause has read, and about its `context`."""

    look: Look
    says: Phrase
    reason: Phrase | None = None
    marks: tuple[MarkedValue, ...] = ()
    context: tuple[MarkedValue, ...] = ()


@dataclass(slots=True, frozen=True)
class MarkedDecision:
    """A server's decision about a `message`, if it had one. It `is_routine` if it has changed nothing."""

    kind: DecisionKind
    server: ServerId
    message: Message | None
    labels: Sequence[MarkedLabel]
    is_routine: bool = False


def list_decisions(before: World, step: Step, verdicts: Sequence[Verdict]) -> list[MarkedDecision]:
    """Return the decisions among the verdicts of a step, the most important one first."""
    message = step.cause.flight.message if step.cause.flight is not None else None
    found: list[MarkedDecision] = []
    for name in dict.fromkeys(verdict.server for verdict in verdicts if verdict.server):
        if (server := before.servers[server_number(name)]) is not None:
            received = message if message is not None and message.target == server.id else None
            found += _ServerDecisions(before, server.node, received, step.events, verdicts).list_all()
    return sorted(found, key=lambda decision: decision.is_routine)


def find_reference_decision(
    world: World, before: Node, message: Message | None, verdicts: Sequence[Verdict]
) -> MarkedDecision | None:
    """Return what Raft decides in the place of a student's program, whose nextIndex is unknown, and say so."""
    verdicts = [verdict for verdict in verdicts if verdict.rule not in ("next_index_after_conflict", "needs_snapshot")]
    decisions = _ServerDecisions(world, before, message, (), verdicts).list_all()
    if (found := min(decisions, key=lambda decision: decision.is_routine, default=None)) is None:
        return None
    labels = [
        label if label.look == "remark" else replace(label, says=Decides.by_raft(label.says)) for label in found.labels
    ]
    return replace(found, labels=labels)


def find_deciding_clause(verdict: Verdict) -> ClauseVerdict:
    """Return the clause that has refused, or else one that a changed rule left out and that would have, or the last."""
    refusing = [clause for clause in verdict.clauses if not clause.holds]
    return verdict.clauses[-1] if not verdict.holds or not refusing else refusing[0]


def _label(is_yes: bool, decision: Phrase, clause: ClauseVerdict) -> MarkedLabel:
    marking = clause.marking or Marking(None, ())
    if not clause.left_out:
        reason = marking.label or clause.says
    elif clause.name in UNCHECKED:
        reason = UNCHECKED[clause.name]()
    else:
        reason = Unchecked.anything(translatable(clause.question))
    return MarkedLabel("yes" if is_yes else "no", decision, reason, marking.marks, marking.context)


def _remark(says: Phrase, servers: Sequence[ServerId], index: int) -> MarkedLabel:
    return MarkedLabel("remark", says, context=tuple(MarkedValue("copy", server, index) for server in servers))


class _ServerDecisions:
    """The verdicts of one server in a step. `node` is that server before the step, and `world` has the others."""

    def __init__(
        self, world: World, node: Node, message: Message | None, events: Sequence[Event], verdicts: Sequence[Verdict]
    ) -> None:
        self.world, self.node, self.message, self.events = world, node, message, events
        self.own = [verdict for verdict in verdicts if verdict.server == node.name]
        self.last = {verdict.rule: verdict for verdict in self.own}

    def list_all(self) -> list[MarkedDecision]:
        """Return the decisions in the order of their importance. A leader that steps down does so before the first."""
        found, down = list(self._list_others()), list(self._step_down())
        if found and down and isinstance(self.node.role, Leader):
            return [replace(found[0], labels=[*down[0].labels, *found[0].labels], is_routine=False), *found[1:]]
        return [*found, *down]

    def _list_others(self) -> Iterator[MarkedDecision]:
        served = any(isinstance(event, ReadServed) for event in self.events)
        # The commit of a joint configuration is followed by a look at the entry that ends it.
        commits = [verdict for verdict in self.own if verdict.rule == "may_commit"]
        commit = next((verdict for verdict in commits if verdict.holds), self.last.get("may_commit"))
        yield from self._vote()
        yield from self._snapshot()
        if served:
            yield from self._read()
        yield from self._entries()
        if commit is not None and commit.holds:
            yield self._commit(commit)
        if not served:
            yield from self._read()
        if commit is not None and not commit.holds:
            yield self._commit(commit)
        yield from self._retry()

    def _decision(self, kind: DecisionKind, *labels: MarkedLabel, is_routine: bool = False) -> MarkedDecision:
        return MarkedDecision(kind, self.node.id, self.message, labels, is_routine)

    def _say(self, text: Text, **values: int | str) -> Phrase:
        """Fill in a text, which may name the deciding `server` and the `other` one that sent the message."""
        known = {"server": self.node.name, "other": server_name(self.message.source) if self.message else "", **values}
        return text(**{field: known[field] for field in text.fields})

    def _judge(self, verdict: Verdict, yes: Text, no: Text, **values: int | str) -> MarkedLabel:
        return _label(verdict.holds, self._say(yes if verdict.holds else no, **values), find_deciding_clause(verdict))

    def _vote(self) -> Iterator[MarkedDecision]:
        if verdict := self.last.get("may_grant_vote"):
            yield self._decision("vote", self._judge(verdict, Decides.votes, Decides.refuses_vote))
        elif verdict := self.last.get("may_grant_pre_vote"):
            yield self._decision("vote", self._judge(verdict, Decides.grants_pre_vote, Decides.refuses_pre_vote))
        elif verdict := self.last.get("hears_candidate"):
            yield self._decision("vote", self._judge(verdict, Decides.ignores_candidate, Decides.ignores_candidate))

    def _step_down(self) -> Iterator[MarkedDecision]:
        if (verdict := self.last.get("stays_in_office")) and not verdict.holds:
            yield self._decision(
                "term", replace(self._judge(verdict, Decides.stays, Decides.steps_down), look="change")
            )
        elif (verdict := self.last.get("steps_down")) and not isinstance(self.node.role, Follower):
            says = self._say(Decides.steps_down if verdict.holds else Decides.stays)
            yield self._decision("term", replace(_label(False, says, find_deciding_clause(verdict)), look="change"))

    def _entries(self) -> Iterator[MarkedDecision]:
        """Yield the consistency check, with what it has deleted, and the follower's new commitIndex."""
        request, verdict = self.message, self.last.get("accepts_entries")
        if verdict is None or not isinstance(request, AppendEntries):
            return
        texts = (
            (Decides.accepts, Decides.rejects)
            if request.entries
            else (Decides.accepts_heartbeat, Decides.rejects_heartbeat)
        )
        labels, is_changed = [self._judge(verdict, *texts)], False
        if (merging := self.last.get("merged_log")) and isinstance(merged := merging.chosen, Merge):
            is_changed = merged.keep < self.node.log.last_index or merged.skip < len(request.entries)
            has_conflict = merge(self.node, request).keep < self.node.log.last_index
            labels += self._merge(merging.clauses[0], merged, keeps_conflict=has_conflict)
        commit = list(self._follower_commit())
        # A heartbeat is news if it is the first from its leader, or leaves entries that the leader doesn't know of.
        is_news = self.node.leader_id != request.source or self.node.log.last_index > request.last_index
        is_routine = verdict.holds and not (request.entries or is_changed or is_news)
        check = self._decision("entries", *labels, is_routine=is_routine)
        yield from [check, *commit] if is_changed else [*commit, check]

    def _merge(self, clause: ClauseVerdict, merged: Merge, *, keeps_conflict: bool) -> Iterator[MarkedLabel]:
        first, last = max(merged.keep, self.node.log.base_index) + 1, self.node.log.last_index
        if first <= last:
            entries = Decides.entry(first) if first == last else Decides.entries(first=first, last=last)
            label = _label(False, self._say(Decides.deletes, entries=entries), clause)
            deleted = MarkedValue("term_at", self.node.id, first, self.node.log.term_at(first))
            yield replace(label, context=(deleted,))
        elif keeps_conflict:
            yield _label(True, self._say(Decides.keeps_conflict), clause)

    def _follower_commit(self) -> Iterator[MarkedDecision]:
        verdict, before = self.last.get("follower_commit_index"), self.node.commit_index
        if verdict is not None and verdict.chosen != before:
            says = self._say(Decides.learns_commit, before=before, after=verdict.value)
            yield self._decision("follower_commit", _label(True, says, verdict.clauses[0]))

    def _retry(self) -> Iterator[MarkedDecision]:
        verdict, reply, role = self.last.get("next_index_after_conflict"), self.message, self.node.role
        if verdict is not None and isinstance(reply, AppendEntriesReply) and isinstance(role, Leader):
            progress = role.progress[reply.source]
            after = max(progress.match_index + 1, int(verdict.value))
            says = self._say(Decides.goes_back, before=progress.next_index, after=after)
            yield self._decision("retry", replace(_label(False, says, verdict.clauses[0]), look="change"))

    def _commit(self, verdict: Verdict) -> MarkedDecision:
        """Return the copies that a leader has counted, and the entry's term if it matters."""
        index, counted, deciding = (
            int(verdict.operands["tally.subject"]),
            verdict.clauses[0],
            find_deciding_clause(verdict),
        )
        if deciding.holds or deciding is counted:
            # The rule looks at the first uncommitted entry, although the reply may have been about a later one.
            waits = Decides.cannot_commit_first if index < self.node.log.last_index else Decides.cannot_commit
            says = self._say(Decides.commits if verdict.holds else waits, index=index)
            labels = [_label(verdict.holds, says, counted)]
        else:
            labels = [
                _label(True, Decides.has_enough(index), counted),
                self._judge(verdict, Decides.commits, Decides.cannot_commit, index=index),
            ]
        labels += self._remark_on_copies(index, labels[0], is_enough=counted.holds)
        # A leader's own write is never enough by itself, and the user wants to see the new entry.
        return self._decision("commit", *labels, is_routine=self.message is None and not counted.holds)

    def _remark_on_copies(self, index: int, count: MarkedLabel, *, is_enough: bool) -> Iterator[MarkedLabel]:
        """Say where the logs on the screen differ from what the leader has counted."""
        own, counted = self.node.id, {mark.server for mark in count.marks}
        # The leader may have appended the entry in this step, and then no other log has it.
        log = self.node.log
        holders = {each.id for each in self.world.members() if each.node.log.shares_entry(log, index)}
        holders |= {each.id for each in self.world.members() if each.node.log.base_index > index} | {own}
        voters = {server for server in holders if self.node.configuration.is_voter(server)}
        missing, unknown = sorted(counted - holders), sorted(voters - counted - {own})
        if missing:
            yield _remark(Remarks.missing_copy(servers=server_names(missing), leader=self.node.name), missing, index)
        if not is_enough and own in voters - counted:
            yield _remark(Remarks.unwritten_copy(self.node.name), [own], index)
        if not is_enough and unknown:
            text = Remarks.unknown_copies if unknown[1:] else Remarks.unknown_copy
            yield _remark(text(servers=server_names(unknown), leader=self.node.name), unknown, index)

    def _read(self) -> Iterator[MarkedDecision]:
        """Yield the checks of the first read that was decided on."""
        lease, known, confirmed, applied = (
            next((verdict for verdict in self.own if verdict.rule == rule), None)
            for rule in ("holds_lease", "knows_commit_index", "confirms_read", "may_serve_read")
        )
        if known is not None and not known.holds:
            checks = [known]
        elif lease is not None and lease.holds:
            checks = [lease, *([known] if known and not find_deciding_clause(known).holds else [])]
        else:
            checks = [each for each in (lease, confirmed, applied) if each is not None]
        if not checks:
            return
        answers = Decides.grants_read if checks[-1] is confirmed else Decides.answers_read
        labels = [self._judge(checks[-1], answers, Decides.holds_read)]
        for earlier in checks[:-1]:
            label = self._judge(earlier, Decides.still_leads, Decides.needs_confirmation)
            labels.insert(-1, label)
        if known is not None and known.holds and not find_deciding_clause(known).holds and known not in checks:
            labels.append(self._judge(known, Decides.takes_read_index, Decides.holds_read))
        if (alone := self.last.get("follower_read_index")) and alone.chosen != NEVER:
            labels.append(_label(True, self._say(Decides.takes_read_index), alone.clauses[0]))
        yield self._decision("read", *labels)

    def _snapshot(self) -> Iterator[MarkedDecision]:
        for verdict in self.own:
            if verdict.rule == "needs_snapshot":
                yield from self._send_snapshot(verdict, self.events[verdict.events_before :])
            elif verdict.rule == "retains_entries":
                says = self._say(Decides.keeps_entries if verdict.holds else Decides.discards_log)
                yield self._decision("snapshot", _label(True, says, find_deciding_clause(verdict)))
            elif verdict.rule == "installs_snapshot" and not verdict.holds:
                yield self._decision(
                    "snapshot", self._judge(verdict, Decides.ignores_snapshot, Decides.ignores_snapshot)
                )

    def _send_snapshot(self, verdict: Verdict, later: Sequence[Event]) -> Iterator[MarkedDecision]:
        start, needed = (mark.index for mark in (verdict.clauses[0].marking or Marking(None, ())).marks)
        started = next((event for event in later if isinstance(event, SnapshotStarted)), None)
        if verdict.holds and started is not None:
            label = _label(
                True, self._say(Decides.sends_snapshot, other=server_name(started.follower)), verdict.clauses[0]
            )
            gap = MarkedValue("index", started.follower, needed + 1)
            yield self._decision("snapshot", replace(label, context=(gap,)))
        elif needed < start:
            yield self._decision("snapshot", _label(False, self._say(Decides.sends_no_snapshot), verdict.clauses[0]))
