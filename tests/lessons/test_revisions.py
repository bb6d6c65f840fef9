"""A revision is identified by the rules of a lesson, and the package keeps every revision of the course."""

import json

import pytest

from app.learning.lessons import Catalogue, Lesson, load
from app.learning.lessons.history import LessonHistory, packaged_files, packaged_folder, read_packaged, read_revision
from app.learning.lessons.history import revision_document as document_of
from raft_core.trace.read import read_header
from raft_core.trace.record import Header, header_line
from tests.catalogue import built_in_lessons
from tests.lessons.edits import copy_course, replace_in
from tests.lessons.samples import write_lesson

RELEASED = {
    "first-steps": {"27441ac1c82c": (2,)},
    "why-consensus-is-hard": {"0fba4b2aef72": (1,), "cb3adf3b61ed": (2,)},
    "the-raft-algorithm": {"28d0b9cc8da7": (1, 2)},
    "raft-in-practice": {"531311baf5c0": (1, 2)},
    "capstone": {"20130cffb126": (1,), "3d4476d0cfd1": (2,)},
}
"""The revisions of the releases that stored no revision ID in saved work, with the editions that they recorded."""
LESSON = "why-consensus-is-hard"
GENERALS = "01-why-consensus-is-hard/03-two-generals"


@pytest.mark.parametrize("lesson", built_in_lessons().working, ids=lambda lesson: lesson.id)
def test_the_current_revision_is_packaged(lesson: Lesson) -> None:
    assert lesson.revision.id in packaged_files(lesson.id), "its rules have changed: run `python -m tools.revisions`"


@pytest.mark.slow
def test_no_packaged_revision_is_lost() -> None:
    history = LessonHistory(lambda: Catalogue(()))
    for lesson, revisions in RELEASED.items():
        found = {each.revision.id: each.revision.editions for each in history.revisions(lesson)}
        assert found.items() >= revisions.items()
    for path in packaged_folder().iterdir():
        document = read_packaged(path)
        assert set(document["earlier"]) <= set(packaged_files(read_revision(document).id)), "a revision was deleted"


@pytest.mark.slow
@pytest.mark.parametrize("lesson", built_in_lessons().working, ids=lambda lesson: lesson.id)
def test_a_link_to_any_earlier_step_opens_a_step(lesson: Lesson) -> None:
    def list_steps(revision):
        return {
            (each.id, name) for each in revision.scenarios for step in each.steps for name in (step.id, *step.replaces)
        }

    for revision in LessonHistory(lambda: Catalogue(())).revisions(lesson.id):
        assert list_steps(revision) - list_steps(lesson) == set(), "list it in removed_steps.txt"


def test_a_released_trace_with_two_revisions_belongs_to_its_own() -> None:
    line = header_line(Header(revision="0123456789ab"), "")
    assert read_header(json.dumps(line)).revision == "0123456789ab"
    assert read_header(json.dumps(line | {"own_revision": "ba9876543210"})).revision == "ba9876543210"


@pytest.mark.slow
def test_a_stored_revision_has_the_same_steps_and_translations() -> None:
    lesson = built_in_lessons().lesson("the-raft-algorithm")
    again = read_revision(document_of(lesson))
    assert (again.revision, again.languages) == (lesson.revision, lesson.languages)
    for ours, theirs in ((lesson, again), (lesson.translations["zh-CN"], again.translations["zh-CN"])):
        assert [each.steps for each in ours.scenarios] == [each.steps for each in theirs.scenarios]


def edited(tmp_path, *edits):
    folder = copy_course(tmp_path / "lessons")
    for other in folder.iterdir():
        if other.is_dir() and not other.name.endswith(LESSON):
            other.rename(tmp_path / other.name)
    for file, old, new in edits:
        replace_in(folder / GENERALS / file, old, new)
    return load(folder)


@pytest.mark.parametrize(
    ("edit", "is_new"),
    [
        (("setup.raft", "seed=", "seed=1"), True),
        (("scenario.md", "committed.list", "committed.other"), True),
        (("scenario.md", "Two generals", "Two armies"), False),
        (("setup.raft", "cluster ", "# A comment.\ncluster "), False),
        (("solution.raft", "run 1s", "run 2s"), False),
    ],
)
@pytest.mark.slow
def test_only_a_change_of_the_rules_makes_a_new_revision(tmp_path, edit, is_new) -> None:
    assert (
        edited(tmp_path, edit).lesson(LESSON).revision.id != built_in_lessons().lesson(LESSON).revision.id
    ) == is_new


@pytest.mark.slow
def test_an_earlier_revision_gets_the_current_texts_of_unchanged_scenarios(tmp_path) -> None:
    catalogue = edited(
        tmp_path, ("setup.raft", "seed=", "seed=1"), ("../01-the-runbook/scenario.md", "the runbook", "the checklist")
    )
    earlier = LessonHistory(lambda: catalogue).find(LESSON, built_in_lessons().lesson(LESSON).revision.id)
    assert earlier.scenario("the-runbook").title == "Manual failover: the checklist"
    assert earlier.scenario("two-generals").setup == built_in_lessons().lesson(LESSON).scenario("two-generals").setup


@pytest.mark.slow
@pytest.mark.parametrize("lesson", built_in_lessons().working, ids=lambda lesson: lesson.id)
def test_a_scenario_whose_rules_have_changed_keeps_its_last_texts_in_every_revision(lesson: Lesson) -> None:
    texts = {}
    for revision in LessonHistory(built_in_lessons).revisions(lesson.id):
        for each in revision.translations["zh-CN"].scenarios:
            texts.setdefault((each.id, each.fingerprint), []).append((each.steps, each.exercise))
    current = {each.fingerprint for each in lesson.scenarios}
    documents = sorted(map(read_packaged, packaged_files(lesson.id).values()), key=lambda each: len(each["earlier"]))
    changed = [
        each for each in read_revision(documents[-2]).translations["zh-CN"].scenarios if each.fingerprint not in current
    ]
    for each in changed:
        assert all(found == (each.steps, each.exercise) for found in texts[each.id, each.fingerprint])


@pytest.mark.slow
def test_an_earlier_revision_is_reused_until_the_current_lesson_changes(tmp_path) -> None:
    catalogue = edited(tmp_path / "first", ("setup.raft", "seed=", "seed=1"))
    history, revision = LessonHistory(lambda: catalogue), built_in_lessons().lesson(LESSON).revision.id
    assert history.find(LESSON, revision) is history.find(LESSON, revision)

    retitled = ("../01-the-runbook/scenario.md", "the runbook", "the checklist")
    catalogue = edited(tmp_path / "second", ("setup.raft", "seed=", "seed=1"), retitled)
    assert history.find(LESSON, revision).scenario("the-runbook").title == "Manual failover: the checklist"


@pytest.mark.parametrize(("line", "problem"), [("gone", "old-step: new-step"), ("gone: nowhere", "found 'nowhere'")])
def test_a_mistake_in_the_list_of_removed_steps_is_named(tmp_path, line, problem) -> None:
    (scenario,) = write_lesson(tmp_path).glob("*/*/scenario.md")
    scenario.with_name("removed_steps.txt").write_text(f"\n{line}\n", encoding="utf-8")
    (reason,) = load(tmp_path).broken[0].reasons
    assert "removed_steps.txt:2:1" in reason
    assert problem in reason
