"""Only the lessons and revisions that the traces name are loaded."""

from app.learning.judging.compile import assignments_of
from app.learning.lessons.history import packaged_files
from app.teaching.grading.sources import find
from app.teaching.grading.work import named_revisions
from tests.catalogue import built_in_lessons
from tools.environment import ROOT

LESSON = "first-steps"


def loaded(named):
    found = assignments_of(built_in_lessons(), named=named)
    return {lesson: {each.revision.id for each in assignment.revisions} for lesson, assignment in found.items()}


def test_the_headers_name_the_revisions(tmp_path):
    examples = ROOT / "docs/instructors/example-traces"
    text = next(find([str(examples)])).read().decode()
    (tmp_path / "edited.jsonl").write_text("\r\n" + text.replace("733933988e73", ""), encoding="utf-16")
    (tmp_path / "broken.jsonl").write_bytes(b"\xff{")
    sources = list(find([str(examples), str(tmp_path)]))
    assert named_revisions(sources) == {"the-raft-algorithm": {"733933988e73", ""}}


def test_a_known_revision_needs_no_others_and_an_unknown_one_needs_all():
    current = built_in_lessons().lesson(LESSON).revision.id
    earlier = next(each for each in packaged_files(LESSON) if each != current)
    assert loaded({LESSON: {current}}) == {LESSON: {current}}
    assert loaded({LESSON: {earlier}}) == {LESSON: {current, earlier}}
    assert loaded({LESSON: {current, ""}}) == {LESSON: set(packaged_files(LESSON))}
