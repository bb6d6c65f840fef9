"""The lessons that a course's staff write in the browser.

The stream `material:COURSE:ID` has one record, with the latest draft. Each publication is a lesson revision, whose
lesson ID contains the course's. Nothing is cached here, so it does not matter which server holds the course.
"""

from __future__ import annotations

import asyncio
import secrets
from collections.abc import Mapping
from contextlib import suppress
from dataclasses import replace
from math import ceil
from typing import Annotated, Any, Final

from app.common.errors import RequestError
from app.common.wire.material import Draft, LessonFolder, MaterialSummary, OfferedLesson, OfferedPoints
from app.learning.judging.assignment import points_by_part
from app.learning.judging.rubric import Rubric, read_rubric
from app.learning.lessons import Catalogue, Lesson, Library, Scenario
from app.learning.lessons.document import catalogue_document
from app.learning.lessons.error import ScriptError
from app.learning.lessons.front_matter import split
from app.learning.lessons.history import read_revision
from app.learning.lessons.load import LESSON_FILE
from app.learning.lessons.model import private_prefix
from app.storage import Journal
from app.storage.typed_records import OfStaff, StreamType, TypedRecord
from app.storage.unknown_names import NamesOf, keep_unknown
from app.storage.writing import durably
from app.teaching.courses.course import Course
from app.teaching.courses.storage import unknown_course
from app.teaching.drafts import jobs
from app.teaching.drafts.texts import DraftErrors
from app.teaching.drafts.writing import one_line
from app.teaching.grading.exercises import estimate_minutes, exercises_for

MAX_MATERIAL: Final = 200
PREVIEW: Final = "-preview"
"""The suffix of the lesson ID under which a draft is previewed."""


class Material(TypedRecord, kind="saved"):
    """A draft. `version` changes with every save, and `revision` was made of the version that is `published`.

    When a lecture moves to a course, its material `is_moved`. The copy there keeps the lesson ID of its `first_course`.
    """

    id: str
    course: str
    version: str
    stored: Annotated[Mapping[str, Any], NamesOf(Draft | LessonFolder)]
    updated: int
    by: OfStaff[str]
    published: str = ""
    revision: str = ""
    first_course: str = ""
    is_moved: bool = False

    @property
    def lesson_id(self) -> str:
        """The ID of its published lesson."""
        return private_prefix(self.first_course or self.course) + self.id

    @property
    def content(self) -> Draft | LessonFolder:
        """The contents of the form, or the uploaded files."""
        return (LessonFolder if "files" in self.stored else Draft).model_validate(self.stored)

    @property
    def title(self) -> str:
        """The title of the draft, which may be empty."""
        if "files" not in self.stored:
            return one_line(self.stored["title"])
        with suppress(ScriptError):
            return split(self.stored["files"][LESSON_FILE], LESSON_FILE).text("title")
        return str(self.stored["name"])


MATERIAL_STREAM: Final = StreamType[Material]("material:", Material)


