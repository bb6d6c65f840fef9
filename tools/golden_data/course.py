"""Courses with every kind of assignment."""

from __future__ import annotations

import io
import json
from typing import Final
from zipfile import ZipFile

from app.checking.own_raft.stage import STAGES
from app.teaching.grading.stages import checks_of
from raft_core.practice import LEVELS, TYPES
from tools.golden_data.problems import ProblemRecorder, respond
from tools.golden_data.recorder import (
    FUTURE,
    GIVES_UP,
    LESSON,
    PAST,
    ROSTER,
    ROUNDS,
    ROUNDS_LESSON,
    SCENARIOS,
    STUDENTS,
    Json,
    Recorder,
)

ANSWERED_TYPES: Final = ("find-the-bug", "choose-a-read", "on-call")
"""The types that are answered at every level. Of the other types, every level is only opened."""
NOT_TESTED: Final = "It has no program."


class CourseRecorder:
    """Teaches a course with every kind of assignment, and leaves it in the middle of the term."""

    def __init__(self, recorder: Recorder, problems: ProblemRecorder) -> None:
        self._recorder, self._problems = recorder, problems
        course = self._staff(
            "/api/courses", title="Course", owner="instructor", ends=FUTURE, roster=ROSTER, asks="name"
        )
        self.path = f"/api/courses/{course['id']}"
        self._ids = {name: recorder.post(name, f"{self.path}/me", identity=name)["student"]["id"] for name in STUDENTS}

    def _staff(self, path: str, **body: Json) -> Json:
        return self._recorder.post("instructor", path, **body)

    def _assign(self, kind: str, title: str, options: Json, **settings: Json) -> Json:
        return self._staff(f"{self.path}/assignments", kind=kind, title=title, options=options, **settings)

    def _mine(self, assignment: Json) -> str:
        return f"{self.path}/me/assignments/{assignment['id']}"

    def _amend(self, assignment: Json, student: str, what: str, **body: Json) -> None:
        path = f"{self.path}/assignments/{assignment['id']}/students/{self._ids[student]}/{what}"
        self._recorder.request("instructor", "PUT", path, body)

    def give_lectures(self) -> None:
        """Give a lecture with votes and generated problems, and plan another."""
        recorder, options = self._recorder, {"lesson": LESSON, "scenario": SCENARIOS[0]}
        lecture = self._assign("lecture", "Lecture", options)
        path = "/api/classes/" + self._staff(f"{self.path}/assignments/{lecture['id']}/open")["path"].partition("#")[2]
        for name in STUDENTS[:3]:
            recorder.post(name, f"{self._mine(lecture)}/open")
        seats = [recorder.get(name, path)["me"]["room"] for name in ("instructor", *STUDENTS[:3])]
        recorder.play(seats[0], voters=seats[1:])
        for type_name in ANSWERED_TYPES:
            question = self._staff(f"{path}/problems", type=type_name, level=2)["question"]
            for name, is_right in zip(STUDENTS, (True, False), strict=False):
                response = respond(self._problems.last_parts()[0], is_right=is_right)
                recorder.post(name, f"{path}/problems/{question}/answer", response=response)
            self._staff(f"{path}/problems/{question}/dismiss")
        self._staff(f"{path}/end")
        self._assign("lecture", "Planned lecture", options)

    def set_homework(self) -> None:
        """Set homework that is handed in on time and late, and homework of which only problems are done."""
        recorder, options = self._recorder, {"lesson": LESSON, "scenarios": SCENARIOS}
        homework = self._assign("homework", "Overdue homework", options, due=PAST)
        self._amend(homework, STUDENTS[0], "extension", due=FUTURE, reason="Ill")
        path = f"/api/homework/{homework['target']}"
        for name, wrong, series in zip(STUDENTS, (0, 2), ("r", "w"), strict=False):
            recorder.post(name, f"{self._mine(homework)}/open")
            for scenario in SCENARIOS:
                recorder.play(recorder.post(name, f"{path}/room", scenario=scenario)["seat"], wrong=wrong)
            self._problems.work_on_all(name, f"{path}/problems", series)
            recorder.post(name, f"{path}/hand-in")
        self._amend(homework, STUDENTS[1], "correction", points=110, comment="With a bonus")
        options = {"lesson": "raft-in-practice", "scenarios": ["whose-clock", "dials-no-rest"]}
        homework = self._assign("homework", "Open homework", options, due=FUTURE, late_per_day=10)
        for name, series in zip(STUDENTS, ("ro", "wo"), strict=False):
            recorder.post(name, f"{self._mine(homework)}/open")
            self._problems.work_on_all(name, f"/api/homework/{homework['target']}/problems", series)

    def set_practice(self) -> None:
        """Set a practice set, and leave it half finished."""
        levels = [{"type": name, "level": 2, "needed": 2} for name in (*ANSWERED_TYPES, "after-the-partition")]
        path = self._mine(self._assign("practice", "Practice set", {"exercises": levels}, due=FUTURE)) + "/problems"
        for level, series in zip(levels, ("wro", "rr", "wo", "h"), strict=True):
            self._problems.work(STUDENTS[0], f"{path}/{level['type']}-2", series)
        self._problems.work(STUDENTS[1], f"{path}/find-the-bug-2", "o")

    def set_quizzes(self) -> None:
        """Set a quiz that has closed, and two that are still open, with every level of every type between them."""
        levels = [{"type": name, "level": level} for name in ANSWERED_TYPES for level in LEVELS]
        quiz = self._assign("quiz", "Closed quiz", {"exercises": levels}, due=FUTURE, weights={"total": 18})
        for name, series in zip(STUDENTS, "rw", strict=False):
            self._problems.work_on_all(name, f"{self._mine(quiz)}/problems", series)
        self._recorder.request("instructor", "PATCH", f"{self.path}/assignments/{quiz['id']}", {"closes": PAST})
        # A quiz has at most 50 problems.
        levels = [{"type": name, "level": LEVELS[-1]} for name in TYPES]
        quiz = self._assign("quiz", "Hard quiz", {"exercises": levels}, due=FUTURE)
        self._problems.work_on_all(STUDENTS[0], f"{self._mine(quiz)}/problems", "o")
        levels = [{"type": name, "level": level} for name in TYPES for level in LEVELS[:-1]]
        more = [{"type": "find-the-bug", "level": level, "count": 4} for level in (2, 3)]
        quiz = self._assign("quiz", "Open quiz", {"exercises": [*more, *levels]}, due=FUTURE)
        self._problems.work_on_all(STUDENTS[0], f"{self._mine(quiz)}/problems", "o")
        for number, series in enumerate("rwro", 1):
            self._problems.work(STUDENTS[1], f"{self._mine(quiz)}/problems/{number}", series)

    def set_projects(self) -> None:
        """Set a project with tested and untested hand-ins and an excuse, and one with scores from Gradescope."""
        options = {"stages": [stage.name for stage in STAGES[:2]], "trust_reports": True}
        project = self._assign("project", "Project", options, due=FUTURE)
        checks = [{"name": name, "state": "passed", "says": ""} for name in checks_of(STAGES[0])]
        report = {"format": "orbital-raft-test", "version": 1, "stages": [{"name": STAGES[0].name, "checks": checks}]}
        self._recorder.post(STUDENTS[0], f"{self._mine(project)}/submission", text=json.dumps(report))
        submission, path = f"{self._mine(project)}/submission", f"{self.path}/assignments/{project['id']}"
        for name in STUDENTS[1:3]:
            self._recorder.post(name, submission, text=json.dumps(report), source={"my_raft.py": name})
        tested = self._hand_ins(path)
        stages = " ".join(project["options"]["stages"])
        # The second import lowers the scores of the first.
        for percent in (30, 10):
            rows = "".join(f"{each['person']['name']},{percent},100,{each['id']},{stages}\n" for each in tested)
            self._staff(f"{path}/scores", text=f"Name,Total Score,Max Points,Hand-in,Stages\n{rows}")
        self._recorder.post(STUDENTS[2], submission, text=json.dumps(report), source={"README": "No program"})
        untested = self._hand_ins(path)[-1]
        row = f"{untested['person']['name']},,,{untested['id']},{stages},{NOT_TESTED}\n"
        self._staff(f"{path}/scores", text=f"Name,Total Score,Max Points,Hand-in,Stages,Notes\n{row}")
        self._amend(project, STUDENTS[3], "excuse", reason="Ill")
        project = self._assign("project", "Gradescope project", {"source": "gradescope"}, weights={"total": 20})
        scores = f"Name,SID,Total Score,Max Points\n{STUDENTS[1]},S2,30,40\n"
        self._staff(f"{self.path}/assignments/{project['id']}/scores", text=scores)

    def _hand_ins(self, path: str) -> list[Json]:
        """Return a project's hand-ins that have source code."""
        archive = self._recorder.request("instructor", "GET", f"{path}/submissions/archive").content
        with ZipFile(io.BytesIO(archive)) as file:
            return [each for each in json.loads(file.read("hand-ins.json"))["hand_ins"] if each["source"]]

    def summary(self) -> Json:
        """Return the course's path, and its gradebook once everything is graded."""
        return {"path": self.path, "gradebook": self._recorder.gradebook(self.path)}


