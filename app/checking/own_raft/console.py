"""The text that `orbital-raft test` prints: each cause of failure once, and a summary of each stage."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from pathlib import Path
from typing import Final

from app.checking.own_raft.profile import STATE, TIMING, Profile
from app.checking.own_raft.results import Check, FailedCheck
from app.checking.own_raft.running import StageReport
from app.checking.own_raft.stage import SCHEDULES, STAGES, Stage
from app.checking.own_raft.wording import Wording
from app.checking.own_raft.wrong_step import WrongStep
from app.common import shell

STATES: Final = {"passed": "passed", "failed": "FAILED", "incomplete": "INCOMPLETE", "not_attempted": "not attempted"}
COVERAGE: Final = {
    "scripts": ("run of a script", "runs of scripts"),
    "schedules": ("schedule of faults", "schedules of faults"),
    "elections": ("election won", "elections won"),
    "commits": ("commit", "commits"),
    "logs_repaired": ("log repaired", "logs repaired"),
    "crashes": ("crash", "crashes"),
    "snapshots_taken": ("snapshot taken", "snapshots taken"),
    "snapshots_installed": ("snapshot installed", "snapshots installed"),
    "changes": ("membership change", "membership changes"),
    "snapshots_during_changes": ("snapshot during a change", "snapshots during a change"),
}
STORM_SHARE: Final = 0.005
"""The share of all messages from which repeated requests get a remark. A leader that waits for news sends none."""
MIN_STORM: Final = 20
MAX_LISTED: Final = 3
MAX_REPEATS: Final = 12
MAX_FOLDED: Final = 6


class Console:
    """A formatter that remembers what it has shown. `options` are those that a repeated run needs.

    `locate` returns the lines of the program that are responsible for a step. Unless it `names_program`, the
    commands that it suggests rely on finding the project.
    """

    def __init__(
        self,
        command: Sequence[str],
        options: Sequence[str],
        out: Path | None,
        wording: Wording | None = None,
        locate: Callable[[WrongStep], list[str]] = lambda step: [],
        *,
        names_program: bool = True,
    ) -> None:
        self._wording = wording or Wording()
        self._locate = locate
        self._command = command
        self._tested = command if names_program else ()
        self._options = options
        self._out = out
        self._causes: set[str] = set()
        self._shown: set[tuple[str, str]] = set()
        self._deviations: set[str] = set()
        self._steps: set[str] = set()

    def path_of(self, stage: Stage, check: FailedCheck) -> Path | None:
        """Return the file for a failed check's script, or None if there is none."""
        if self._out is None or check.script is None:
            return None
        return self._out / f"{stage.name}-{check.name.replace(' ', '-')}.raft"

    def failure(self, stage: Stage, check: FailedCheck) -> list[str]:
        """Return the lines for a failure, or none if its cause has been shown."""
        is_known = not self._causes.isdisjoint(check.causes)
        self._causes |= check.causes
        if is_known:
            return []
        self._shown.add((stage.name, check.name))
        return ["", *self._failure(stage, check), ""]

    def _failure(self, stage: Stage, check: FailedCheck) -> Iterator[str]:
        yield f"  {stage.name}: {check.says}"
        if check.property is not None:
            yield f"  Broken: {check.property}"
        if check.waits:
            yield f"  Why nothing more happens: {check.waits}"
        if check.step is not None:
            yield f"  Probable cause: {check.cause.says}" if check.cause else f"  It showed up at {check.step.title}."
            rows = [*self._wording.step(check.step), *(("code", line) for line in self._locate(check.step))]
            yield from (f"    {label:<9} {text}" for label, text in rows)
        for line in check.figure_2.splitlines():
            if check.cause is None:
                yield f"  The paper: {line}"
            elif line != check.cause.says and line not in self._steps:
                yield f"  Also wrong: {line}"
            self._steps.add(line)
        yield f"  Found by the check: {_title(check)}"
        if check.rule and check.rule not in check.figure_2:
            yield f"  This check tests: {check.rule}"
        if check.script is not None:
            yield "  The schedule:"
            yield from (f"    {line}" for line in _fold(check.script.splitlines()))
        path = self.path_of(stage, check)
        if path is not None:
            if check.log:
                page = ["import", str(path.with_suffix(".jsonl")), "--out", str(path.with_suffix(".html"))]
                yield f"  To look at it: orbital-raft {shell.join(page)}"
            replay = ["--only", stage.name, "--replay", str(path), *self._tested]
            yield f"  Line by line: orbital-raft test {shell.join(replay)}"
        name = SCHEDULES if check.name.endswith(SCHEDULES) else _title(check)
        one = ["--check", name.replace(" ", "-")] if stage.name != "talk" else []
        again = ["orbital-raft", "test", "--only", stage.name, *one, *self._options]
        if check.script is not None:
            yield f"  Play it in the lab: {shell.join([*again, '--lab', *self._tested])}"
        yield f"  Again: {shell.join([*again, '--out', str(self._out or 'found'), *self._tested])}"

    def stage(self, report: StageReport, profile: Profile) -> Iterator[str]:
        """Yield the lines for a finished stage."""
        stage = report.stage
        yield f"{stage.name:<12} {STATES[report.state]:<14} {stage.title}"
        if report.state == "not_attempted":
            yield f"    Because {report.says}."
        elif report.state == "failed":
            failed = report.failures
            if shown := [_title(check) for check in failed if (stage.name, check.name) in self._shown]:
                yield f"    Shown above: {'; '.join(shown)}."
            if others := [_title(check) for check in failed if (stage.name, check.name) not in self._shown]:
                yield f"    Probably from a cause shown above: {_some(others)}."
            if report.skipped:
                yield f"    Not tested: {_some([_title(check) for check in report.skipped])}."
        elif stage.name == "talk":
            yield from (f"    Some checks will be skipped: {profile.reasons[state]}." for state in _hidden(profile))
            missed = [profile.reasons[name] for name in TIMING if name in profile.lacks]
            yield from (f"    Some checks may not be able to run: {reason}." for reason in missed)
            if "disk" in profile.lacks and "crashes" not in profile.lacks:
                yield "    The program doesn't save anything yet. That's fine until persistence (or with --no-crashes)."
        else:
            yield from self._pass(report)

    def total(self, reports: Sequence[StageReport], *, is_partial: bool) -> Iterator[str]:
        """Yield the last lines: the total, and what to do next. A run `is_partial` if it has left out checks."""
        checks = Counter(check.state for report in reports for check in report.checks)
        counts = [f"{checks['passed']} passed", f"{checks['failed']} failed"]
        if untested := sum(len(report.skipped) for report in reports):
            counts.append(f"{untested} not tested")
        passed = sum(report.state == "passed" for report in reports)
        yield ""
        yield f"Total: {passed} of {len(reports)} stage{'s' * (len(reports) > 1)} passed. Checks: {', '.join(counts)}."
        yield f"Next: {self._next_step(reports, is_partial=is_partial)}"

    def _next_step(self, reports: Sequence[StageReport], *, is_partial: bool) -> str:
        def command(*words: str) -> str:
            return shell.join(["orbital-raft", *words, *(self._tested if words[0] == "test" else self._command)])

        for state, advice in (("failed", "fix the first failure of"), ("incomplete", "let more checks run in")):
            if name := next((report.stage.name for report in reports if report.state == state), None):
                return f"{advice} {name}, and run: {command('test', '--only', name, *self._options)}"
        if left_out := next((report for report in reports if report.state == "not_attempted"), None):
            return f"{left_out.stage.name} was not attempted, because {left_out.says}."
        later = STAGES[[stage.name for stage in STAGES].index(reports[-1].stage.name) + 1 :]
        is_mit = self._command[0].startswith("--")
        # MIT's lab has no membership changes.
        later = tuple(stage for stage in later if not (is_mit and stage.needs == "change"))
        if is_partial:
            return f"run all checks of this stage: {command('test', '--only', reports[-1].stage.name)}"
        if later:
            return f"write {later[0].name}, and run: {command('test', '--stage', later[0].name)}"
        if len(reports) == 1:
            return f"run all stages: {command('test')}"
        if is_mit:
            return "nothing. Your Raft has passed."
        return f"run your Raft as real servers: {command('cluster')}"

    def _pass(self, report: StageReport) -> Iterator[str]:
        if report.state == "incomplete":
            yield f"    {report.says}"
        counts = [(report.coverage[key], names) for key, names in COVERAGE.items() if report.coverage[key]]
        covered = [f"{count:,} {names[count > 1]}" for count, names in counts]
        messages, commits, repeated = (report.coverage[key] for key in ("messages", "commits", "requests_repeated"))
        if commits and report.stage.tests_replication:
            covered.append(f"{messages / commits:,.0f} messages per commit")
        yield f"    Covered: {', '.join(covered)}."
        if repeated > max(MIN_STORM, STORM_SHARE * messages):
            yield (
                f"    A storm of messages, which breaks nothing here: {repeated:,} times, a leader answered a success "
                "with the entries it had just sent. Send more immediately only if the reply has raised matchIndex."
            )
        for reason, titles in _by_reason({_title(check): check.says for check in report.skipped}).items():
            yield f"    Not tested, because {reason}: {'; '.join(titles)}."
        for reason, names in _by_reason(report.unchecked).items():
            yield f"    Not checked, or only in part, because {reason}: {', '.join(names)}."
        for kind, deviation in report.deviations.items():
            if kind not in self._deviations | self._causes:
                self._deviations.add(kind)
                yield f"    Differs from Figure 2, without breaking anything here: {deviation.says}"


