"""Export to Raft script: the setup, the interventions, and the waits between them."""

from collections.abc import Iterator, Sequence

from raft_core.script import format_scenario
from raft_core.sim.scenario import Scenario
from raft_core.sim.step import Step
from raft_core.sim.timeline import Recorded
from raft_core.units import format_duration


def script_text(scenario: Scenario, steps: Sequence[Step], records: Sequence[Recorded], now_us: int) -> str:
    """Return a script that reproduces the run and ends at its last step, at time `now_us`."""
    return "".join(script_parts(scenario, steps, records, now_us))


def script_parts(scenario: Scenario, steps: Sequence[Step], records: Sequence[Recorded], now_us: int) -> Iterator[str]:
    """Yield the text of `script_text` in parts. Steps that are appended after the first part are left out."""
    position, time_us, last = 0, 0, len(steps)
    yield format_scenario(scenario).rstrip("\n") + "\n"
    for record in records:
        yield f"{_wait(steps, position, time_us, record.position - 1, record.time_us)}{record.directive}\n"
        position, time_us = record.position, record.time_us
        end = last if record.count is None else record.position - 1 + record.count
        while record.intervention is None and position < end and steps[position].is_settling:
            position += 1
        if position:
            time_us = max(time_us, steps[position - 1].time_us)
    yield _wait(steps, position, time_us, last, now_us)


def _wait(steps: Sequence[Step], position: int, time_us: int, until_position: int, until_us: int) -> str:
    """Return the `step` or `run` line that advances to just before an intervention, if one is needed."""
    ahead = until_position - position
    if ahead > 0 and steps[until_position - 1].time_us == until_us:
        return f"step {ahead}\n"  # `run` would also execute later steps at the same instant
    return f"run {format_duration(until_us - time_us)}\n" if until_us > time_us else ""
