"""The stages and the check that the options of `orbital-raft test` select."""

from __future__ import annotations

from app.checking.own_raft.stage import SCHEDULES, STAGES, Stage, scenes


class SelectionError(ValueError):
    """An option names no stage or check. The message lists the names that are allowed."""


def select(until: str | None, only: str | None, check: str | None) -> tuple[tuple[Stage, ...], str]:
    """Return the stages to run, and the name of the only check or "" for all. Raises SelectionError."""
    stages: tuple[Stage, ...] = STAGES
    if only is not None:
        stages = (STAGES[_index("--only", only)],)
    elif until is not None:
        stages = STAGES[: _index("--stage", until) + 1]
    if check is None:
        return stages, ""
    titles = {name: title for stage in stages for name, title in _checks(stage).items()}
    wanted = check.replace("-", " ").lower()
    exact = [name for name, title in titles.items() if wanted in (name, title.lower())]
    found = exact or [name for name, title in titles.items() if wanted in name or wanted in title.lower()]
    if len(found) != 1:
        problem = "fits several checks" if found else "is not a check; the checks are"
        names = "".join(f"\n  {titles[name].replace(' ', '-')}" for name in found or titles)
        raise SelectionError(f"--check: {check!r} {problem}:{names}")
    return tuple(stage for stage in stages if found[0] in _checks(stage)), found[0]


def _index(option: str, name: str) -> int:
    names = [stage.name for stage in STAGES]
    if name not in names:
        raise SelectionError(f"{option}: {name!r} is no stage; stages are {', '.join(names)}")
    return names.index(name)


def _checks(stage: Stage) -> dict[str, str]:
    """Return the titles of a stage's checks by name."""
    return {scene.name: scene.title for scene in scenes(stage.name)} | ({SCHEDULES: SCHEDULES} if stage.faults else {})
