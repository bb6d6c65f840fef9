"""A course on a running server, with helpers that act as its staff and students."""

import csv
import io
import json
import time
from base64 import b64decode
from dataclasses import dataclass

from app.checking.own_raft.stage import STAGES
from app.teaching.grading.stages import checks_of
from tests.app.classmates import LESSON, SCENARIO, Person, instructor, person
from tests.app.homework import enter, work
from tests.app.line import Served

DAY = 86_400
ROSTER = (
    "Name,ID,Email\n"
    "Ada Lovelace,S1,ada@example.edu\n"
    "Ben Stone,S2,ben@example.edu\n"
    "Wei Wang,S3,w1@example.edu\n"
    "Wei Wang,S4,w2@example.edu\n"
)
OPTIONS = {
    "lecture": {"lesson": LESSON, "scenario": SCENARIO},
    "homework": {"lesson": LESSON, "scenarios": [SCENARIO]},
    "project": {"stages": ["talk", "election"]},
}
TRACES_ONLY = {"problems": 0, "total": 15}
"""Weights under which `work` earns 2 of 15 points."""


def in_days(days):
    return int(time.time() + days * DAY)


def report(*passed):
    """Return the test report of a program that passes some stages."""
    stages = [
        {"name": each.name, "checks": [{"name": name, "state": "passed", "says": ""} for name in checks_of(each)]}
        for each in STAGES
        if each.name in passed
    ]
    return json.dumps({"format": "orbital-raft-test", "version": 1, "stages": stages})


def read_file(file):
    """Return the rows of an exported CSV file."""
    return list(csv.reader(io.StringIO(b64decode(file["content"]).decode("utf-8-sig"))))


@dataclass
class Term:
    """`owner` has only the course's cookie. `admin` has the instructor key too."""

    served: Served
    id: str
    owner: Person
    admin: Person

    @classmethod
    def create(cls, served, admin=None, **more):
        admin, owner = admin or instructor(served), person(served)
        wanted = {"title": "CS 451", "owner": "Dr. Okafor", "ends": in_days(100), "roster": ROSTER}
        # Most tests are easier to read if students join by name.
        wanted |= {"asks": "name", **more}
        term = cls(served, admin.ask("POST", "/api/courses", wanted, 201)["id"], owner, admin)
        owner.ask("POST", f"{term.path}/sign-in", {"token": admin.ask("GET", f"{term.path}/link")["token"]})
        return term

    @classmethod
    def of(cls, staff, path):
        """Return the course of the class or homework at an API path."""
        page = staff.client.get(f"{path}/grades").headers["location"]
        return cls(staff.served, page.removeprefix("/courses/").removesuffix("#gradebook"), staff, staff)

    @property
    def path(self):
        return f"/api/courses/{self.id}"

    @property
    def course(self):
        return self.served.context.courses.find(self.id)

    def again(self, served):
        """Return the same course on a restarted server."""
        person(served).client.get("/healthz")
        return Term(served, self.id, move(self.owner, served), move(self.admin, served))

    def join(self, identity, **more):
        who = person(self.served)
        page = who.ask("POST", f"{self.path}/me", {"identity": identity, **more}, 201)
        who.course = {"member": page["student"]["id"]}
        return who

    def invite(self, name="Tariq", role="assistant"):
        invitation = self.owner.ask("POST", f"{self.path}/staff", {"name": name, "role": role}, 201)
        who = person(self.served)
        who.ask("POST", f"{self.path}/sign-in", {"token": invitation["token"]})
        who.course = {"member": invitation["staff"]["id"], "token": invitation["token"]}
        return who

    def assign(self, kind, title=None, **more):
        weights = {"weights": TRACES_ONLY} if kind == "homework" else {}
        wanted = {"kind": kind, "title": title or kind.title(), "options": OPTIONS[kind], **weights, **more}
        if kind == "project":
            # Most tests get their points from reports, which is the quickest way.
            wanted["options"] = {"trust_reports": True, **wanted["options"]}
        return self.owner.ask("POST", f"{self.path}/assignments", wanted, 201)

    def change(self, assignment, **changes):
        return self.owner.ask("PATCH", f"{self.path}/assignments/{assignment['id']}", changes)

    def grade_path(self, assignment, student):
        """Return the path at which staff see a student's grade."""
        return f"{self.path}/assignments/{assignment['id']}/students/{student.id}"

    def mine(self, assignment):
        return f"{self.path}/me/assignments/{assignment['id']}"

    def do_homework(self, student, assignment, hand_in=True):
        student.ask("POST", f"{self.mine(assignment)}/open", {})
        work(enter(student, {"homework": assignment["target"]}))
        if hand_in:
            student.ask("POST", f"/api/homework/{assignment['target']}/hand-in", {})

    def upload(self, student, assignment, *passed):
        return student.ask("POST", f"{self.mine(assignment)}/submission", {"text": report(*passed)})

    def present(self, staff, lecture):
        """Start or join a lecture, and return the path of its class."""
        path = staff.ask("POST", f"{self.path}/assignments/{lecture['id']}/open", {})["path"]
        return f"/api/classes/{path.partition('#')[2]}"

    def tick(self):
        self.served.run(self.served.context.courses.tick())
        self.served.run(self.served.context.homework.run_scheduled_work())

    def settle(self):
        self.served.run(self.served.context.courses.gradebook(self.course).settle())

    def rows(self):
        self.settle()
        return {row["label"]: row for row in self.owner.ask("GET", f"{self.path}/gradebook")["students"]}

    def column(self, at=0):
        """Return each student's points in one assignment, or the status if there are none."""
        cells = {label: row["cells"][at] for label, row in self.rows().items()}
        return {label: cell["status"] if cell["points"] is None else cell["points"] for label, cell in cells.items()}

    def grade(self, student, assignment):
        self.settle()
        return student.ask("GET", self.mine(assignment))

    def export(self, form, **more):
        """Return the rows and the notes of an export."""
        self.settle()
        file = self.owner.ask("POST", f"{self.path}/export", {"form": form, **more})
        return read_file(file), file["notes"]

    def history(self, **query):
        return self.owner.client.get(f"{self.path}/history", params=query).json()["changes"]


def move(who, served):
    """Return a client for a restarted server, with the same cookies."""
    again = person(served)
    again.client.cookies, again.course = who.client.cookies, who.course
    return again


def seat_in(who, lecture_path):
    """Connect a member of a class to the presenter's room."""
    return who.enter(who.ask("POST", f"{lecture_path}/return", {})["seat"])
