"""A server's uploads, from their announcement to their deletion."""

from __future__ import annotations

import asyncio
import contextlib
import logging
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from pathlib import Path
from time import time
from typing import Final, Literal

from app.common.errors import RequestError
from app.common.monitoring.logging_json import LOGGER
from app.common.security import new_token
from app.common.wire.course.grades import ExportedFile
from app.common.wire.marking import ExplanationMark
from app.common.wire.uploads import UploadStatus
from app.common.workers import Workers
from app.learning.judging.compile import assignments_of
from app.learning.judging.results import Result
from app.learning.lessons.history import LessonHistory
from app.teaching.grading.attempts import Outcomes, exercises_by_scenario, judge_file
from app.teaching.grading.choices import Choices
from app.teaching.grading.judge import Grader
from app.teaching.grading.puzzles import PuzzleGrader
from app.teaching.grading.sources import Source
from app.teaching.grading.submissions import Submissions
from app.teaching.grading.uploads import jobs
from app.teaching.grading.uploads.export_file import ExportRequest
from app.teaching.grading.uploads.files import UploadedFiles, delete_abandoned
from app.teaching.grading.uploads.texts import UploadTexts
from app.teaching.grading.work import MAX_BATCH_SIZE

FOLDER: Final = "uploads"
KEEP_HOURS: Final = 2
KEEP_S: Final = KEEP_HOURS * 3_600
MAX_UPLOADS: Final = 8
TIDY_S: Final = 60


@dataclass(slots=True)
class TraceUpload:
    """Uploaded files, and the progress of their grading."""

    id: str
    files: UploadedFiles
    expires_at: int
    state: Literal["receiving", "grading", "graded", "failed"] = "receiving"
    done: int = 0
    total: int = 0
    error: str = ""
    puzzle: PuzzleGrader | None = None
    replayed: jobs.Replayed | None = None
    task: asyncio.Task[None] | None = field(default=None, repr=False)

    @property
    def status(self) -> UploadStatus:
        """The document that the page polls."""
        return {
            "id": self.id,
            "state": self.state,
            "done": self.done,
            "total": self.total,
            "error": self.error,
            "expires_at": self.expires_at,
            "accepted": list(self.files.accepted),
            "refused": self.files.refused,
        }


