"""The second part of `orbital-raft bench --timing`: how the analyses of long runs delay the learner's own commands."""

import asyncio
from time import perf_counter, process_time
from typing import Final

from app.cli.benchmarks.learner import Learner

FAULTS: Final = (
    *("partition S1 S2 | {others}", "client c1 put x 1 to=S1", "client c2 put x 2 to=S3", "heal"),
    *("crash S3", "crash S4", "client c3 put x 3", "restart S3", "restart S4", "isolate S5", "heal"),
)
HARM: Final = (
    *("run 10s", "timeout S1", "run 5s", "set variant=commits_alone", "client c4 put w 0 to=S1", "run 3s"),
    *("isolate S1", "client c4 put w 1 to=S1", "run 15s", "heal", "run 13s"),
)
RUNS: Final = ((5, "off", 10), (5, "2", 1), (9, "2", 1))
"""The servers, the background load and the repetitions of `FAULTS` of each run."""
STEP_EVERY_S: Final = 0.02
ABANDON_AFTER_S: Final = 0.1
WATCH_S: Final = 0.5


async def measure_waiting() -> None:
    """Print the figures of each run."""
    for count, load, rounds in RUNS:
        servers = [f"S{number}" for number in range(1, count + 1)]
        faults = (each.format(others=" ".join(servers[2:])) for each in FAULTS * rounds)
        learner = Learner(f"cluster {' '.join(servers)} seed=1 timing=classroom load={load}")
        cut = await learner.play([*(line for fault in faults for line in ("run 5s", fault)), *HARM])
        harm = learner.room.session.checks(learner.room.branch).findings[-1].position
        print(f"{count} servers, load={load}, {learner.room.branch.last_position:,} events")

        began = process_time()
        await learner.ask(type="sweep", action=cut)
        print(f"  the first bands take {process_time() - began:.2f} s of processor time")
        print(f"  an abandoned explanation uses {1_000 * await _abandon(learner, harm):.0f} ms more")
        for kind, position in (("explain", harm), ("diagnose", cut)):
            began, slowest_s = process_time(), await _step_during(learner, type=kind, position=position)
            print(f"  `{kind}` takes {process_time() - began:.1f} s, and a step at most {1_000 * slowest_s:.0f} ms")


async def _abandon(learner: Learner, position: int) -> float:
    """Return the processor time that is used after a request for an explanation has been cancelled."""
    asking = asyncio.create_task(learner.ask(type="explain", position=position))
    await asyncio.sleep(ABANDON_AFTER_S)
    asking.cancel()
    began = process_time()
    await asyncio.sleep(WATCH_S)
    return process_time() - began


async def _step_during(learner: Learner, **frame: object) -> float:
    """Take steps until an analysis is complete, and return the seconds of the slowest, from when it was due."""
    asking, slowest_s = asyncio.create_task(learner.ask(**frame)), 0.0
    while not asking.done():
        due = perf_counter() + STEP_EVERY_S
        await asyncio.sleep(STEP_EVERY_S)
        await learner.step()
        slowest_s = max(slowest_s, perf_counter() - due)
    await asking
    return slowest_s