def teach_course(recorder: Recorder) -> Json:
    """Teach a course, and set stand-alone homework with problems. Return the grades, problems and cookies."""
    problems = ProblemRecorder(recorder)
    course = CourseRecorder(recorder, problems)
    course.give_lectures()
    course.set_homework()
    course.set_practice()
    course.set_quizzes()
    course.set_projects()
    scenarios = ["the-careless-voter", "write-it"]
    homework = recorder.post("instructor", "/api/homework", title="Problems", lesson="capstone", scenarios=scenarios)
    path = f"/api/homework/{homework['homework']}"
    for name, series in zip(STUDENTS, ("ro", "wo"), strict=False):
        recorder.post(name, "/api/homework/begin", code=homework["code"], identity=name)
        problems.work_on_all(name, f"{path}/problems", series)
    return {
        **course.summary(),
        "homework": {"path": path, "scores": recorder.totals(path)},
        "problems": problems.summary(),
        "cookies": {name: recorder.cookies[name] for name in STUDENTS},
    }


def teach_rounds(recorder: Recorder) -> Json:
    """Set rounds as a course's homework, and merge two of its students. Return what its staff then see."""
    roster = "Name,ID,Email\n" + "".join(f"student {each},ID-{each},{each}@example.edu\n" for each in "efg")
    course = recorder.post(
        "instructor", "/api/courses", title="Rounds", owner="instructor", ends=FUTURE, roster=roster, asks="name"
    )
    path, options = f"/api/courses/{course['id']}", {"lesson": ROUNDS_LESSON, "scenarios": ROUNDS}
    homework = recorder.post("instructor", f"{path}/assignments", kind="homework", title="Rounds", options=options)
    work, problems, ids = f"/api/homework/{homework['target']}", ProblemRecorder(recorder), []
    for name, wrong, series in (("student e", 0, "r"), ("student f", GIVES_UP, "w"), ("student g", 0, "w")):
        ids.append(recorder.post(name, f"{path}/me", identity=name)["student"]["id"])
        recorder.post(name, f"{path}/me/assignments/{homework['id']}/open")
        for scenario in ROUNDS:
            recorder.play(recorder.post(name, f"{work}/room", scenario=scenario)["seat"], wrong=wrong)
        recorder.post(name, f"{work}/hints", scenario=ROUNDS[0], step="break", opened=len(ids))
        problems.work_on_all(name, f"{work}/problems", series)
        recorder.post(name, f"{work}/hand-in")
    recorder.post("instructor", f"{path}/students/{ids[2]}/merge", into=ids[0])
    return {
        "path": path,
        "gradebook": recorder.gradebook(path),
        "rounds": recorder.get("instructor", f"{path}/understanding")["rounds"],
    }
