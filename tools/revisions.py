"""Write the current revisions of the built-in lessons into lessons/revisions: `python -m tools.revisions`."""

from __future__ import annotations

import gzip
import json
from dataclasses import replace
from pathlib import Path

from app.common.data import data_folder
from app.learning.lessons import Lesson, load
from app.learning.lessons.history import SUFFIX, packaged_folder, read_packaged, revision_document
from app.learning.lessons.revision import Revision


def write_revision(lesson: Lesson, folder: Path) -> Path:
    """Write a lesson's revision with today's texts into a folder, and return the file.

    The file lists the revisions before it. They get its texts, and a test notices when one of them is deleted.
    """
    path = folder / f"{lesson.id}.{lesson.revision.id}{SUFFIX}"
    others = [read_packaged(other)["revision"] for other in sorted(folder.glob(f"{lesson.id}.*{SUFFIX}"))]
    stored = read_packaged(path) if path.exists() else {"earlier": others, "editions": []}
    document = revision_document(replace(lesson, revision=Revision(lesson.revision.id, tuple(stored["editions"]))))
    document |= {"earlier": stored["earlier"], "has_last_texts": True}
    path.write_bytes(gzip.compress(json.dumps(document, indent=1, ensure_ascii=False).encode(), mtime=0))
    return path


def main() -> None:
    for lesson in load(data_folder("lessons")).working:
        print(write_revision(lesson, packaged_folder()).name)


if __name__ == "__main__":
    main()
