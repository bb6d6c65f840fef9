"""Loads lessons from disk.

A lesson is `<nn-slug>/lesson.md` plus one `<nn-slug>` subfolder per scenario, containing `scenario.md`, `setup.raft`
and `solution.raft`. A lesson with errors is listed as broken, with all errors found, and does not affect the others.
"""

from __future__ import annotations

import json
import re
from collections.abc import Container, Sequence
from contextlib import suppress
from dataclasses import replace
from functools import lru_cache
from pathlib import Path
from typing import Any, Final

from app.learning.lessons.blocks import outline
from app.learning.lessons.containers import html_of_all
from app.learning.lessons.error import LessonError, LessonProblems, Place, ScriptError, reason_of, shown
from app.learning.lessons.files import FOLDER, LessonFiles, numbered
from app.learning.lessons.front_matter import FrontMatter, split
from app.learning.lessons.model import ALL_TEXTS, BrokenLesson, Catalogue, Lesson, Onward, Scenario, TranslationReport
from app.learning.lessons.parse import ScenarioSource, parse_scenario
from app.learning.lessons.parse_path import CHAPTER_FILE, PATH_FILE, Readings, parse_path
from app.learning.lessons.questions.base import Question
from app.learning.lessons.removed_steps import REMOVED_STEPS_FILE, with_removed_steps
from app.learning.lessons.render import html_of
from app.learning.lessons.revision import Revision, revision_id, scenario_fingerprint
from app.learning.lessons.translation import Document, check_texts_only, notes_of, read_notes, translated
from raft_core.ids import ServerId, server_name
from raft_core.script import Script, format_scenario
from raft_core.script.parse import parse_for_lesson
from raft_core.sim.intervention import ChangeMembership
from raft_core.sim.scenario import DEFAULT_LESSON_EDITION

LESSON_FILE: Final = "lesson.md"
SCENARIO_FILE: Final = "scenario.md"
SETUP_FILE: Final = "setup.raft"
SOLUTION_FILE: Final = "solution.raft"
LESSON_KEYS: Final = (
    "id",
    "title",
    "summary",
    "outcomes",
    "prerequisites",
    "teaches",
    "leaves_out",
    "sources",
    "names",
    "rubric",
    "answers",
)
FIXED, SIMULATED = "fixed", "simulated"
"""The values of the key `answers`, which says whether a run can change the right answers."""

TRANSLATION: Final = re.compile(
    r"(lesson|scenario|chapter|path|page|runs|questions)\.([a-z]{2,3}(?:-[A-Za-z0-9]{2,8})*)\.md"
)
"""Matches the file name of a translation, such as `scenario.zh-CN.md`. The other names are the handbook's."""
CACHED_FILES: Final = 256
"""The revisions and translations of a lesson share most of their files."""

_parse_setup: Final = lru_cache(maxsize=CACHED_FILES)(parse_for_lesson)


def load(folder: Path, *more: Path, only: Container[str] | None = None) -> Catalogue:
    """Load the lessons of one or more folders, or `only` those with the given IDs.

    Raises FileNotFoundError if a folder does not exist.
    """
    for each in (folder, *more):
        if not each.is_dir():
            raise FileNotFoundError(f"there is no folder {each}")

    def is_wanted(place: Path) -> bool:
        return only is None or _number_and_slug(place.name)[1] in only

    return gathered(
        [[load_lesson(place, each) for place in numbered(each) if is_wanted(place)] for each in (folder, *more)]
    )


def gathered(folders: Sequence[Sequence[Lesson | BrokenLesson]]) -> Catalogue:
    """Merge the lessons of several folders into one catalogue, continuing the numbering.

    A lesson replaces one with the same ID from an earlier folder.
    """
    first, *others = folders
    found = list(first)
    for folder in others:
        places = {lesson.id: at for at, lesson in enumerate(found)}
        for lesson in folder:
            if lesson.id in places:
                at = places[lesson.id]
                found[at] = _numbered(lesson, found[at].number)
            else:
                found.append(_numbered(lesson, 1 + max((each.number for each in found), default=0)))
    return catalogue_of(found)


def _numbered(lesson: Lesson | BrokenLesson, number: int) -> Lesson | BrokenLesson:
    if isinstance(lesson, BrokenLesson):
        return replace(lesson, number=number)
    return with_translations(lesson, number=number)


