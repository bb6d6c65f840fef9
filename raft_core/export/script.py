"""Export to Raft script: the setup, the interventions, the waits between them, and the notes."""

from collections.abc import Iterator, Sequence
from operator import itemgetter
from typing import TypeAlias

from raft_core.notes import NO_NOTES, Notebook, PuzzleTerms, RunNote
from raft_core.script import format_scenario
from raft_core.script.format import format_title
from raft_core.script.notes import AddNote, SetMarks
from raft_core.script.puzzles import SetPuzzle
from raft_core.sim.scenario import Scenario
from raft_core.sim.step import Step
from raft_core.sim.timeline import Recorded
from raft_core.units import format_duration

_Placed: TypeAlias = tuple[int, RunNote | PuzzleTerms]


def script_text(
    scenario: Scenario, steps: Sequence[Step], records: Sequence[Recorded], now_us: int, notebook: Notebook = NO_NOTES
) -> str:
    """Return a script that reproduces the run and ends at its last step, at time `now_us`.

    All notes in `notebook` must be on this run.
    """
    return "".join(script_parts(scenario, steps, records, now_us, notebook))


def script_parts(
    scenario: Scenario, steps: Sequence[Step], records: Sequence[Recorded], now_us: int, notebook: Notebook
) -> Iterator[str]:
    """Yield the text of `script_text` in parts. Steps that are appended after the first part are left out."""
    position, time_us, last = 0, 0, len(steps)
    notes: list[_Placed] = [(each.position, each.note) for each in notebook.notes]
    notes += [(notebook.puzzle_start, notebook.puzzle)] if notebook.puzzle is not None else []
    notes.sort(key=itemgetter(0))
    yield format_title(notebook.title) + format_scenario(scenario).rstrip("\n") + "\n"
    for record in records:
        yield f"{_advance(steps, notes, position, time_us, record.position - 1, record.time_us)}{record.directive}\n"
        position, time_us = record.position, record.time_us
        end = last if record.count is None else min(last, record.position - 1 + record.count)
        while record.intervention is None and position < end and steps[position].is_settling:
            position += 1
        if position:
            time_us = max(time_us, steps[position - 1].time_us)
    yield _advance(steps, notes, position, time_us, last, now_us)
    if notebook.marks:
        yield f"{SetMarks(notebook.marks).directive}\n"


def _advance(
    steps: Sequence[Step], notes: list[_Placed], position: int, time_us: int, until_position: int, until_us: int
) -> str:
    """Return the lines that advance to just before an intervention. The notes on the way are removed from `notes`."""
    lines = ""
    while notes and notes[0][0] <= until_position:
        place, note = notes.pop(0)
        if place > position:
            lines += f"step {place - position}\n"
            position, time_us = place, steps[place - 1].time_us
        # A note within a `settle` follows it, because two shorter ones would be a different run.
        action = AddNote(note, position - place) if isinstance(note, RunNote) else SetPuzzle(note)
        lines += f"{action.directive}\n"
    return lines + _wait(steps, position, time_us, until_position, until_us)


def _wait(steps: Sequence[Step], position: int, time_us: int, until_position: int, until_us: int) -> str:
    """Return the `step` or `run` line that advances to just before an intervention, if one is needed."""
    ahead = until_position - position
    if ahead > 0 and steps[until_position - 1].time_us == until_us:
        return f"step {ahead}\n"  # `run` would also execute later steps at the same instant
    return f"run {format_duration(until_us - time_us)}\n" if until_us > time_us else ""
