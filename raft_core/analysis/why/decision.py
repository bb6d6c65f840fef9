"""The search for the decision without which a harm does not happen.

Most departures from Raft are harmless. So the run is repeated with Raft's rules from just before one of them, starting
with the latest. The decision is a departure at which that prevents the harm, while at the next one it is too late.
"""

from dataclasses import replace

from raft_core.analysis.reruns.other_run import OtherRun
from raft_core.analysis.why.conditions import Reruns
from raft_core.analysis.why.departures import Departure, describe_departures, find_departures, list_departures
from raft_core.analysis.why.model import Harm
from raft_core.analysis.work import Work
from raft_core.ids import ServerId
from raft_core.sim.intervention import ChangeClock, ForceNewCluster, Wipe
from raft_core.sim.timeline import KEEP_EVERY, Recorded


class DecisionSearch:
    """The search for the cause of one harm, among all changed rules or `only` some."""

    def __init__(self, reruns: Reruns, harm: Harm, only: tuple[str, ...] = ()) -> None:
        self._reruns, self._run, self._harm, self._only = reruns, reruns.run, harm, only
        self._records = [each for each in reruns.records if each.position <= harm.position]

    def find_decision(self) -> Work[Departure | None]:
        """Return the decision that caused the harm, or None if no departure from Raft was found to do so."""
        positions, batches = list[int](), list_departures(self._run, self._harm.position)
        # The distance doubles until a departure is early enough, and is then halved.
        late, early = -1, 0
        while True:
            while len(positions) <= early and (batch := next(batches, None)) is not None:
                positions += batch
                yield
            early = min(early, len(positions) - 1)
            if early == late or not self._reruns.has_steps():
                return None
            if (yield from self._is_early_enough(positions[early])):
                break
            late, early = early, max(1, 2 * early)
        while early - late > 1:
            if not self._reruns.has_steps():
                return None
            middle = (late + early) // 2
            is_early = yield from self._is_early_enough(positions[middle])
            late, early = (late, middle) if is_early else (middle, early)
        if (decision := (yield from self._choose_variant(positions[early]))) is None:
            return None
        decision = yield from self._find_first_time(decision)
        return (yield from self._add_others(decision))

    def find_assumption(self) -> Work[Recorded | None]:
        """Return the latest action that breaks one of Raft's assumptions, and without which there is no harm."""
        for record in reversed(self._records):
            is_suspect = self._reruns.has_steps() and isinstance(
                record.intervention, (Wipe, ForceNewCluster, ChangeClock)
            )
            if is_suspect and (
                yield from self._reruns.prevents(self._harm, OtherRun.without(self._run, record.position))
            ):
                return record
        return None

    def _choose_variant(self, position: int) -> Work[Departure | None]:
        """Return the departure that matters, if several variants have one in the same step."""
        departures = self._describe(position)
        for departure in departures if len(departures) > 1 else ():
            if (
                yield from self._reruns.prevents(
                    self._harm, OtherRun.with_raft(self._run, position, departure.variants)
                )
            ):
                return departure
        return next(iter(departures), None)

    def _find_first_time(self, decision: Departure) -> Work[Departure]:
        """Return the first of a series of decisions, because Raft's rule may come too late to undo the earlier ones.

        A stall's series begins after the last action. Otherwise it is the same reply to the same sender in one term,
        since the entry that is at risk was written.
        """
        run, last = self._run, decision.position - 1
        if self._harm.is_stall:
            first = max((each.position for each in self._records if each.position <= last), default=1)
        elif "sender" in decision.did.values:
            first = max(1, last - KEEP_EVERY)
        else:
            return decision
        term = run.world(decision.position).server(decision.server).node.current_term
        for position in find_departures(run, first, min(last, first + 2 * KEEP_EVERY)):
            yield
            has_entry = any(each.node.log.last_index >= self._harm.index for each in run.world(position).members())
            for earlier in self._describe(position) if has_entry else ():
                then = run.world(position).server(earlier.server).node.current_term
                is_same = (earlier.server, earlier.did, then) == (decision.server, decision.did, term)
                if is_same or (self._harm.is_stall and earlier.did.key == decision.did.key):
                    return earlier if (yield from self._is_early_enough(position)) else decision
        return decision

    def _add_others(self, decision: Departure) -> Work[Departure]:
        """Return the first of the same decisions by several servers, such as votes, of which none alone is to blame."""
        run, flight = self._run, self._run.step(decision.position).cause.flight
        if flight is None:
            return decision
        first = max(flight.sent_at_position + 1, decision.position - KEEP_EVERY)
        same: dict[ServerId, Departure] = {}
        for position in find_departures(run, first, min(self._harm.position, decision.position + KEEP_EVERY)):
            if run.step(position).cause.position == flight.sent_at_position:
                same |= {each.server: each for each in describe_departures(run, position) if each.did == decision.did}
                yield
        if len(same) < 2:
            return decision
        earliest, *others = same.values()
        if earliest != decision and not (yield from self._is_early_enough(earliest.position)):
            return decision
        return replace(earliest, others=tuple(each.server for each in others))

    def _describe(self, position: int) -> list[Departure]:
        departures = describe_departures(self._run, position)
        return [each for each in departures if set(self._only) <= set(each.variants)]

    def _is_early_enough(self, position: int) -> Work[bool]:
        return self._reruns.prevents(self._harm, OtherRun.with_raft(self._run, position, self._only))
