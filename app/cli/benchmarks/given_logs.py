"""The share of given logs for which the log editor finds a run or a proof, and the processor time for an answer."""

import tracemalloc
from collections import Counter
from collections.abc import Iterator
from itertools import islice
from statistics import median, quantiles
from time import process_time
from typing import Final

from raft_core.explore.seeded_random import SeededRandom
from raft_core.practice.given_logs.origin import find_origin
from raft_core.practice.histories import Logs, random_histories
from raft_core.practice.impossibilities import find_proofs
from raft_core.sim.scenario import ServerStart

SIZES: Final = ((5, 8, 10, 500), (9, 40, 40, 40))
"""The numbers of servers, terms, entries in a log, and states."""
TARGET_S: Final = 2


def main() -> int:
    """Print a table with a row for the reachable and for the perturbed states of each size."""
    print("Processor time in ms, including the replay. Memory is the peak allocation for the slowest state.")
    print(
        f"{'servers/terms/entries':<22}{'possible':>9}{'impossible':>11}{'undecided':>10}"
        f"{f'decided in {TARGET_S} s':>16}{'median':>8}{'95 %':>7}{'slowest':>9}{'MB':>6}"
    )
    for size, terms, entries, count in SIZES:
        for name, generate in (("reachable", reachable_logs), ("perturbed", perturbed_logs)):
            samples = islice(generate(SeededRandom(1), size, terms, entries), count)
            states = [[ServerStart(server, terms, log=log) for server, log in enumerate(logs, 1)] for logs in samples]
            print(f"{f'{size}/{terms}/{entries} {name}':<22}{_measure(states)}", flush=True)
    return 0


def reachable_logs(random: SeededRandom, size: int, terms: int, entries: int) -> Iterator[Logs]:
    """Yield the logs at the end of random histories."""
    return (history.logs for history in random_histories(random, size, range(terms, terms + 1), entries))


def perturbed_logs(random: SeededRandom, size: int, terms: int, entries: int) -> Iterator[Logs]:
    """Yield reachable logs of which some were then replaced. No simple proof refutes them, so each needs the search."""
    for original in reachable_logs(random, size, terms, entries):
        logs = original
        for _ in range(3 * size):
            server, prefix = random.between(0, size - 1), random.pick(logs)[: random.between(1, entries)]
            log = (prefix + (random.between(1, terms),) * random.between(1, 2))[:entries]
            if not find_proofs(changed := (*logs[:server], log, *logs[server + 1 :])):
                logs = changed
        if logs != original:
            yield logs


def _measure(states: list[list[ServerStart]]) -> str:
    verdicts: Counter[str] = Counter()
    times_ms, in_time = [], 0
    for starts in states:
        start = process_time()
        verdict = find_origin(starts, len(starts)).verdict
        seconds = process_time() - start
        times_ms.append(1_000 * seconds)
        verdicts[verdict] += 1
        in_time += verdict != "undecided" and seconds <= TARGET_S
    slowest = states[times_ms.index(max(times_ms))]
    tracemalloc.start()
    find_origin(slowest, len(slowest))
    _, peak = tracemalloc.get_traced_memory()
    tracemalloc.stop()
    return (
        f"{verdicts['possible']:>9}{verdicts['impossible']:>11}{verdicts['undecided']:>10}"
        f"{in_time / len(states):>16.1%}"
        f"{median(times_ms):>8.0f}{quantiles(times_ms, n=20, method='inclusive')[-1]:>7.0f}{max(times_ms):>9.0f}"
        f"{peak / 1e6:>6.1f}"
    )
