"""The routes that turn an uploaded file into the text of a table, and show how that is read as a roster."""

from __future__ import annotations

from dataclasses import asdict
from typing import Final

from fastapi import APIRouter, Request
from pydantic import Base64Bytes, Field
from starlette.responses import JSONResponse

from app.common.errors import RequestError, as_sentence, message_of
from app.common.http.rate_limits import JobLimit
from app.common.texts import Errors
from app.common.wire.course.roster import TableChoices, TablePreview
from app.teaching.context import Context
from app.teaching.roster.preview import preview_table, translate_preview
from app.teaching.roster.texts import RosterNotes
from app.teaching.roster.upload import MAX_ENTRIES, parse_upload
from app.teaching.roster_files.table_files import (
    ENCODINGS,
    TableFile,
    TableFileError,
    UnknownEncodingError,
    read_table_file,
)
from app.teaching.routes.requests import MAX_TABLE_BYTES, NO_STORE, Auth, Body
from raft_core.phrase import Text, Texts

MAX_JOBS: Final = 4
MAX_FILE_MB: Final = MAX_TABLE_BYTES * 3 // 4 // 1_000_000


class TableLimits(Texts):
    """The limits of an uploaded table."""

    file_size = Text("a file of at most {size} MB")
    file_too_large = Text("The file is larger than {size} MB.")


class TableUpload(Body):
    """A file in base64, and optionally an encoding and sheets that an earlier response offered."""

    content: Base64Bytes
    encoding: str = Field("", max_length=20)
    sheets: list[str] = Field(default_factory=list, max_length=100)


class PreviewRequest(TableChoices):
    """A roster, and how to read it."""

    text: str


def tables_router(context: Context) -> APIRouter:
    """Create the routes. They are public jobs, because a new course's form has a list before it has a key."""
    router, auth, jobs = APIRouter(), Auth(context), JobLimit(MAX_JOBS)

    @router.post("/api/tables")
    async def convert(request: Request) -> JSONResponse:
        """Return the table in a file as text, with what staff should check if it is a roster. Nothing is stored."""
        with jobs.admit(request) as address:
            body = await _read_upload(auth, request)
            try:
                workers = context.workers.for_visitor(address)
                table, notes = await workers.submit(_convert, body.content, body.encoding, body.sheets)
            except TableFileError as error:
                details = {"readings": error.readings} if isinstance(error, UnknownEncodingError) else {}
                says = as_sentence(message_of(error))
                raise RequestError("bad_file", says, where="content", status=422, details=details) from None
        translate = context.words(request)
        texts = {"notes": [*table.sheet_notes, *notes], "sheet_notes": table.sheet_notes}
        translated = {name: [translate(as_sentence(note)) for note in each] for name, each in texts.items()}
        return JSONResponse(asdict(table) | translated, headers=NO_STORE)

    @router.post("/api/tables/preview")
    async def preview(request: Request) -> JSONResponse:
        """Return how each row and column of a roster is read. Nothing is stored."""
        with jobs.admit(request) as address:
            body = await auth.body(request, PreviewRequest, MAX_TABLE_BYTES)
            result = await context.workers.for_visitor(address).submit(_preview, body)
        return JSONResponse(translate_preview(result, context.words(request)), headers=NO_STORE)

    return router


async def _read_upload(auth: Auth, request: Request) -> TableUpload:
    """Read an upload. If it is too large, name the limit of the file, and not that of its base64."""
    try:
        return await auth.body(request, TableUpload, MAX_TABLE_BYTES, TableLimits.file_too_large(MAX_FILE_MB))
    except RequestError as error:
        if error.code == "too_large":
            error.legal = TableLimits.file_size(MAX_FILE_MB)
        raise


def _convert(content: bytes, encoding: str, sheets: list[str]) -> tuple[TableFile, list[str]]:
    """Return a file's table with its notes as a roster. It may be another kind of table, so nothing is refused."""
    table = read_table_file(content, encoding if encoding in ENCODINGS else "", sheets)
    try:
        return table, parse_upload(table.text).notes
    except RequestError as error:
        is_too_long = error.says == Errors.list_too_long(f"{MAX_ENTRIES:,}")
        return table, [RosterNotes.too_long(f"{MAX_ENTRIES:,}") if is_too_long else error.says]


def _preview(request: PreviewRequest) -> TablePreview:
    return preview_table(parse_upload(request.text, request))
