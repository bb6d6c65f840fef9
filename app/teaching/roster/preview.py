"""The preview of a roster: the table as it was read, and what becomes of each row."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable

from app.common.errors import as_sentence
from app.common.wire.course import roster as wire
from app.teaching.roster.texts import RosterNotes
from app.teaching.roster_files.parser import RosterRow, RosterTable, RosterTexts
from app.teaching.roster_files.people import Person, plain


def preview_table(table: RosterTable) -> wire.TablePreview:
    """Return the preview of a list whose students are all new. Its texts are not translated yet."""
    names = Counter(plain(person.name) for person in table.students.values() if not person.has_identifier)
    examples = [row for row in table.body if not row.skipped][:20]
    return {
        "header_line": table.header_line,
        "columns": [
            {
                "title": table.header[at] if table.header else "",
                "example": next((cell[:60] for row in examples if (cell := row.cells[at].strip())), ""),
                "use": column,
            }
            for at, column in enumerate(table.columns)
        ],
        "is_guessed": bool(table.doubt),
        "problem": table.problem,
        "rows": [_preview_row(row, names) for row in table.rows],
        "notes": table.notes,
    }


def translate_preview(preview: wire.TablePreview, translate: Callable[[str], str]) -> wire.TablePreview:
    """Return a preview in the viewer's language."""
    return {
        **preview,
        "problem": translate(preview["problem"]),
        "rows": [
            {**row, "says": translate(row["says"]), "unusual": translate(row["unusual"])} for row in preview["rows"]
        ],
        "notes": [translate(as_sentence(note)) for note in preview["notes"]],
    }


def person_values(person: Person) -> dict[str, str]:
    """Return a person's name and identifiers under the names that responses use."""
    return {
        "name": person.name,
        "sis_id": person.id,
        "login": person.login,
        "email": person.email,
        "canvas_id": person.canvas_id,
    }


def _preview_row(row: RosterRow, names: Counter[str]) -> wire.PreviewRow:
    cells = [cell.strip() for cell in row.cells]
    while cells and not cells[-1]:
        cells.pop()
    result, says = _result(row, names)
    return {
        "line": row.line,
        "result": result,
        "says": says,
        "before": None,
        "after": person_values(row.person or Person(", ".join(filter(None, cells))[:120])),
        "may_be_same": False,
        "may_enrol": bool(row.leaving_status),
        "cells": cells,
        "unusual": row.unusual,
        "is_student": not row.overruled and row.skipped in ("", RosterTexts.unticked()),
    }


def _result(row: RosterRow, names: Counter[str]) -> tuple[wire.RowResult, str]:
    if row.problem:
        return "refused", row.problem
    if row.person is None:
        return "skipped", row.skipped
    if row.same_as is not None:
        return "merged", RosterNotes.merged(row.same_as)
    return "added", RosterNotes.namesake() if names[plain(row.person.name)] > 1 else row.overruled
