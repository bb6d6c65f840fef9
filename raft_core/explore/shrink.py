"""Shrinking of counterexamples by delta debugging (Zeller and Hildebrandt, 2002): first acts, then the cluster.

A smaller case is kept if it still violates the same property. Randomness is keyed, so removing an act changes only its
consequences.
"""

from dataclasses import replace
from typing import Any, Final

from raft_core.explore.case import Act, Case, Replay, play, with_servers
from raft_core.machine import WRITES
from raft_core.settings import Settings
from raft_core.sim.intervention import InvokeClient, SetSetting
from raft_core.sim.players import Players

ROUNDS: Final = 600
"""The maximum number of smaller cases to try."""

_PLAIN: Final[tuple[tuple[str, Any], ...]] = (
    ("loss", 0),
    ("duplicate", 0),
    ("pre_vote", False),
    ("check_quorum", False),
    ("leader_stickiness", False),
    ("snapshot_every", 0),
    ("snapshot_trailing", 0),
    ("snapshot_chunk", 16),
    ("parallel_disk", True),
    ("noop", True),
    ("max_append_entries", 64),
    ("max_inflight", 16),
    ("fsync", (0, 0)),
)
"""The simplest value of each setting, which makes a script easier to read."""


def shrink(case: Case, players: Players | None = None, rounds: int = ROUNDS) -> tuple[Case, Replay]:
    """Return the smallest case found and its replay. Raises ValueError if the case has no finding."""
    replay = play(case, players)
    if replay.finding is None:
        raise ValueError("this case finds nothing; there is nothing to make smaller")
    return _Shrinking(case, replay, players, rounds).result()


def with_plain_writes(case: Case, replay: Replay) -> tuple[Case, Replay]:
    """Replace a case's random writes with x = 1, x = 2 and so on, unless the violation depends on them."""
    acts: list[Act] = []
    writes = 0
    for act in case.acts:
        request = act.intervention
        if isinstance(request, InvokeClient) and request.op in WRITES:
            writes += 1
            request = InvokeClient(request.client, "put", "x", str(writes), to=request.to)
        elif isinstance(request, InvokeClient):
            request = replace(request, key="x")
        acts.append(Act(act.steps, request))
    plain = replace(case, acts=tuple(acts))
    result = play(plain)
    return (case, replay) if result.finding is None else (plain, result)


class _Shrinking:
    """The state of a shrink in progress."""

    def __init__(self, case: Case, replay: Replay, players: Players | None, rounds: int) -> None:
        self.case, self.replay = replace(case, acts=replay.acts, tail=replay.tail), replay
        self.players = players
        self.left = rounds

    def result(self) -> tuple[Case, Replay]:
        """Alternate between the reductions until none succeeds."""
        self._remove_acts()
        if not self.case.given:
            self._plain_settings()
            self._fewer_servers()
            self._fewer_clients()
        while self._remove_acts():
            pass
        return self.case, self.replay

    def _keeps(self, smaller: Case) -> bool:
        """Try a smaller case, and keep it if it still violates the property."""
        if self.left <= 0:
            return False
        self.left -= 1
        replay = play(smaller, self.players)
        if replay.finding is None:
            return False
        self.case, self.replay = replace(smaller, acts=replay.acts, tail=replay.tail), replay
        return True

    def _remove_acts(self) -> bool:
        """Remove ever smaller runs of acts, starting from the end (ddmin). Return whether any was removed.

        In a given cluster, the act that sets the variant is kept, because the variant should cause the violation.
        """
        before = len(self.case.acts)
        kept = sum(_changes_rules(act) for act in self.case.acts[:1])
        size = max(1, before // 2)
        while size >= 1 and self.left > 0:
            start = len(self.case.acts) - size
            while start > kept - size:
                low = max(kept, start)
                self._keeps(_without(self.case, low, low + size))
                start = min(start, len(self.case.acts)) - size
            size = size // 2
        return len(self.case.acts) < before

    def _plain_settings(self) -> None:
        for key, value in _PLAIN:
            settings: Settings = self.case.scenario.settings
            if getattr(settings, key) != value:
                fields: dict[str, Any] = {key: value}
                self._keeps(
                    replace(self.case, scenario=replace(self.case.scenario, settings=replace(settings, **fields)))
                )

    def _fewer_servers(self) -> None:
        if self.case.scenario.learners:
            self._keeps(replace(self.case, scenario=replace(self.case.scenario, learners=())))
        while len(self.case.scenario.servers) > 1:
            if not self._keeps(with_servers(self.case, len(self.case.scenario.servers) - 1)):
                return

    def _fewer_clients(self) -> None:
        """Remove the clients that send no request."""
        for client in self.case.scenario.clients:
            rest = tuple(other for other in self.case.scenario.clients if other is not client)
            if not any(act.intervention.directive.startswith(f"client {client.name} ") for act in self.case.acts):
                self._keeps(replace(self.case, scenario=replace(self.case.scenario, clients=rest)))


def _changes_rules(act: Act) -> bool:
    return isinstance(act.intervention, SetSetting) and any(key == "variant" for key, _ in act.intervention.pairs)


def _without(case: Case, start: int, end: int) -> Case:
    """Return the case without a range of acts. Their steps still run."""
    gone, rest = case.acts[start:end], case.acts[end:]
    passed = sum(act.steps for act in gone) + len(gone)
    if rest:
        rest = (Act(rest[0].steps + passed, rest[0].intervention), *rest[1:])
        return replace(case, acts=(*case.acts[:start], *rest))
    return replace(case, acts=case.acts[:start], tail=case.tail + passed)