def _title(check: Check) -> str:
    return check.title or check.name


def _fold(lines: Sequence[str]) -> Iterator[str]:
    """Yield a script's lines, with a comment in place of many repetitions of the same few lines."""
    start = 0
    while start < len(lines):
        for length in range(2, MAX_FOLDED + 1):
            block, count = lines[start : start + length], 1
            while lines[start + length * count : start + length * (count + 1)] == block:
                count += 1
            if count > MAX_REPEATS:
                yield from (*block, f"# The {length} lines above run {count} times. --out saves the whole script.")
                start += length * count
                break
        else:
            yield lines[start]
            start += 1


def _some(titles: Sequence[str]) -> str:
    more = f"; and {len(titles) - MAX_LISTED} more" if len(titles) > MAX_LISTED else ""
    return "; ".join(titles[:MAX_LISTED]) + more


def _hidden(profile: Profile) -> Iterable[str]:
    """Return the state that a program does not reveal, without what follows from other missing state."""
    follows = {"candidate": "role", "commit": "log"}
    return [state for state in STATE if state in profile.lacks and follows.get(state) not in profile.lacks]


def _by_reason(reasons: Mapping[str, str]) -> dict[str, list[str]]:
    grouped: dict[str, list[str]] = {}
    for name, reason in reasons.items():
        grouped.setdefault(reason, []).append(name)
    return grouped
