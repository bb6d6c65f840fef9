"""In generated courses, erasing a student removes everything of that person, and changes nothing of anybody else.

Each student's login is the name of somebody who is not on the roster. Set TERM_SEEDS to try more courses.
"""

import os
from dataclasses import dataclass, field
from random import Random
from unittest.mock import Mock

import pytest

from tests.app.classmates import person, presenter, student
from tests.courses.term import Term
from tests.courses.test_erasure import files_in, found_in

pytestmark = [pytest.mark.slow, pytest.mark.one_server(reason="searches the data folder")]

SEEDS = range(int(os.environ.get("TERM_SEEDS", "3")))
FIRST_NAMES = ("Quilla", "Ravindra", "Sigrun", "Tobiah", "Umberto", "Vesna")


@dataclass
class Human:
    """A listed student, with the names that they have used, and the IDs of their members."""

    first: str
    names: list[str] = field(default_factory=list)
    members: set[str] = field(default_factory=set)

    @property
    def name(self):
        return f"{self.first} Listed"

    @property
    def login(self):
        return f"login-{self.first.lower()}"

    @property
    def identifiers(self):
        return [f"ID-{self.first}", f"mail-{self.first.lower()}@example.edu"]


class GeneratedCourse:
    """A lecture whose members join, are removed, present and are linked at random, with what is true of each human."""

    def __init__(self, served, seed):
        self.served, self.random = served, Random(seed)  # noqa: S311 - a repeatable sequence
        self.humans = [Human(first, [f"{first} Listed"]) for first in FIRST_NAMES]
        rows = (",".join([each.name, each.login, *each.identifiers]) for each in self.humans)
        self.roster = "\n".join(["Name,Login,ID,Email", *rows])
        self.strangers = set()

    def give_single_lecture(self):
        owner = presenter(self.served, students=self.roster)
        self.term = Term.of(owner, owner.path)
        for human in self.humans:
            stranger = student(owner, human.login)
            self.strangers.add(stranger.id)
            self.unsettle(owner, owner.path, stranger.id)
            member = student(owner, human.name).id
            human.members.add(member)
            self.unsettle(owner, owner.path, member)
            # Somebody is linked to this student by mistake, and then to the right one.
            other = self.random.choice(self.humans)
            other.names.append(f"Nickname {len(self.strangers)}th")
            member = student(owner, other.names[-1]).id
            other.members.add(member)
            for each in (human, other):
                owner.ask("PUT", f"{owner.path}/members/{member}/entry", {"entry": each.identifiers[0]})
            self.unsettle(owner, owner.path, member)
        return owner

    def give_course_lecture(self):
        term = self.term
        lecture, homework, project = term.assign("lecture"), term.assign("homework"), term.assign("project")
        path = term.present(term.owner, lecture)
        for human in self.humans:
            who, identity = person(self.served), term.rows()[human.name]["id"]
            link = term.owner.ask("POST", f"{term.path}/students/{identity}/link", {})
            who.ask("POST", f"{term.path}/sign-in", {"token": link["token"]})
            for assignment in (lecture, homework):
                who.ask("POST", f"{term.mine(assignment)}/open", {})
            term.upload(who, project, "talk")
            member = self.served.context.courses.lecture.member(term.course.assignments[lecture["id"]], identity).id
            human.members |= {
                member,
                term.served.context.homework.find(homework["target"]).state.student_of(identity).id,
            }
            self.unsettle(term.owner, path, member)

    def unsettle(self, staff, path, member):
        promote, demote, remove = ("role", {"role": "presenter"}), ("role", {"role": "learner"}), ("remove", {})
        for route, body in self.random.choice([[], [promote], [remove], [promote, remove], [promote, demote]]):
            staff.ask("POST", f"{path}/members/{member}/{route}", body)

    def path_of(self, human):
        return f"{self.term.path}/students/{self.term.rows()[human.name]['id']}"

    def merge(self):
        """Merge two students, and return the one whose entry is gone."""
        duplicate, kept = self.random.sample(self.humans, 2)
        self.term.owner.ask("POST", f"{self.path_of(duplicate)}/merge", {"into": self.term.rows()[kept.name]["id"]})
        kept.names += duplicate.names
        kept.members |= duplicate.members
        self.humans.remove(duplicate)
        return duplicate

    def members(self):
        """Return the name and the role of each stored member, and whether they were removed."""
        context = self.served.context
        lectures = [each.state.members.values() for each in context.lectures.sessions]
        homework = [each.state.students.values() for each in context.homework.sessions]
        return {each.id: (each.name, each.role, each.removed) for members in lectures for each in members} | {
            each.id: each.identity for members in homework for each in members
        }

    def restart(self, serve):
        self.served.stop()
        self.served = serve()
        self.term = self.term.again(self.served)


def test_a_merge_rebuilds_the_journals_file(serve, monkeypatch):
    """SQLite leaves copies of the rows that it has moved. Whether the erased ones have any depends on timing."""
    course = GeneratedCourse(serve(), "single lecture 0")
    course.give_single_lecture()
    monkeypatch.setattr("app.storage.store.Store.vacuum", vacuum := Mock())
    course.merge()
    vacuum.assert_called_once()


@pytest.mark.parametrize("seed", SEEDS)
@pytest.mark.parametrize("kind", ["single lecture", "extended", "moved"])
@pytest.mark.ci_sample("single lecture-0", "extended-1", "moved-0")
def test_everything_of_one_person_goes_and_nothing_of_another_changes(serve, tmp_path, kind, seed):
    def stored(values):
        return found_in(files_in(tmp_path / "data"), values)

    course = GeneratedCourse(serve(), f"{kind} {seed}")
    owner = course.give_single_lecture()
    if kind == "moved":
        course.term = Term.create(course.served, owner, roster=course.roster)
        owner.ask(
            "POST", f"{course.term.path}/moves", {"kind": "lecture", "target": owner.path.rpartition("/")[2]}, 201
        )
    if kind != "single lecture":
        course.give_course_lecture()
    for _ in range(2):
        members, duplicate = course.members(), course.merge()
        assert (stored(duplicate.identifiers), course.members()) == ([], members)
    course.restart(serve)

    for human in course.random.sample(course.humans, len(course.humans)):
        members, rows = course.members(), course.term.rows()
        assert human.members <= members.keys()
        matches = course.term.owner.ask("DELETE", course.path_of(human))["name_matches"]
        assert {each["member"] for each in matches} <= course.strangers
        assert stored([*human.names, *human.identifiers]) == []
        assert course.members() == {each: value for each, value in members.items() if each not in human.members}
        assert course.term.rows() == {label: row for label, row in rows.items() if label != human.name}
    assert course.strangers <= course.members().keys()