class MaterialStore:
    """Reads and writes the material of courses. `by` is the name of the author; failures raise RequestError."""

    def __init__(self, journal: Journal, library: Library) -> None:
        self._journal = journal
        self._library = library

    def all(self, course: str) -> list[Material]:
        """Return a course's material, the most recently edited first."""
        records = [record for stream in self._streams(course) for record in self._journal.read(stream)]
        return sorted(MATERIAL_STREAM.read_all(records), key=lambda each: -each.updated)

    def find(self, course: Course, identity: str) -> Material:
        """Return one piece of a course's material."""
        records = (
            MATERIAL_STREAM.read_all(self._journal.read(_stream(course.id, identity))) if identity.isalnum() else []
        )
        if not records:
            raise RequestError("unknown_material", DraftErrors.no_such_material(), where="material", status=404)
        return records[-1]

    def lesson(self, material: Material) -> Lesson | None:
        """Return the latest publication of material, if it has one."""
        return self._library.history.find(material.lesson_id, material.revision) if material.revision else None

    def catalogue(self, course: str) -> Catalogue:
        """Return the public lessons, followed by the course's published ones."""
        own = [lesson for material in self.all(course) if (lesson := self.lesson(material)) is not None]
        return Catalogue((*self._library.catalogue.lessons, *own))

    def summary(self, material: Material) -> MaterialSummary:
        """Describe material without its contents."""
        lesson = self.lesson(material)
        return {
            "id": material.id,
            "title": material.title,
            "updated": material.updated,
            "by": material.by,
            "lesson": offered_lesson(lesson, self._library.catalogue) if lesson is not None else None,
            "has_changes": material.version != material.published,
        }

    async def add(self, course: Course, content: Draft | LessonFolder, now: float, *, by: str) -> Material:
        """Store new material."""
        async with course.lock:
            if course.log.is_deleted:
                raise unknown_course()
            if len(self._streams(course.id)) >= MAX_MATERIAL:
                raise RequestError("material_limit", DraftErrors.limit(MAX_MATERIAL), status=409)
            identity = secrets.token_hex(4)
            new = Material(
                id=identity, course=course.id, version=identity, stored=content.model_dump(), updated=int(now), by=by
            )
            return await self._write(new)

    async def save(
        self, course: Course, old: Material, version: str, content: Draft | LessonFolder, now: float, *, by: str
    ) -> Material:
        """Replace the contents of material, unless it has changed since `old` was read."""
        async with course.lock:
            current = self.find(course, old.id)
            check_version(current, old.version)
            stored = keep_unknown(content.model_dump(exclude_unset=True), current.stored)
            return await self._write(replace(current, version=version, stored=stored, updated=int(now), by=by))

    async def publish(self, course: Course, material: Material, revision: Mapping[str, Any]) -> Material:
        """Store the revision that was built from material, and offer it for new assignments."""
        async with course.lock:
            current, lesson = self.find(course, material.id), read_revision(revision)
            await durably(self._journal.write(*self._library.history.records(lesson)))
            return await self._write(replace(current, published=material.version, revision=lesson.revision.id))

    async def copy_all(self, source: Course, course: Course) -> dict[str, str]:
        """Copy all drafts and their latest publications to a new course. Return the new lesson IDs by the old ones."""
        lessons = {}
        for material in self.all(source.id):
            copy = replace(material, course=course.id, revision="", first_course="")
            if (published := self.lesson(material)) is not None:
                folder = LessonFolder.model_construct(name=published.folder.name, files=dict(published.files))
                lesson = read_revision(await asyncio.to_thread(jobs.build, folder, copy.lesson_id, False))
                await durably(self._journal.write(*self._library.history.records(lesson)))
                copy = replace(copy, revision=lesson.revision.id)
            lessons[material.lesson_id] = (await self._write(copy, source)).lesson_id
        return lessons

    async def move_all(self, source: Course, course: Course) -> None:
        """Give a course the material of an implicit one, whose revisions then outlast it."""
        for material in self.all(source.id):
            await self._write(replace(material, course=course.id, first_course=source.id, is_moved=False), source)
            await self._write(replace(material, is_moved=True))

    async def delete_previews(self, material: Material) -> None:
        """Delete the revisions that rooms have stored for previews of material."""
        await durably(*map(self._journal.forget, self._library.history.evict(material.lesson_id + PREVIEW)))

    async def delete(self, course: Course, identity: str) -> None:
        """Delete a draft. Its revisions stay until the course is deleted, since a lecture may have moved on to one."""
        async with course.lock:
            material = self.find(course, identity)
            for assignment in course.assignments.values():
                later = [each.partition("/")[0] for each in assignment.options.get("next_scenarios", ())]
                if material.lesson_id in (assignment.options.get("lesson"), *later):
                    raise RequestError("material_in_use", DraftErrors.in_use(assignment.title), status=409)
            await self.delete_previews(material)
            await durably(self._journal.forget(_stream(course.id, identity)))

    async def delete_all(self, course: Course) -> None:
        """Delete a course's drafts and revisions. The caller holds the course's lock."""
        own, history = self.all(course.id), self._library.history
        owners = () if any(each.is_moved for each in own) else {course.id, *(each.first_course for each in own)} - {""}
        revisions = [stream for owner in owners for stream in history.evict(private_prefix(owner))]
        await durably(*map(self._journal.forget, [*revisions, *self._streams(course.id)]))

    def _streams(self, course: str) -> list[str]:
        return self._journal.streams(_stream(course, ""))

    async def _write(self, material: Material, source: Course | None = None) -> Material:
        """Store material in place of its record, or as a copy of that in `source`. What later versions added stays."""
        stream = _stream(material.course, material.id)
        earlier = self._journal.read(_stream(source.id, material.id) if source is not None else stream)
        records = [material.in_place_of(each) if each.kind == material.kind else each for each in earlier]
        moved = [replace(each, stream=stream) for each in records] or [material.to_record(stream)]
        await durably(self._journal.replace(stream, *moved))
        return material


def check_version(material: Material, version: str) -> None:
    """Raise RequestError unless material has the version that the client knows."""
    if material.version != version:
        raise RequestError("material_changed", DraftErrors.changed_elsewhere(), where="version", status=409)


def _stream(course: str, identity: str) -> str:
    return f"{MATERIAL_STREAM.prefix}{course}:{identity}"


def offered_lesson(lesson: Lesson, public: Catalogue) -> OfferedLesson:
    """Describe a lesson for the form of an assignment, with the problems that homework adds to each scenario."""
    (entry,) = catalogue_document(Catalogue((lesson,)))
    for scenario, offered in zip(lesson.scenarios, entry["scenarios"], strict=True):
        exercises = exercises_for([scenario], public)
        offered["problems"] = [{"type": each.type, "level": each.level, "needed": each.needed} for each in exercises]
        offered["problem_minutes"] = ceil(estimate_minutes(exercises))
        offered["points"] = _offered_points(scenario, read_rubric(lesson.rubric))
    return {"id": lesson.id, "title": lesson.title, "scenarios": entry["scenarios"]}


def _offered_points(scenario: Scenario, rubric: Rubric) -> dict[str, OfferedPoints]:
    zero, one = (points_by_part(scenario, replace(rubric, goals=n, questions=n, participation=n)) for n in (0, 1))
    return {
        part: {"usual": usual, "fixed": zero[part], "weighted": one[part] - zero[part]}
        for part, usual in points_by_part(scenario, rubric).items()
    }
