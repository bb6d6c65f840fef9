"""A course that a release left in the middle of the term keeps its grades, verdicts and open problems.

`tools/golden_data` recorded the archive with that release.
"""

import json

import pytest

from tests.app.classmates import person
from tests.app.released_data import FOREVER, RELEASES, unpack
from tests.app.replay_cache import replay_cache  # noqa: F401 - a fixture
from tests.courses.term import Term

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("replay_cache")]

CELL = ("status", "points", "late", "extended", "corrected", "self_reported")
SETTINGS = ("id", "kind", "title", "state", "opens", "due", "closes", "late_per_day", "weights", "possible")
REWORDED = {"confirmed": "acknowledged", "confirms": "acknowledges", "does not": "doesn't", "as long": "same length"}
"""The wording that has changed since. Only texts that a release stored with the work keep the old one."""

UNRELEASED_KINDS = {"puzzle"}
"""The kinds of assignment that no recorded course has yet."""


def reworded(document):
    text = json.dumps({name: document[name] for name in document.keys() & {"says", "why", "first_rule", "mistakes"}})
    for old, new in REWORDED.items():
        text = text.replace(old, new)
    return document | json.loads(text.replace(" a acknowledged", " an acknowledged"))


def grades_in(gradebook):
    return (
        [{name: each[name] for name in SETTINGS} for each in gradebook["assignments"]],
        {row["label"]: [{name: cell[name] for name in CELL} for cell in row["cells"]] for row in gradebook["students"]},
    )


def check_grades(then, term):
    """Check that the grades are unchanged, even when they are computed again."""
    kinds = {each["kind"] for each in then["gradebook"]["assignments"]}
    assert kinds | UNRELEASED_KINDS == set(term.served.context.courses.kinds)

    async def discard_grades():
        gradebook = term.served.context.courses.gradebook(term.course)
        for assignment in term.course.assignments.values():
            await gradebook.store.delete_assignment(assignment.id)
            gradebook.refresh(assignment)

    for _ in range(2):
        term.settle()
        assert grades_in(term.owner.ask("GET", f"{term.path}/gradebook")) == grades_in(then["gradebook"])
        term.served.run(discard_grades())
    totals = term.admin.ask("POST", f"{then['homework']['path']}/grades", {"form": "totals"})["students"]
    assert {each["student"]: [each["score"], each["possible"]] for each in totals} == then["homework"]["scores"]


def check_problems(course, term):
    """Check that the problems and verdicts are unchanged, and that open problems can be solved."""
    students = {name: person(term.served) for name in course["cookies"]}
    for name, who in students.items():
        who.client.cookies = course["cookies"][name]
    for then in course["problems"]:
        who, path = students[then["who"]], then["path"]
        which = (then["type"], then["level"], then["seed"])
        shown = who.ask("GET", path)
        assert (shown["part"], shown["sent"]) == (then["part"], then["sent"]), which
        assert [[each["response"], each["verdict"]["correct"]] for each in shown["results"]] == then["results"], which
        if then["is_open"]:
            answers, part = [], shown["part"]
            for number, response in enumerate(then["solutions"]):
                answers.append({"digest": part["digest"], "response": response})
                if number < len(shown["results"]):
                    verdict = shown["results"][number]["verdict"]
                else:
                    verdict = who.ask("POST", f"{path}/answers", {"answers": answers})["verdict"]
                if verdict is None:
                    break
                assert verdict["correct"], which
                part = verdict["next_part"]

    # An open quiz gives students no verdicts, but staff see its score.
    titles = [each["title"] for each in course["gradebook"]["assignments"]]
    assert term.column(titles.index("Open quiz"))["student a"] == 100


def check_merged_students(then, term):
    """Check that merged students keep their points and tries."""
    term.settle()
    assert grades_in(term.owner.ask("GET", f"{term.path}/gradebook")) == grades_in(then["gradebook"])
    rounds = term.owner.ask("GET", f"{term.path}/understanding")["rounds"]
    for summary, before in zip(rounds, then["rounds"], strict=True):
        for mistake, old in zip(summary["mistakes"], before["mistakes"], strict=True):
            assert mistake.items() >= old.items() or mistake.items() >= reworded(old).items()
        for row, old in zip(summary["students"], before["students"], strict=True):
            assert row.items() >= old.items() or row.items() >= reworded(old).items()


@pytest.mark.parametrize("release", RELEASES[2:])
def test_grades_verdicts_and_open_problems_are_unchanged(release, tmp_path, serve):
    def open_course(then):
        return then, Term(admin.served, then["path"].rpartition("/")[2], admin, admin)

    expected = unpack(release, tmp_path)
    admin = person(serve(**FOREVER))
    admin.ask("POST", "/api/instructor", {"key": expected["instructor_key"]})
    check_grades(*open_course(expected["course"]))
    check_problems(*open_course(expected["course"]))
    if release in RELEASES[7:]:
        check_merged_students(*open_course(expected["merged"]))