class Uploads:
    """The uploads by ID. They are not in the journal, so they end with the server. Failures raise RequestError."""

    def __init__(self, data_dir: Path, workers: Workers, history: LessonHistory, key: bytes) -> None:
        self._folder = data_dir / FOLDER
        # Public jobs have processes of their own with a low priority, so that no lecture waits for an upload.
        self._workers = workers.for_visitor(FOLDER)
        self._history = history
        self._key = key
        self._uploads: dict[str, TraceUpload] = {}

    async def create(self, announced: Sequence[tuple[str, int]], prefix: str = "") -> TraceUpload:
        """Begin an upload of files with the given paths and sizes. If there are too many, it replaces the oldest."""
        if len(self._uploads) >= MAX_UPLOADS:
            await self.delete(next(iter(self._uploads.values())))
        identity = prefix + new_token()
        with _storing():
            files = await asyncio.to_thread(UploadedFiles, self._folder / identity, announced)
        upload = self._uploads[identity] = TraceUpload(identity, files, int(time()) + KEEP_S)
        return upload

    def find(self, identity: str) -> TraceUpload:
        """Return an upload that has not expired."""
        upload = self._uploads.get(identity)
        if upload is None or upload.expires_at <= time():
            raise RequestError("unknown_upload", UploadTexts.unknown(), where="upload", status=404)
        return upload

    async def receive(self, upload: TraceUpload, number: int, offset: int, part: bytes) -> None:
        """Store a part of a file."""
        if upload.state != "receiving":
            raise RequestError("bad_part", UploadTexts.bad_part(), where="upload", status=409)
        with _storing():
            await asyncio.to_thread(upload.files.write, number, offset, part)

    async def start(self, upload: TraceUpload) -> None:
        """Start grading in the background, unless it has started."""
        with _storing():
            path = await asyncio.to_thread(upload.files.input_path)
        if upload.state == "receiving":
            upload.state, upload.task = "grading", asyncio.create_task(self._grade(upload, path))

    async def add_puzzle(self, upload: TraceUpload, name: str, text: str) -> None:
        """Grade an upload again, as runs of a puzzle."""
        self._graded(upload)
        upload.puzzle = await self._submit(jobs.read_added_puzzle, name, text)
        if upload.state == "graded":
            upload.state, upload.done, upload.replayed = "receiving", 0, None
            await self.start(upload)

    def mark(self, upload: TraceUpload, marks: Mapping[str, ExplanationMark]) -> None:
        """Store marks by run. Marking a class takes hours, so the upload's time starts again."""
        replayed = self._graded(upload)
        if replayed.max_mark is None:
            raise RequestError("no_puzzle", UploadTexts.no_puzzle(), where="upload", status=409)
        if any((mark["points"] or 0) > replayed.max_mark for mark in marks.values()):
            says = UploadTexts.too_many_points(f"{replayed.max_mark:g}")
            raise RequestError("bad_mark", says, where="body.marks", status=422)
        # A run has a second ID while its name is refused.
        if len(merged := {**replayed.marks, **marks}) > 2 * upload.total:
            raise RequestError("bad_mark", UploadTexts.too_many_marks(), where="body.marks", status=422)
        upload.replayed, upload.expires_at = replace(replayed, marks=merged), int(time()) + KEEP_S

    async def export(self, upload: TraceUpload, choices: Choices, wanted: ExportRequest, language: str) -> ExportedFile:
        """Return the grades as a file. If its roster raises doubts about names, the page then asks about them."""
        try:
            return await self.run(upload, jobs.exported_file, choices, wanted, language)
        except RequestError as error:
            if error.where == "names":
                upload.replayed = replace(self._graded(upload), listed=wanted)
            raise

    async def run[*Ts, T](self, upload: TraceUpload, job: Callable[[jobs.Replayed, *Ts], T], *args: *Ts) -> T:
        """Run a job on the results of a graded upload."""
        return await self._workers.submit(job, self._graded(upload), *args)

    def _graded(self, upload: TraceUpload) -> jobs.Replayed:
        if upload.replayed is None:
            raise RequestError("not_graded", UploadTexts.not_graded(), where="upload", status=409)
        return upload.replayed

    async def delete(self, upload: TraceUpload) -> None:
        """Stop grading an upload, and delete its files and results."""
        self._uploads.pop(upload.id, None)
        if upload.task is not None:
            upload.task.cancel()
        await asyncio.to_thread(upload.files.delete)

    async def tidy(self) -> None:
        """Delete the expired uploads, and the folders that a killed server has left."""
        for upload in [each for each in self._uploads.values() if each.expires_at <= time()]:
            await self.delete(upload)
        await asyncio.to_thread(delete_abandoned, self._folder)

    async def tidy_forever(self) -> None:
        """Call `tidy` every minute."""
        while True:
            await self.tidy()
            await asyncio.sleep(TIDY_S)

    async def close(self) -> None:
        """Delete all uploads."""
        for upload in list(self._uploads.values()):
            await self.delete(upload)

    async def _grade(self, upload: TraceUpload, path: Path) -> None:
        try:
            upload.replayed, upload.state = await self._replay(upload, path), "graded"
        except RequestError as error:
            upload.state, upload.error = "failed", error.says
        except Exception:
            logging.getLogger(f"{LOGGER}.uploads").exception("cannot grade an upload")
            upload.state, upload.error = "failed", UploadTexts.failed()

    async def _replay(self, upload: TraceUpload, path: Path) -> jobs.Replayed:
        submissions, named, notes = await self._submit(jobs.scan, path, self._key, upload.puzzle)
        puzzle = submissions.puzzle
        has_lessons = submissions.lecture is None and puzzle is None
        if has_lessons:
            history = self._history
            assignments = await asyncio.to_thread(assignments_of, history.catalogue, None, None, history, named)
            submissions = replace(submissions, assignments=assignments)
        grader = puzzle or Grader(submissions.assignments, self._key, detailed=True, defers_signatures=True)
        packed, traces = await asyncio.to_thread(jobs.Packed.of, grader), submissions.inventory.traces
        upload.total = len(traces)
        # Only as many jobs wait as can run, because a public job that waits for long is refused.
        turns = asyncio.Semaphore(self._workers.count)

        async def replay(sources: Sequence[Source]) -> list[jobs.Packed[list[Result]]]:
            async with turns:
                results = await self._replay_batch(packed, sources)
            upload.done += len(sources)
            return results

        starts = range(0, len(traces), MAX_BATCH_SIZE)
        batches = await asyncio.gather(*(replay(traces[at : at + MAX_BATCH_SIZE]) for at in starts))
        results = [each for batch in batches for each in batch]
        if has_lessons:
            submissions = replace(submissions, attempts=await self._judge_attempts(submissions, turns))
        max_mark = puzzle.max_mark if puzzle is not None else None
        return jobs.Replayed(await asyncio.to_thread(jobs.Packed.of, submissions), results, notes, self._key, max_mark)

    async def _judge_attempts(self, submissions: Submissions, turns: asyncio.Semaphore) -> dict[Source, Outcomes]:
        """Judge the attempts at generated problems. A file whose answers take too long counts as having none."""
        exercises = exercises_by_scenario(submissions.assignments)

        async def judge(file: Source) -> Outcomes:
            try:
                async with turns:
                    return await self._submit(judge_file, exercises, self._key, file)
            except RequestError as error:
                if error.code == "busy":
                    raise
                return {}

        files = submissions.inventory.with_attempts
        return dict(zip(files, await asyncio.gather(*map(judge, files)), strict=True))

    async def _replay_batch(
        self, grader: jobs.Packed[Grader], sources: Sequence[Source]
    ) -> list[jobs.Packed[list[Result]]]:
        """Replay some traces. One that takes too long or kills its worker does not affect the others."""
        try:
            return [await self._submit(jobs.replay, grader, sources)]
        except RequestError as error:
            if len(sources) == 1:
                reason = UploadTexts.not_replayed() if error.code == "too_long" else UploadTexts.no_worker()
                return [jobs.Packed.of([Result(sources[0].name, "not_graded", reason)])]
        return [each for source in sources for each in await self._replay_batch(grader, [source])]

    async def _submit[*Ts, T](self, job: Callable[[*Ts], T], *args: *Ts) -> T:
        """Run a job, and try it once more if the workers were busy."""
        try:
            return await self._workers.submit(job, *args)
        except RequestError as error:
            if error.code != "busy":
                raise
        return await self._workers.submit(job, *args)


@contextlib.contextmanager
def _storing() -> Iterator[None]:
    try:
        yield
    except OSError as error:
        raise RequestError("disk_full", UploadTexts.not_stored(error.strerror or str(error)), status=503) from None
