"""In any sequence of changes, no score moves or goes missing unless it was named, and exports match the gradebook.

Set TERM_SEEDS to try more sequences.
"""

import math
import os
from base64 import b64decode
from random import Random

import pytest

from app.teaching.autograders.hand_ins import read_hand_ins
from app.teaching.roster_files.people import Person
from tests.courses.term import ROSTER, in_days, report
from tests.grading.platforms import Canvas, Moodle

STEPS = 70
PLACE = "place"
STAGES = (["talk"], ["election"], ["talk", "election"])


class RandomTerm:
    """Each action returns the pairs of student and assignment, or PLACE, that it or its preview has named."""

    def __init__(self, term, seed):
        self.term, self.random = term, Random(seed)  # noqa: S311 - a repeatable sequence
        self.students = [term.join(name) for name in term.rows()]
        settings = {"due": in_days(-1.5), "late_per_day": 10, "weights": {"total": 15}}
        self.projects = [
            term.assign("project", "Tested", options={"stages": STAGES[2], "trust_reports": False}, **settings),
            term.assign("project", "Trusted", **settings),
        ]
        self.gradescope = term.assign("project", "Gradescope", options={"source": "gradescope"})
        self.homework = term.assign("homework", due=in_days(1))
        self.lecture = term.assign("lecture", weights={"total": 2})
        self.assignments = [*self.projects, self.gradescope, self.homework, self.lecture]
        for student in self.students[:2]:
            term.do_homework(student, self.homework)
        self.previews = 0

    def rows(self):
        self.term.settle()
        return self.term.owner.ask("GET", f"{self.term.path}/gradebook")["students"]

    def standing(self):
        """Return each score or "missing" by student and assignment, and a 1 for each place in the course."""
        rows = self.rows()
        return {(row["id"], PLACE): 1 for row in rows if not row["dropped"]} | {
            (row["id"], assignment["id"]): "missing" if cell["points"] is None else cell["points"]
            for row in rows
            for assignment, cell in zip(self.assignments, row["cells"], strict=True)
            if cell["points"] is not None or (cell["status"] == "missing" and not row["dropped"])
        }

    def path(self, assignment):
        return f"{self.term.path}/assignments/{assignment['id']}"

    def send_with_preview(self, method, path, body, subject):
        before = self.standing()
        response = self.term.owner.client.request(method, path, json=body | {"accepted_effects": ""})
        if response.is_success:
            return set()
        preview = response.json()
        assert (preview["code"], self.standing()) == ("effects_not_accepted", before)
        self.previews += 1
        self.term.owner.ask(method, path, body | {"accepted_effects": preview["digest"]})
        after = self.standing()
        for effect in preview["effects"]:
            key, latest = (effect["id"], subject), self.term.history(student=effect["id"])[0]
            if subject == PLACE:
                assert (before[key], after.get(key), latest["before"]) == (1, None, {"dropped": False})
                continue
            for found, score, standing in ((before, "before", "was"), (after, "after", "becomes")):
                assert found.get(key) == (effect[score] or [effect.get(standing)])[0]
            assert latest["effects"] == [effect]
        return {(effect["id"], subject) for effect in preview["effects"]}

    def hand_in(self):
        student, project = self.random.choice(self.students), self.random.choice(self.projects)
        body = {"text": report(*self.random.choice(STAGES)), "source": {"my_raft.py": self.random.choice("abcde")}}
        if (
            not self.term.course.students[student.id].dropped
            and self.term.course.assignments[project["id"]].opens is None
        ):
            student.ask("POST", f"{self.term.mine(project)}/submission", body)
        return {(student.id, project["id"])}

    def import_tested_scores(self):
        project, choice = self.random.choice(self.projects), self.random.choice
        path = self.path(project)
        archive = self.term.owner.client.get(f"{path}/submissions/archive?untested={choice('01')}").content
        stages, hand_ins = read_hand_ins(archive)
        rows = [f"A,{choice(['', 0, 4, 9, 13])},13,{each.id},{' '.join(stages)},Note\n" for each in hand_ins]
        text = "Name,Total Score,Max Points,Hand-in,Stages,Notes\n" + "".join(rows)
        return self.send_with_preview("POST", f"{path}/scores", {"text": text}, project["id"])

    def import_from_gradescope(self):
        maximum = self.random.choice([30, 70])
        rows = [
            f"{each},{self.random.randrange(30)},{maximum},2020-01-02 12:00:00 +0000\n"
            for each in self.some_of_the_roster()
        ]
        text = "Name,SID,Email,Total Score,Max Points,Submission Time\n" + "".join(rows)
        return self.send_with_preview(
            "POST", f"{self.path(self.gradescope)}/scores", {"text": text}, self.gradescope["id"]
        )

    def edit(self):
        assignment, choice = self.random.choice(self.assignments), self.random.choice
        changes = [{"weights": {"total": choice([7, 15, 20])}}]
        if assignment is not self.lecture:
            changes += [
                {
                    "due": choice([None, in_days(-3.5), in_days(-0.5), in_days(2)]),
                    "late_per_day": choice([0, 7, 30]),
                    "opens": None,
                }
            ] * 2
        if assignment is self.homework:
            changes += [{"weights": {choice(["goals", "questions", "problems"]): choice([None, 1, 40])}}]
        if assignment in self.projects:
            changes += [{"options": {"stages": choice(STAGES)}}, {"options": {"trust_reports": choice([True, False])}}]
            changes += [{"opens": in_days(1), "due": in_days(2)}]
        return self.send_with_preview("PATCH", self.path(assignment), choice(changes), assignment["id"])

    def adjust(self):
        choice = self.random.choice
        student, assignment = choice(self.students), choice(self.assignments)
        actions = [("PUT", "correction", {"points": points}) for points in (None, 0.125, 1.9)]
        actions += [("PUT", "excuse", {}), ("DELETE", "excuse", None)]
        if (due := self.term.course.assignments[assignment["id"]].due) is not None:
            actions += [("PUT", "extension", {"due": each}) for each in (None, due + 86_400)]
        method, what, body = choice(actions)
        if what == "extension":
            return self.send_with_preview(
                method, f"{self.term.grade_path(assignment, student)}/{what}", body, assignment["id"]
            )
        self.term.owner.ask(method, f"{self.term.grade_path(assignment, student)}/{what}", body)
        return {(student.id, assignment["id"])}

    def some_of_the_roster(self):
        return self.random.sample(ROSTER.splitlines()[1:], self.random.choice([3, 4]))

    def upload_roster(self):
        text = "\n".join(["Name,ID,Email", *self.some_of_the_roster()])
        body = {"text": text, "drop": self.random.random() < 0.7}
        return self.send_with_preview("PUT", f"{self.term.path}/roster", body, PLACE)

    def check_exports(self):
        rows = [row for row in self.rows() if not row["dropped"]]
        header, *lines = self.term.export("csv")[0]
        exported = {line[header.index("ID")]: dict(zip(header, line, strict=True)) for line in lines}
        assert exported.keys() - {""} == {row["sis_id"] for row in rows}
        grades, people = {}, [Person(row["name"], row["sis_id"], canvas_id=str(at)) for at, row in enumerate(rows, 1)]
        for row, person in zip(rows, people, strict=True):
            line = exported[row["sis_id"]]
            assert line["Total"] == str(row["total"])
            for item, (assignment, cell) in enumerate(zip(self.assignments, row["cells"], strict=True)):
                grade = (
                    {"excused": "EX", "missing": 0}.get(cell["status"], "")
                    if cell["points"] is None
                    else cell["points"]
                )
                if cell["points"] is not None or assignment["title"] in line:
                    assert line[assignment["title"]] == str(grade)
                    grades |= {(person, item): grade} if grade != "" else {}
        summaries = self.term.owner.ask("GET", self.term.path)["assignments"]
        items = {item: (each["title"], each["possible"] or 1) for item, each in enumerate(summaries)}
        maximums = {each["id"]: each["possible"] or 1 for each in summaries}
        for platform in (Canvas(people, items), Moodle(people, items)):
            expected = {key: each for key, each in grades.items() if each != "EX" or isinstance(platform, Canvas)}
            body = {"form": platform.form, "gradebook": platform.export(), "maximums": maximums}
            file = self.term.owner.ask("POST", f"{self.term.path}/export", body, 200 if expected else 422)
            if expected:
                # Corrections may exceed the maximum.
                platform.items = {item: (title, math.inf) for item, (title, _) in items.items()}
                platform.load(b64decode(file["content"]).decode())
            assert platform.grades == expected


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(int(os.environ.get("TERM_SEEDS", "3"))))
def test_no_score_moves_unannounced_and_exports_agree(term, seed):
    course = RandomTerm(term, seed)
    weights = {
        course.hand_in: 4,
        course.import_tested_scores: 2,
        course.import_from_gradescope: 1,
        course.edit: 4,
        course.adjust: 2,
        course.upload_roster: 1,
    }
    after = course.standing()
    for step, action in enumerate(course.random.choices(list(weights), list(weights.values()), k=STEPS)):
        before, named, after = after, action(), course.standing()
        moved = {key for key in before | after if before.get(key) != after.get(key)}
        # Nobody is warned that work is no longer missing, or that a student returns with the work that they had.
        moved = {key for key in moved if (before.get(key), after.get(key)) != ("missing", None)}
        moved = {key for key in moved if (key[0], PLACE) in before or (key[0], PLACE) not in after}
        assert moved <= named, (step, action.__name__)
        if action == course.hand_in:
            assert all(after[key] >= points for key in moved if isinstance(points := before.get(key), int | float))
        course.check_exports()
    assert course.previews
