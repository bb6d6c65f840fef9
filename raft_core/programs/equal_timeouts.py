"""Detection of servers that split every vote because they draw the same election timeouts.

The timeouts are measured from one election to the next, so a program may keep time in any way. Equal seeds also
show in the times that the servers draw, even after the servers have got out of step.
"""

from collections import defaultdict
from typing import Final

from raft_core.ids import ServerId, server_names
from raft_core.phrase import listed
from raft_core.programs.comparison import TIMER
from raft_core.programs.exchange import Compared, Deviation, Exchange
from raft_core.role import CANDIDATE

MIN_TIES: Final = 6
"""The number of consecutive terms with equal timeouts that chance does not explain, even with a coarse tick."""
MIN_DRAWS: Final = 3
"""The number of different times that servers have to draw in the same order, and of the split votes that it causes."""
_RULE: Final = (
    "Random election timeouts end a split vote only if each server draws its own (5.2). Give the timer the whole "
    "range, or seed your generator differently on each server."
)


class EqualTimeouts:
    """The times at which the servers of a run stood for election."""

    def __init__(self) -> None:
        # The answer that began each candidacy, by term and server.
        self._candidacies: dict[int, dict[ServerId, Exchange]] = defaultdict(dict)
        self._draws: dict[ServerId, list[int]] = defaultdict(list)
        self._is_reported = False

    def note(self, exchange: Exchange) -> Deviation | None:
        """Record an answer, and return the one since which the candidates have waited equally long, if any."""
        node, span = exchange.after, exchange.moment.answer.timers.get("election")
        if span is not None and span[0] == span[1] and len(self._draws[node.id]) < MIN_DRAWS:
            self._draws[node.id].append(span[0])
        if self._is_reported or node.role.kind != CANDIDATE or node.current_term <= exchange.before.current_term:
            return None
        self._candidacies[node.current_term][node.id] = exchange
        # Some candidates of the current term may be yet to stand.
        terms = range(node.current_term - MIN_TIES - 1, node.current_term - 1)
        timeouts = [self._find_common_timeout(term) for term in terms]
        if all(timeouts):
            return self._report(
                self._candidacies[terms[0]], f"in each of the terms {terms[0]} to {terms[-1]}", timeouts
            )
        splits = [each for term, each in self._candidacies.items() if len(each) > 1 and term < node.current_term]
        if len(splits) >= MIN_DRAWS and len(set(draws := self._draws[node.id])) == MIN_DRAWS:
            tied = {server: first for server, first in splits[0].items() if self._draws[server] == draws}
            if len(tied) > 1:
                return self._report(tied, "since they started, so they have the same seed", draws)
        return None

    def _report(self, candidacies: dict[ServerId, Exchange], when: str, timeouts: list[int]) -> Deviation:
        self._is_reported = True
        names, times = server_names(sorted(candidacies)), listed([f"{each / 1000:g}" for each in timeouts])
        differs = f"{names} drew the same election timeouts {when}: {times} ms"
        row = Compared(TIMER, "the same on each server", "a random time for each server")
        return Deviation(candidacies[min(candidacies)], row, differs, _RULE, "equal timeouts", is_cautious=True)

    def _find_common_timeout(self, term: int) -> int:
        """Return how long each of a term's candidates waited for its next election, or 0 unless several agree."""
        stood, again = self._candidacies[term], self._candidacies[term + 1]
        if len(stood) < 2 or stood.keys() != again.keys():
            return 0
        waits = {int(again[server].input["now"] - stood[server].input["now"]) for server in stood}
        return waits.pop() if len(waits) == 1 else 0
