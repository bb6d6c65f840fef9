"""The output of `orbital-raft run --timing`: one line for each band of an action's moments."""

from app.cli.files import print_error
from raft_core.analysis.reruns.run import Run
from raft_core.analysis.sweep.row import BandRow
from raft_core.analysis.sweep.subjects import list_subjects
from raft_core.analysis.sweep.sweep import Sweep, find_gesture, list_gestures
from raft_core.analysis.work import finish
from raft_core.script import Outcome
from raft_core.script.telling import clock


def print_sweep(name: str, outcome: Outcome, position: int, chosen: int | None) -> bool:
    """Print the bands for the action at a position. Return False if it can't be moved, or lacks the chosen subject."""
    run = Run.judge(outcome.session, outcome.branch)
    try:
        gesture = find_gesture(run, position)
    except ValueError as error:
        movable = ", ".join(f"{each[-1].position} ({each[-1].directive})" for each in list_gestures(run))
        print_error(f"{name}: event {position} can't be moved. {error} This run has: {movable or 'none'}")
        return False
    subjects = finish(list_subjects(run, gesture[-1].position))
    names = {each.position: f"{each.position} ({each.name})" for each in subjects}
    subject = next((each for each in subjects if chosen in (None, each.position)), None)
    if subject is None:
        print_error(
            f"{name}: event {chosen} isn't a subject near this action. Choose from: {', '.join(names.values())}"
        )
        return False
    sweep = Sweep(run, gesture, subject)
    finish(sweep.fill())
    action = "; ".join(each.directive for each in gesture)
    print(f"Moving '{action}' from {clock(gesture[0].time_us)}. The subject is {subject.name}.")
    for row in sweep.rows:
        _print_row(row, "With the changed rule" if len(sweep.rows) > 1 and not row.is_raft else "With Raft")
    print(f"Each run ends when the cluster has settled, at the latest at {_format(sweep.deadline_us)}.")
    if others := [text for each, text in names.items() if each != subject.position]:
        print(f"Other subjects for --subject: {', '.join(others)}")
    return True


def _print_row(row: BandRow, title: str) -> None:
    coverage = "only a sample" if row.is_sample else "every gap between two events"
    print(f"{title} (moments tried: {len(row.outcomes)}, {coverage}):")
    for band in row.bands:
        harm = "Harm: " if band.outcome.harm else ""
        border = f" [Border: {band.border}]" if band.border else ""
        print(f"{_format(band.start_us):>9}  {_format(band.end_us):>8}  {harm}{band.outcome.says}{border}")


def _format(time_us: int) -> str:
    """Format a time to the nearest millisecond."""
    return clock(time_us + 500)
