"""`orbital-raft bench --timing`: how fast *Earlier or later?* responds, and how much it delays other rooms."""

import asyncio
from statistics import median
from time import perf_counter
from typing import Final

from app.cli.benchmarks.learner import Learner
from app.cli.benchmarks.waiting import measure_waiting
from app.common.memory import ServerCollector, tune_garbage_collector
from app.lab.live.room import Room

SET_UP: Final = "cluster S1 S2 S3 S4 S5 seed={seed} timing=classroom variant=commits_alone"
MOVES: Final = ("timeout S1", "run 3s", "client c1 put x 1", "run 600ms", "isolate S1", "run 8s")
STUDENTS: Final = 30
DRAGGED_MOMENTS: Final = 40
ACTION_EVERY_S: Final = 0.05


class _Learner(Learner):
    """A learner whose run has a cut in its past."""

    def __init__(self, seed: int) -> None:
        super().__init__(SET_UP.format(seed=seed))
        self._action = 0

    async def prepare(self) -> None:
        self._action = await self.play(MOVES)

    async def sweep(self) -> list[float]:
        """Return the seconds until each reply, up to the complete one."""
        began, times = perf_counter(), list[float]()
        while not (await self.ask(type="sweep", action=self._action))["is_complete"]:
            times.append(perf_counter() - began)
        return [*times, perf_counter() - began]

    async def drag(self) -> list[float]:
        """Return the seconds that the runs of some moments take."""
        bands = (await self.ask(type="sweep", action=self._action))["rows"][0]["bands"]
        start_us, end_us, times = bands[0]["start_us"], bands[-1]["end_us"], []
        for time_us in range(start_us, end_us, (end_us - start_us) // DRAGGED_MOMENTS):
            began = perf_counter()
            await self.ask(type="preview_move", action=self._action, time_us=time_us)
            times.append(perf_counter() - began)
        return times


class _NoRooms(list[Room]):
    """A registry in which no room ever closes, so that no full collection is due."""

    closed = 0


def main() -> int:
    """Time one learner's sweep and drag, a presenter's actions while a class sweeps, and then longer runs."""
    tune_garbage_collector()
    asyncio.run(_measure())
    return 0


async def _measure() -> None:
    # A server collects garbage in small portions, and its pauses are part of the delay.
    collector = asyncio.create_task(ServerCollector(_NoRooms).run())
    alone, presenter, *students = (_Learner(seed) for seed in range(STUDENTS + 2))
    for learner in (alone, presenter, *students):
        await learner.prepare()
    replies, drags = await alone.sweep(), await alone.drag()
    print(f"first bands after {replies[0]:.2f} s, and all after {replies[-1]:.2f} s")
    print(f"a dragged moment takes {1_000 * median(drags):.0f} ms, and the slowest {1_000 * max(drags):.0f} ms")

    sweeping, delays = asyncio.gather(*(each.sweep() for each in students)), list[float]()
    while not sweeping.done():
        began = perf_counter()
        await asyncio.sleep(ACTION_EVERY_S)
        await presenter.ask(type="intervene", directive="heal" if len(delays) % 2 == 0 else "isolate S1", position=None)
        delays.append(perf_counter() - began - ACTION_EVERY_S)
    slowest_s = max(times[-1] for times in sweeping.result())
    print(
        f"{STUDENTS} sweeps at once take {slowest_s:.1f} s, and delay an action by at most {1_000 * max(delays):.0f} ms"
    )
    await measure_waiting()
    collector.cancel()
