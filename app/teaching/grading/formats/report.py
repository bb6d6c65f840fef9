"""A student's grade report, as a self-contained, printable HTML page."""

from __future__ import annotations

from base64 import b64encode
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import datetime, tzinfo
from functools import cache, partial
from hashlib import sha256
from pathlib import Path
from typing import Final

from app.common.data import data_folder
from app.common.languages import ENGLISH, Words, load_languages
from app.common.templates import Templates
from app.learning.judging.results import ClusterAction, Result, text_of_note
from app.learning.lessons.model import Scenario
from app.teaching.grading.formats.telling import number, seconds, without_spoilers
from app.teaching.grading.naming import Naming
from app.teaching.grading.sheet import Sheet

POLICY: Final = (
    "default-src 'none'; script-src 'nonce-{nonce}'; style-src 'nonce-{nonce}'; img-src data:; base-uri 'none'"
)
SHEETS: Final = ("tokens", "base", "top", "pages", "report")
ACTIONS_SHOWN: Final = 12
MAX_ACTIONS: Final = 1_000
HUES: Final = 6
CLOSE: Final = 7.0
"""The width of a pin on a narrow screen, in percent of the timeline."""


@dataclass(slots=True, frozen=True)
class TimelineMark:
    """A marker on a run's timeline. `at` and `width` are percentages of the timeline's width."""

    at: float
    width: float = 0
    label: str = ""
    kind: str = ""


@dataclass(slots=True, frozen=True)
class ScenarioSection:
    """The report section for one scenario. `replay` is the URL of its replay page, or empty."""

    scenario: Scenario
    result: Result
    replay: str
    points: float
    possible: float
    goals: Mapping[str, float]
    answers: Mapping[str, float]
    pins: tuple[TimelineMark, ...]
    bands: tuple[TimelineMark, ...]
    ticks: tuple[TimelineMark, ...]
    actions: tuple[ClusterAction, ...]
    attack: tuple[ClusterAction, ...]
    """The actions of the run in which the student broke the rule that `result` repairs."""

    @property
    def digest(self) -> str:
        """The abbreviated digest of the run."""
        digest = self.result.digest
        return f"sha256 {digest[:4]} {digest[4:8]} … {digest[-4:]}"


@dataclass(slots=True, frozen=True)
class LessonSection:
    """The part of a report for one sheet. Among several, each has a `label`, and a `prefix` for the IDs of elements."""

    sheet: Sheet
    parts: Sequence[ScenarioSection]
    missing: Sequence[Scenario]
    label: str = ""
    prefix: str = ""


def report_page(sheet: Sheet, naming: Naming, replays: Mapping[str, str] | None = None, words: Words = ENGLISH) -> str:
    """Render a student's report. `replays` maps scenario IDs to the URLs of their replay pages."""
    return _render([_section(sheet, replays or {})], sheet.assignment.title, naming, words)


def combined_report_page(sheets: Sequence[Sheet], title: str, naming: Naming) -> str:
    """Render one student's sheets of several lessons as one report, with the sum of their points."""
    if len(sheets) == 1:
        return report_page(sheets[0], naming)
    lessons = [
        replace(_section(sheet, {}), label=sheet.assignment.title, prefix=f"lesson{number}-")
        for number, sheet in enumerate(sheets, 1)
    ]
    return _render(lessons, title, naming, ENGLISH)


def _section(sheet: Sheet, replays: Mapping[str, str]) -> LessonSection:
    parts = [
        _part(sheet, scenario, without_spoilers(scenario, result), replays.get(scenario.id, ""))
        for scenario, result in sheet.scenarios
        if result is not None
    ]
    return LessonSection(sheet, parts, [scenario for scenario, result in sheet.scenarios if result is None])


