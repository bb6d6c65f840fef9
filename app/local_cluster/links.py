"""The state of the links between servers, which the supervisor sends to each of them."""

from __future__ import annotations

import json
from collections.abc import Sequence
from dataclasses import dataclass, replace
from itertools import permutations
from typing import TYPE_CHECKING

from app.local_cluster.layout import ClusterError
from raft_core.ids import SERVER_NAMES

if TYPE_CHECKING:
    from raft_core.script import Action


@dataclass(slots=True, frozen=True)
class Links:
    """The directions that are `cut`, as (sender, receiver).

    A server that is `muted` still answers, but what it sends when a timer runs out is lost. So it cannot be elected.
    """

    cut: frozenset[tuple[str, str]] = frozenset()
    muted: frozenset[str] = frozenset()

    @classmethod
    def decode(cls, line: bytes) -> Links:
        """Parse the result of `encode`."""
        cut, muted = json.loads(line)
        return cls(frozenset(map(tuple, cut)), frozenset(muted))

    def encode(self) -> bytes:
        """Return the state as a line of JSON."""
        return json.dumps([sorted(self.cut), sorted(self.muted)]).encode() + b"\n"

    def cut_from(self, name: str) -> set[str]:
        """Return the servers to which a server's link is cut in both directions."""
        return {target for source, target in self.cut if source == name and (target, source) in self.cut}

    def describe(self) -> str:
        """Return the cut links as Raft script spells them, such as "S1-S2, S3>S1"."""
        both = [f"{one}-{other}" for one, other in self.cut if one < other and (other, one) in self.cut]
        one_way = [f"{one}>{other}" for one, other in self.cut if (other, one) not in self.cut]
        return ", ".join(sorted(both + one_way))

    def after(self, action: Action, names: Sequence[str]) -> Links:
        """Return the state after `cut`, `isolate`, `partition` or `heal`. Raises ClusterError."""
        # Each server imports this module, and the simulator would take a quarter of its start-up time.
        from raft_core.sim.intervention import CutLink, HealEverything, HealLink, Isolate, Partition

        if isinstance(action, HealEverything):
            return Links()
        cut: set[tuple[str, str]] = set()
        healed: set[tuple[str, str]] = set()
        if isinstance(action, CutLink | HealLink):
            directions = {(SERVER_NAMES[source], SERVER_NAMES[target]) for source, target in action.directions}
            (cut if isinstance(action, CutLink) else healed).update(directions)
        elif isinstance(action, Isolate):
            name = SERVER_NAMES[action.server]
            cut = {link for link in permutations({*names, name}, 2) if name in link}
        elif isinstance(action, Partition):
            if action.clients:
                raise ClusterError("A real cluster's clients reach every server. Name only servers in a partition.")
            side = {SERVER_NAMES[server]: group for group in action.groups for server in group}
            for one, other in permutations(side, 2):
                (healed if side[one] == side[other] else cut).add((one, other))
        if unknown := {name for link in cut | healed for name in link}.difference(names):
            raise ClusterError(f"There is no {min(unknown)}. The servers are {', '.join(names)}.")
        return replace(self, cut=(self.cut | cut) - healed)
