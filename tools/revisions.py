"""Add the current revisions of the built-in lessons to lessons/revisions: `python -m tools.revisions`."""

from __future__ import annotations

import gzip
import json
from collections.abc import Mapping
from dataclasses import replace
from pathlib import Path
from typing import Any

from app.common.data import data_folder
from app.learning.lessons import Lesson, load
from app.learning.lessons.history import SUFFIX, packaged_folder, read_packaged, read_revision, revision_document
from app.learning.lessons.revision import Revision


def add_revision(lesson: Lesson, folder: Path, editions: tuple[int, ...] = ()) -> Path | None:
    """Write a lesson's revision into a folder, and return the new file. Return None if it exists already.

    The file lists the revisions before it, so that a test notices when one of them is deleted. It also says since when
    each scenario is unchanged, so that its traces can name a revision that existing autograders know.
    """
    path = folder / f"{lesson.id}.{lesson.revision.id}{SUFFIX}"
    if path.exists():
        return None
    earlier = [read_packaged(other) for other in sorted(folder.glob(f"{lesson.id}.*{SUFFIX}"))]
    document = revision_document(replace(lesson, revision=Revision(lesson.revision.id, editions)))
    document["earlier"] = [each["revision"] for each in earlier]
    if earlier:
        document["unchanged_since"] = _unchanged_since(lesson, max(earlier, key=lambda each: len(each["earlier"])))
    path.write_bytes(gzip.compress(json.dumps(document, indent=1, ensure_ascii=False).encode(), mtime=0))
    return path


def _unchanged_since(lesson: Lesson, previous: Mapping[str, Any]) -> dict[str, str]:
    """Return an earlier revision for each scenario that has the same rules and points as in the previous one."""
    before = read_revision(previous)
    if before.rubric != lesson.rubric:
        return {}
    rules = {each.id: each.fingerprint for each in before.scenarios}
    since = previous.get("unchanged_since", {})
    return {
        each.id: since.get(each.id, before.revision.id)
        for each in lesson.scenarios
        if rules.get(each.id) == each.fingerprint
    }


def main() -> None:
    for lesson in load(data_folder("lessons")).working:
        path = add_revision(lesson, packaged_folder())
        print(f"{lesson.id}: {f'added {path.name}' if path is not None else 'unchanged'}")


if __name__ == "__main__":
    main()