def catalogue_of(found: Sequence[Lesson | BrokenLesson]) -> Catalogue:
    """Build a catalogue. A lesson that repeats an earlier ID is marked as broken."""
    lessons: list[Lesson | BrokenLesson] = []
    taken: dict[str, str] = {}
    for lesson in found:
        name = lesson.folder.name
        if lesson.id in taken:
            reason = f"{name}: the lesson in {taken[lesson.id]} has the id {lesson.id} too"
            lessons.append(BrokenLesson(name, lesson.number, lesson.title, (reason,), lesson.folder))
            continue
        taken[lesson.id] = name
        lessons.append(lesson)
    return Catalogue(tuple(map(_link_to_next, lessons, [*lessons[1:], None])))


def _link_to_next(lesson: Lesson | BrokenLesson, after: Lesson | BrokenLesson | None) -> Lesson | BrokenLesson:
    """Link a lesson and its translations to the next lesson, unless that would lead off the core path."""
    if not isinstance(lesson, Lesson) or not isinstance(after, Lesson) or (lesson.core and not after.core):
        return lesson

    def onward(tag: str) -> Onward:
        translated = after.translations.get(tag, after)
        first = (translated.core or translated.scenarios)[0]
        return Onward(after.id, first.id, first.title)

    others = {tag: replace(other, onward=onward(tag)) for tag, other in lesson.translations.items()}
    return replace(lesson, translations=others, onward=onward("en"))


def load_lesson(folder: Path, above: Path) -> Lesson | BrokenLesson:
    """Load one lesson from disk. Errors name files relative to `above`."""
    lesson = read_lesson(LessonFiles(folder, above))
    if isinstance(lesson, BrokenLesson):
        return lesson
    # With a mistake in its path, a lesson works without the reading, and `lessons check` reports the mistake.
    with suppress(ScriptError):
        translations = {tag: _with_readings(other, tag) for tag, other in lesson.translations.items()}
        lesson = replace(_with_readings(lesson, "en"), translations=translations)
    return lesson


def load_readings(lesson: Lesson, tag: str, reports: list[TranslationReport]) -> Readings:
    """Read a lesson's `path.md`, if it has one, and add its translation's state to `reports`. Raises ScriptError."""
    # The lesson's own files are stored with its revision, and these two must not be among them.
    files = LessonFiles(lesson.folder, lesson.folder.parent)
    path, chapter = lesson.folder / PATH_FILE, lesson.folder / CHAPTER_FILE
    if not files.exists(path):
        return {}
    return parse_path(
        load_translation(path, files, tag, reports) or read_document(path, files),
        load_translation(chapter, files, tag, []) or read_document(chapter, files),
        [scenario.id for scenario in lesson.scenarios],
    )


def _with_readings(lesson: Lesson, tag: str) -> Lesson:
    readings = load_readings(lesson, tag, [])
    scenarios = tuple(replace(each, reading=readings.get(each.id, ())) for each in lesson.scenarios)
    return replace(lesson, scenarios=scenarios)


def with_translations(lesson: Lesson, **changes: Any) -> Lesson:  # noqa: ANN401 - as dataclasses.replace
    """Replace fields in a lesson and in all its translations."""
    translations = {tag: replace(other, **changes) for tag, other in lesson.translations.items()}
    return replace(lesson, translations=translations, **changes)


def read_lesson(files: LessonFiles) -> Lesson | BrokenLesson:
    """Parse the files of one lesson."""
    folder = files.folder
    number, slug = _number_and_slug(folder.name)
    reasons: list[str] = []
    document: Document | None = None
    title = slug
    try:
        document = read_document(folder / LESSON_FILE, files)
        title = document.front.text("title")
        document.front.allow(*LESSON_KEYS)
        _check_id(document.front, slug)
        document.front.choice("answers", (SIMULATED, FIXED))
    except ScriptError as error:
        reasons.append(reason_of(error))
    scenarios: list[Scenario] = []
    for place in files.scenario_folders():
        try:
            scenarios.append(_scenario(place, files, document, len(scenarios) + 1))
        except ScriptError as error:
            reasons.append(reason_of(error))
    if not scenarios and not reasons:
        reasons.append(LessonProblems.no_scenario(lesson=folder.name, file=SCENARIO_FILE))
    if document is not None and not reasons:
        try:
            lesson = _translated(_lesson(document, number, slug, tuple(scenarios), folder), document, files)
            identity = revision_id(slug, {each.id: each.fingerprint for each in scenarios}, lesson.rubric)
            return with_translations(lesson, revision=Revision(identity, (), files.modified_s), files=files.texts)
        except ScriptError as error:
            reasons.append(reason_of(error))
    return BrokenLesson(slug, number, title, tuple(reasons), folder)


