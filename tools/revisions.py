"""Add the current revisions of the built-in lessons to lessons/revisions: `python -m tools.revisions`."""

from __future__ import annotations

import gzip
import json
from dataclasses import replace
from pathlib import Path

from app.common.data import data_folder
from app.learning.lessons import Lesson, load
from app.learning.lessons.history import SUFFIX, packaged_folder, read_packaged, revision_document
from app.learning.lessons.revision import Revision


def add_revision(lesson: Lesson, folder: Path, editions: tuple[int, ...] = ()) -> Path | None:
    """Write a lesson's revision into a folder, and return the new file. Return None if it exists already.

    The file lists the revisions before it, so that a test notices when one of them is deleted.
    """
    path = folder / f"{lesson.id}.{lesson.revision.id}{SUFFIX}"
    if path.exists():
        return None
    earlier = [read_packaged(other) for other in sorted(folder.glob(f"{lesson.id}.*{SUFFIX}"))]
    document = revision_document(replace(lesson, revision=Revision(lesson.revision.id, editions)))
    document["earlier"] = [each["revision"] for each in earlier]
    path.write_bytes(gzip.compress(json.dumps(document, indent=1, ensure_ascii=False).encode(), mtime=0))
    return path


def main() -> None:
    for lesson in load(data_folder("lessons")).working:
        path = add_revision(lesson, packaged_folder())
        print(f"{lesson.id}: {f'added {path.name}' if path is not None else 'unchanged'}")


if __name__ == "__main__":
    main()