def _render(lessons: Sequence[LessonSection], title: str, naming: Naming, words: Words) -> str:
    static, sheets = data_folder("static"), [each.sheet for each in lessons]
    name, score = naming.shown(sheets[0].student), sum(each.score for each in sheets)
    digests = [part.result.digest for each in lessons for part in each.parts]
    nonce = b64encode(sha256(f"{name} {score} {digests}".encode()).digest()[:18])
    return _templates().text(
        "teaching/report.html",
        words,
        name=name,
        title=title,
        lessons=lessons,
        several=len(sheets) > 1 or len(sheets[0].scenarios) > 1 or bool(sheets[0].problems),
        score=score,
        is_unmarked=any(each.is_unmarked for each in sheets),
        is_puzzle=any(each.puzzle for each in sheets),
        text_of_note=text_of_note,
        penalty=number(sum(each.penalty for each in sheets)),
        possible=sum(each.possible for each in sheets),
        created=max(each.created for each in sheets),
        days_late=max(each.days_late for each in sheets),
        is_marked_late=any(each.is_marked_late for each in sheets),
        # Only a lecture or homework, whose traces name a participant, knows when work was handed in.
        is_saved=all(each.used and not any(trace.participant for trace in each.used) for each in sheets),
        policy=POLICY.format(nonce=nonce.decode()),
        nonce=nonce.decode(),
        icon=b64encode((static / "icon.svg").read_bytes()).decode(),
        sheets=SHEETS,
        style=lambda sheet_name: _text(static / "css" / f"{sheet_name}.css"),
        script=_text(static / "js" / "entry" / "report.js"),
        window_script=_text(static / "js" / "entry" / "window.js"),
        number=number,
        seconds=seconds,
        moment=partial(_moment, zone=sheets[0].assignment.rubric.time_zone),
        shown=ACTIONS_SHOWN,
    )


@cache
def _templates() -> Templates:
    return Templates(data_folder("templates"), load_languages())


@cache
def _text(path: Path) -> str:
    return path.read_text(encoding="utf-8")


def _part(sheet: Sheet, scenario: Scenario, result: Result, replay: str) -> ScenarioSection:
    scale = sheet.scale
    counts = scale if result.verified else 0
    return ScenarioSection(
        scenario,
        result,
        replay,
        result.score * scale,
        sheet.assignment.possible(scenario) * scale,
        {goal.id: goal.earned * counts for goal in result.goals},
        {answer.id: answer.earned * counts for answer in result.answers},
        tuple(_pins(result)),
        tuple(_bands(result)),
        tuple(
            TimelineMark(_share(action.time_us, result), label=action.directive)
            for action in result.actions[:MAX_ACTIONS]
        ),
        result.actions[:MAX_ACTIONS],
        _attack(sheet, result)[:MAX_ACTIONS] if scenario.is_round else (),
    )


def _attack(sheet: Sheet, result: Result) -> tuple[ClusterAction, ...]:
    """Return the actions up to the last goal that was met in another run."""
    for goal in (replace(each, elsewhere=False) for each in reversed(result.goals) if each.elsewhere):
        for run in sheet.used:
            if goal.position is not None and run.scenario == result.scenario and goal in run.goals:
                return tuple(each for each in run.actions if each.position <= goal.position)
    return ()


def _pins(result: Result) -> list[TimelineMark]:
    """Return numbered pins for the met goals. Goals met close together share a pin."""
    pins: list[TimelineMark] = []
    for count, goal in enumerate(result.goals, 1):
        if goal.time_us is None or goal.elsewhere:
            continue
        at = _share(goal.time_us, result)
        near = next((place for place, pin in enumerate(pins) if abs(pin.at - at) < CLOSE), None)
        if near is None:
            pins.append(TimelineMark(at, label=str(count), kind=goal.id))
        else:
            first = pins[near].label.partition("–")[0]
            pins[near] = TimelineMark(pins[near].at, label=f"{first}–{count}", kind=pins[near].kind)
    return pins


def _bands(result: Result) -> list[TimelineMark]:
    return [
        TimelineMark(
            _share(reign.from_us, result),
            max(0.3, _share(reign.to_us, result) - _share(reign.from_us, result)),
            f"{reign.server}, T{reign.term}",
            f"tk{(reign.term - 1) % HUES + 1}" if reign.term else "tk0",
        )
        for reign in result.leader_periods
    ]


def _share(time_us: int, result: Result) -> float:
    return round(100 * time_us / result.length_us, 2) if result.length_us else 0


def _moment(created: int, zone: tzinfo) -> str:
    """Format a timestamp with the full name of its zone, because an abbreviation such as CST has several meanings."""
    moment = datetime.fromtimestamp(created, zone)
    return f"{moment.day} {moment:%B %Y, %H:%M} {zone}"