def _lesson(document: Document, number: int, slug: str, scenarios: tuple[Scenario, ...], folder: Path) -> Lesson:
    front, whole = document.front, document.whole
    for block in whole.blocks:
        if block.kind not in ("notes", "recap"):
            raise LessonError(block.place, shown(block.kind), "recap or notes; steps belong into a scenario.md")
    return Lesson(
        slug,
        number,
        front.text("title"),
        front.text("summary"),
        front.outcomes("outcomes"),
        front.texts("prerequisites"),
        front.texts("teaches"),
        front.texts("leaves_out"),
        front.pairs("sources"),
        html_of(whole.prose),
        html_of_all(whole, "notes"),
        scenarios,
        folder,
        front.mapping("rubric"),
        recap=html_of_all(whole, "recap"),
    )


def _scenario(
    folder: Path, files: LessonFiles, lesson: Document | None, number: int, document: Document | None = None
) -> Scenario:
    """Load a scenario from its folder. Pass `document` to use translated text."""
    _, slug = _number_and_slug(folder.name)
    document = document if document is not None else read_document(folder / SCENARIO_FILE, files)
    setup, solution = (files.read(folder / name) for name in (SETUP_FILE, SOLUTION_FILE))
    script = _parse_setup(setup, files.name(folder / SETUP_FILE))
    if script.directives:
        first = script.directives[0]
        legal = "cluster, server and client lines; what is done is for the learner, and for solution.raft"
        raise LessonError(first.place, shown(first.action.directive), legal)
    members = _members(script, f"{setup}\n{solution}")
    source = ScenarioSource(folder, number, document, setup, solution, members, lambda name: files.read(folder / name))
    scenario = parse_scenario(source)
    if scenario.id != slug:
        raise LessonError(
            Place(document.front.file, 1, 1), f"the id {shown(scenario.id)}", f"{slug}, as the folder says"
        )
    if files.exists(removed := folder / REMOVED_STEPS_FILE):
        scenario = with_removed_steps(scenario, files.read(removed), files.name(removed))
    names = lesson.front.server_names("names") if lesson is not None else {}
    is_fixed = lesson is not None and lesson.front.values.get("answers") == FIXED
    return with_answers(replace(scenario, names={**names, **scenario.names}), is_fixed=is_fixed)


def with_answers(scenario: Scenario, *, is_fixed: bool) -> Scenario:
    """Return a scenario with fixed or simulated answers, and with the fingerprint of its rules."""
    steps = tuple(
        replace(step, question=_with_answer(step.question, is_fixed=is_fixed)) if step.question is not None else step
        for step in scenario.steps
    )
    setup = format_scenario(_parse_setup(scenario.setup, SETUP_FILE).scenario, DEFAULT_LESSON_EDITION)
    setup += "".join(f"\n{action}" for action in (scenario.run or {}).values())
    return replace(scenario, steps=steps, fingerprint=scenario_fingerprint(setup, steps))


def _with_answer(question: Question, *, is_fixed: bool) -> Question:
    # A wrong repair must not pass because the learner has disturbed the attack on it.
    return replace(question, is_fixed=is_fixed or question.rewinds)


def _members(setup: Script, whole: str) -> tuple[str, ...]:
    """Return the servers that a scenario may refer to: the initial ones and those that its solution adds."""
    servers = {*setup.scenario.servers, *setup.scenario.learners, *_servers_in_changes(whole)}
    return tuple(server_name(server) for server in sorted(servers))


@lru_cache(maxsize=CACHED_FILES)
def _servers_in_changes(script: str) -> frozenset[ServerId]:
    """Return the servers that the membership changes of a script name."""
    try:
        actions = [directive.action for directive in parse_for_lesson(script, SOLUTION_FILE).directives]
    except ScriptError:
        actions = []  # `lessons check` reports errors in the solution.
    return frozenset(server for each in actions if isinstance(each, ChangeMembership) for server in each.change.servers)


# Translations.


def _translated(lesson: Lesson, document: Document, files: LessonFiles) -> Lesson:
    """Attach a lesson's translations. Files with errors are skipped and reported."""
    folders = [lesson.folder, *(scenario.folder for scenario in lesson.scenarios)]
    names = [name for folder in folders for name in files.names_in(folder)]
    tags = sorted({found[2] for found in map(TRANSLATION.fullmatch, names) if found is not None})
    reports: list[TranslationReport] = []
    translations: dict[str, Lesson] = {}
    for tag in tags:
        texts = load_translation(lesson.folder / LESSON_FILE, files, tag, reports) or document
        scenarios = [
            replace(
                _scenario_in(scenario, files, document, tag, reports),
                language=tag,
                english=_left_in_english(scenario.folder / SCENARIO_FILE, files, tag, reports),
            )
            for scenario in lesson.scenarios
        ]
        try:
            translations[tag] = _lesson(texts, lesson.number, lesson.id, tuple(scenarios), lesson.folder)
        except ScriptError as error:
            reports.append(TranslationReport(tag, texts.front.file, problem=str(error)))
            translations[tag] = replace(lesson, scenarios=tuple(scenarios))
        english = _left_in_english(lesson.folder / LESSON_FILE, files, tag, reports)
        translations[tag] = replace(translations[tag], language=tag, english=english)
    languages = (*lesson.languages, *tags)
    return with_translations(replace(lesson, translations=translations, reports=tuple(reports)), languages=languages)


def _left_in_english(path: Path, files: LessonFiles, tag: str, reports: list[TranslationReport]) -> tuple[str, ...]:
    """Return the paths of a file's texts whose translation is missing or outdated, according to the reports."""
    names = (files.name(path), files.name(translation_of(path, tag)))
    found = [report for report in reports if report.language == tag and report.file in names]
    if not found or found[-1].problem:
        return (ALL_TEXTS,)
    return (*found[-1].missing, *found[-1].stale)


def _scenario_in(
    scenario: Scenario, files: LessonFiles, lesson: Document, tag: str, reports: list[TranslationReport]
) -> Scenario:
    other = load_translation(scenario.folder / SCENARIO_FILE, files, tag, reports)
    if other is None:
        return scenario
    try:
        return _scenario(scenario.folder, files, lesson, scenario.number, other)
    except ScriptError as error:
        file = files.name(translation_of(scenario.folder / SCENARIO_FILE, tag))
        reports.append(TranslationReport(tag, file, problem=str(error)))
        return scenario


def load_translation(path: Path, files: LessonFiles, tag: str, reports: list[TranslationReport]) -> Document | None:
    """Return a document merged with its translation, or None if the translation is missing or invalid."""
    there = translation_of(path, tag)
    if not files.exists(there):
        return None
    name = files.name(there)
    try:
        texts = read_document(there, files)
        check_texts_only(texts)
        notes = there.with_suffix(".json")
        digests = read_notes(files.read(notes), files.name(notes)) if files.exists(notes) else {}
        merged, findings = translated(read_document(path, files), texts, digests)
    except ScriptError as error:
        reports.append(TranslationReport(tag, name, problem=str(error)))
        return None
    reports.append(TranslationReport(tag, name, tuple(findings.missing), tuple(findings.stale)))
    return merged


def translation_of(path: Path, tag: str) -> Path:
    """Return the path of a file's translation, such as `scenario.zh-CN.md`."""
    return path.with_name(f"{path.stem}.{tag}{path.suffix}")


def note_translation(path: Path) -> list[str]:
    """Mark a translation as up to date and return the paths of its missing texts. Raises ScriptError."""
    found = TRANSLATION.fullmatch(path.name)
    if found is None:
        raise LessonError(
            Place(path.name, 1, 1), shown(path.name), "the translation of a lesson, such as scenario.zh-CN.md"
        )
    files = LessonFiles(path.parent, path.parent)
    original, texts = read_document(path.with_name(f"{found[1]}.md"), files), read_document(path, files)
    check_texts_only(texts)
    notes = notes_of(original, texts)
    _, findings = translated(original, texts, notes)
    path.with_suffix(".json").write_text(json.dumps(notes, indent=1) + "\n", encoding="utf-8", newline="\n")
    return findings.missing


def read_document(path: Path, files: LessonFiles) -> Document:
    """Parse a file into its front matter and containers. Raises LessonError."""
    return _parse_document(files.read(path), files.name(path))


@lru_cache(maxsize=CACHED_FILES)
def _parse_document(text: str, name: str) -> Document:
    front = split(text, name)
    return Document(front, outline(front.rest, name, front.first_line))


def _check_id(front: FrontMatter, slug: str) -> None:
    if front.name("id") != slug:
        place = front.places["id"]
        raise LessonError(place, shown(front.name("id")), f"{slug}, as the folder says")


def misnamed(folder: Path) -> list[str]:
    """Return the lesson and scenario folders that are ignored because their names are invalid."""
    places = {path.parent for name in (LESSON_FILE, SCENARIO_FILE) for path in folder.glob(f"**/{name}")}
    # The template for new lessons is not itself a lesson.
    return sorted(
        place.relative_to(folder).as_posix()
        for place in places
        if not FOLDER.fullmatch(place.name) and place.name != "template"
    )


def _number_and_slug(name: str) -> tuple[int, str]:
    found = FOLDER.fullmatch(name)
    if found is None:
        raise ValueError(f"{name!r} is not the folder of a lesson; write two digits or more, - and a name")
    return int(found[1]), found[2]
