"""Write a golden data folder: a release plays every scenario and teaches a course, and records what it shows.

Run this file with the release that is to be recorded, from a checkout of that release:

    PYTHONPATH=. python PATH/TO/tools/golden_data.py OUT.zip

It uses routes and frames, a few attributes of a room, and the generators of problems to find their answers.
"""

from __future__ import annotations

import csv
import io
import json
import subprocess
import sys
import time
from collections.abc import Iterable, Iterator, Sequence
from concurrent.futures import CancelledError
from contextlib import suppress
from itertools import count
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any, Final
from zipfile import ZIP_DEFLATED, ZipFile

from app.grading.stages import checks_of
from app.main import create_app
from app.own_raft.stage import STAGES
from app.settings import Settings
from starlette.testclient import TestClient

from raft_core.explore.seeded_random import SeededRandom
from raft_core.practice import LEVELS, TYPES, Problem, ProblemKey, Response, pose, solve
from raft_core.practice.fields import guess_response
from raft_core.script import RunFor, RunUntil, parse, parse_directive

LESSON: Final = "why-consensus-is-hard"
SCENARIOS: Final = ("the-runbook", "two-generals")
"""The scenarios of the class and the homework. Their goals differ between the first two releases."""
ROUNDS_LESSON: Final = "invent-raft"
ROUNDS: Final = ("the-ok", "whose-log")
"""The rounds of the second class and homework."""
DETOURS: Final = {
    "why-consensus-is-hard": ("you-are-the-network",),
    "the-raft-algorithm": ("the-path-of-one-write", "the-election-restriction", "only-your-own-term"),
}
"""The scenarios whose archives and autograders are stored, by lesson."""
GRADE: Final = "import sys; from app.cli import main; sys.exit(main())"
STUDENTS: Final = ("student a", "student b", "student c", "student d")
ROSTER: Final = "Name,ID\n" + "".join(f"{name},S{number}\n" for number, name in enumerate(STUDENTS, 1))
PAST: Final = 1_600_000_000
FUTURE: Final = 4_000_000_000
"""A time in 2096, so that open assignments are still open whenever the tests run."""
ANSWERED_TYPES: Final = ("find-the-bug", "choose-a-read", "on-call")
"""The types that are answered at every level. Of the other types, every level is only opened."""
GIVES_UP: Final = 2
"""A student who answers every second question wrongly also stops after a wrong repair."""

Json = Any


class Recorder:
    """Plays lessons on one server, as several people."""

    def __init__(self, client: TestClient, context: Any) -> None:  # noqa: ANN401 - its type depends on the release
        self.client = client
        self.context = context
        self._requests = count(1)
        self.cookies: dict[str, dict[str, str]] = {}

    def request(self, who: str, method: str, path: str, body: Json = None) -> Json:
        """Send a request with a person's cookies, and return the response."""
        self.client.cookies = self.cookies.get(who, {})
        response = self.client.request(method, path, json=body)
        self.cookies[who] = dict(self.client.cookies)
        return response.raise_for_status()

    def post(self, who: str, path: str, **body: Json) -> Json:
        return self.request(who, "POST", path, body).json()

    def get(self, who: str, path: str) -> Json:
        return self.request(who, "GET", path).json()

    def play(self, seat: Json, share: float = 1, wrong: int = 0, voters: Iterable[Json] = ()) -> None:
        """Play a share of a scenario's solution. Every `wrong`th question is answered wrongly, and voters vote."""
        room = self.context.rooms.find(seat["room"])
        scenario = room.guide.scenario
        actions = [each.action for each in parse(f"{scenario.setup}\n{scenario.solution}").directives]
        asked = count(1)

        def answer() -> bool:
            question = room.guide.held(room.branch)
            if question is None:
                return False
            if room.guide.lesson.id == ROUNDS_LESSON:
                self._test_repairs(seat, question, voters, gives_up=wrong == GIVES_UP)
                return False
            others = [option.id for option in getattr(question, "options", ()) if option.id != question.right_choice]
            mistake = others[0] if others and question.kind != "design" else question.right_choice
            for number, voter in enumerate(voters):
                self._send(voter, "answer", question=question.id, choice=mistake if number else question.right_choice)
            choice = mistake if wrong and next(asked) % wrong == 0 else question.right_choice
            self._send(seat, "answer", question=question.id, choice=choice)
            return True

        answer()
        for action in self._with_detours(seat, actions[: round(len(actions) * share)]):
            line = action.directive
            end_us = room.branch.now_us + action.duration_us if isinstance(action, RunFor) else 0
            self._send(seat, "intervene", directive=line, branch=room.branch.id, position=None)
            # A question or a broken property interrupts the time that a line lets run.
            while (answer() and isinstance(action, RunUntil)) or end_us > room.branch.now_us:
                before_us, rest = room.branch.now_us, f"run {end_us - room.branch.now_us}us" if end_us else line
                self._send(seat, "intervene", directive=rest, branch=room.branch.id, position=None)
                if room.branch.now_us == before_us and room.guide.held(room.branch) is None:
                    break

    def _with_detours(self, seat: Json, solution: Iterable[Json]) -> Iterator[Json]:
        """Yield the actions of a solution, and those of each detour with a question, which is then rewound."""
        room = self.context.rooms.find(seat["room"])
        steps = room.guide.scenario.steps
        detours = [at for at, step in enumerate(steps) if step.is_detour and step.question]
        for action in solution:
            if detours and room.guide.progress(room.branch).step > detours[0]:
                branch, position = room.branch.id, room.branch.last_position
                for act in steps[detours.pop(0)].acts:
                    yield from map(parse_directive, act.lines)
                    if act.plays:
                        yield parse_directive(f"run until {act.until}" if act.until else f"run {act.for_us}us")
                self._send(seat, "fork", branch=branch, position=position)
            yield action

    def _test_repairs(self, seat: Json, repair: Json, voters: Iterable[Json], *, gives_up: bool) -> None:
        """Test a wrong repair and then a right one, each against the learner's attack and the lab's."""
        room = self.context.rooms.find(seat["room"])
        accepted = repair.answer.split(",")
        mistake = next(rule for rule in repair.rules() if rule not in accepted)
        for number, voter in enumerate(voters):
            self._send(voter, "answer", question=repair.id, choice=mistake if number else accepted[0])
        for option in [mistake] if gives_up else [mistake, accepted[0]]:
            for choice in (option, f"{option}/attack"):
                self._send(seat, "answer", question=repair.id, choice=choice)
                # Each broken property interrupts the time that a line lets run.
                end_us, before_us = room.branch.now_us + 60_000_000, None
                while before_us != room.branch.now_us < end_us:
                    before_us, rest = room.branch.now_us, f"run {end_us - room.branch.now_us}us"
                    self._send(seat, "intervene", directive=rest, branch=room.branch.id, position=None)
                self._send(seat, "pause")

    def _send(self, seat: Json, kind: str, **fields: Json) -> None:
        request = next(self._requests)
        address = f"/ws/rooms/{seat['room']}?key={seat['key']}"
        # The test client cancels the route when the socket closes.
        with suppress(CancelledError), self.client.websocket_connect(address, ["orbital-raft.v1"]) as socket:
            socket.send_json({"type": kind, "request": request, **fields})
            while socket.receive_json().get("request") != request:
                pass

    def summary(self, seat: Json) -> Json:
        """Return a room's seat with its points, goals and answers."""
        room = self.context.rooms.find(seat["room"])
        goals = room.guide.goals(room.branch)
        return {
            **seat,
            "points": [goals.points, goals.possible_points],
            "goals": {goal.id: goal.met_at_position for goal in goals.goals},
            "answers": room.guide.answers(room.branch),
        }

    def trace(self, seat: Json) -> str:
        branch = self.context.rooms.find(seat["room"]).branch.id
        path = f"/api/rooms/{seat['room']}/trace?key={seat['key']}&branch={branch}"
        return str(self.request("", "GET", path).text)

    def open_lessons(self) -> dict[str, Json]:
        """Play every scenario to its end, and those of the classes also halfway. Return the seats by name."""
        seats = {}
        for lesson in self.context.catalogue.working:
            for scenario in lesson.scenarios:
                for share in (1, 0.5) if scenario.id in (*SCENARIOS, *ROUNDS) else (1,):
                    opened = self.post("", "/api/rooms", lesson=lesson.id, scenario=scenario.id)
                    seat = {"room": opened["room"], "key": opened["control"]}
                    if share < 1 and scenario.id in ROUNDS:
                        self.play(seat, wrong=GIVES_UP)
                    else:
                        self.play(seat, share, wrong=4)
                    seats[scenario.id if share == 1 else f"half-{scenario.id}"] = seat
        return seats

    def teach_class(self, lesson: str, scenarios: Sequence[str]) -> Json:
        """Teach a class in which students vote and explore alone. Return its ID and its gradebook."""
        teacher = "instructor"
        opened = self.post(teacher, "/api/classes", title="Lecture", name=teacher, lesson=lesson, scenario=scenarios[0])
        path, students = f"/api/classes/{opened['class']}", ("student a", "student b", "student c")
        for name in students:
            self.post(name, "/api/classes/join", code=opened["code"], name=name)
        for scenario in scenarios:
            if scenario != scenarios[0]:
                self.post(teacher, f"{path}/room", lesson=lesson, scenario=scenario)
            seats = {name: self.request(name, "GET", path).json()["me"]["room"] for name in (teacher, *students)}
            self.play(self.post(students[2], f"{path}/explore")["seat"])
            self.play(seats[teacher], voters=[seats[name] for name in students[:2]])
        table = self.request(teacher, "GET", f"{path}/gradebook?names=true").content.decode("utf-8-sig")
        columns = ("student", "scenario", "item", "points", "worth", "state")
        rows = [[row[column] for column in columns] for row in csv.DictReader(io.StringIO(table))]
        return {"id": opened["class"], "gradebook": rows}

    def set_homework(self, lesson: str, scenarios: Sequence[str]) -> Json:
        """Set homework that three students hand in, one of them unfinished. Return its ID and its grades."""
        homework = self.post("instructor", "/api/homework", title="Homework", lesson=lesson, scenarios=scenarios)
        path = f"/api/homework/{homework['homework']}"
        for name, share, wrong in (("student a", 1, 0), ("student b", 1, 2), ("student c", 0.5, 0)):
            self.post(name, "/api/homework/begin", code=homework["code"], identity=name)
            for scenario in scenarios:
                self.play(self.post(name, f"{path}/room", scenario=scenario)["seat"], share, wrong)
            self.post(name, f"{path}/hand-in")
        totals = self.post("instructor", f"{path}/grades", form="totals")["students"]
        scores = {each["student"]: [each["score"], each["possible"]] for each in totals}
        return {"id": homework["homework"], "scores": scores}


class ProblemRecorder:
    """Opens and answers graded problems, and records each as its student last saw it."""

    def __init__(self, recorder: Recorder) -> None:
        self.seen: list[Json] = []
        self._recorder = recorder
        self._keys: list[ProblemKey] = []
        practice = recorder.context.practice
        pose_problem = practice.pose

        # No response has the seed of a graded problem.
        async def note_key(key: ProblemKey, **options: Json) -> Json:
            self._keys.append(key)
            return await pose_problem(key, **options)

        practice.pose = note_key

    def last_parts(self) -> list[Problem]:
        """Return the parts of the problem that was posed last."""
        return [part for part, _ in solve(pose(self._keys[-1]))]

    def work(self, who: str, path: str, series: str) -> None:
        """Work on the exercise at `path`, with one letter of `series` for each problem.

        `r` is a right answer, `w` a wrong one, `h` a right answer to only the first part, and `o` no answer.
        """
        problems, _, exercise = path.rpartition("/")
        for number, letter in enumerate(series, 1):
            # One answer can finish a challenge.
            if number > 1 and not next(
                each["next"] for each in self._recorder.get(who, problems)["exercises"] if each["id"] == exercise
            ):
                break
            address, answers = f"{path}/{number}", []
            shown, parts = self._recorder.get(who, address)["part"], self.last_parts()
            for part in parts[: {"r": len(parts), "o": 0}.get(letter, 1)]:
                answers.append({"digest": shown["digest"], "response": respond(part, is_right=letter != "w")})
                verdict = self._recorder.post(who, f"{address}/answers", answers=answers)["verdict"]
                if not (shown := verdict and verdict["next_part"]):
                    break
            key, solutions = self._keys[-1], [part.solution for part in parts]
            about = {"type": key.type, "level": key.level, "seed": key.seed, "solutions": solutions}
            self.seen.append({"who": who, "path": address, "is_open": bool(shown), **about})

    def work_on_all(self, who: str, path: str, series: str) -> None:
        """Work on each exercise of an assignment."""
        for exercise in self._recorder.get(who, path)["exercises"]:
            self.work(who, f"{path}/{exercise['id']}", series)

    def summary(self) -> list[Json]:
        """Return the problems with their first parts, and the responses and verdicts that their students see."""
        found = []
        for problem in self.seen:
            shown = self._recorder.get(problem["who"], problem["path"])
            results = [[each["response"], each["verdict"]["correct"]] for each in shown["results"]]
            found.append({**problem, "part": shown["part"], "sent": shown["sent"], "results": results})
        return found


def respond(part: Problem, *, is_right: bool) -> Response:
    random, response = SeededRandom(1), part.solution
    while not is_right and part.is_correct(response):
        response = guess_response(part.fields, random)
    return response


class CourseRecorder:
    """Teaches a course with every kind of assignment, and leaves it in the middle of the term."""

    def __init__(self, recorder: Recorder, problems: ProblemRecorder) -> None:
        self._recorder, self._problems = recorder, problems
        course = self._staff("/api/courses", title="Course", owner="instructor", ends=FUTURE, roster=ROSTER)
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
        project = self._assign("project", "Project", {"stages": [stage.name for stage in STAGES[:2]]}, due=FUTURE)
        checks = [{"name": name, "state": "passed", "says": ""} for name in checks_of(STAGES[0])]
        report = {"format": "orbital-raft-test", "version": 1, "stages": [{"name": STAGES[0].name, "checks": checks}]}
        self._recorder.post(STUDENTS[0], f"{self._mine(project)}/submission", text=json.dumps(report))
        submission, path = f"{self._mine(project)}/submission", f"{self.path}/assignments/{project['id']}"
        for name in STUDENTS[1:3]:
            self._recorder.post(name, submission, text=json.dumps(report), source={"my_raft.py": name})
        with ZipFile(
            io.BytesIO(self._recorder.request("instructor", "GET", f"{path}/submissions/archive").content)
        ) as file:
            tested = [each for each in json.loads(file.read("hand-ins.json"))["hand_ins"] if each["source"]]
        stages = " ".join(project["options"]["stages"])
        # The second import lowers the scores of the first.
        for percent in (30, 10):
            rows = "".join(f"{each['person']['name']},{percent},100,{each['id']},{stages}\n" for each in tested)
            self._staff(f"{path}/scores", text=f"Name,Total Score,Max Points,Hand-in,Stages\n{rows}")
        self._recorder.post(STUDENTS[2], submission, text=json.dumps(report), source={"README": "No program"})
        self._amend(project, STUDENTS[3], "excuse", reason="Ill")
        project = self._assign("project", "Gradescope project", {"source": "gradescope"}, weights={"total": 20})
        scores = f"Name,SID,Total Score,Max Points\n{STUDENTS[1]},S2,30,40\n"
        self._staff(f"{self.path}/assignments/{project['id']}/scores", text=scores)

    def summary(self) -> Json:
        """Return the course's path, and its gradebook once everything is graded."""
        return {"path": self.path, "gradebook": final_gradebook(self._recorder, self.path)}


def final_gradebook(recorder: Recorder, path: str) -> Json:
    """Return a course's gradebook once everything is graded."""
    while True:
        gradebook = recorder.get("instructor", f"{path}/gradebook")
        if not any(each["grading"] for each in gradebook["assignments"]) and gradebook["assignments"][0]["graded"]:
            return gradebook
        time.sleep(1)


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
    totals = recorder.post("instructor", f"{path}/grades", form="totals")["students"]
    return {
        **course.summary(),
        "homework": {"path": path, "scores": {each["student"]: [each["score"], each["possible"]] for each in totals}},
        "problems": problems.summary(),
        "cookies": {name: recorder.cookies[name] for name in STUDENTS},
    }


def teach_rounds(recorder: Recorder) -> Json:
    """Set rounds as a course's homework, and merge two of its students. Return what its staff then see."""
    roster = "Name,ID,Email\n" + "".join(f"student {each},ID-{each},{each}@example.edu\n" for each in "efg")
    course = recorder.post("instructor", "/api/courses", title="Rounds", owner="instructor", ends=FUTURE, roster=roster)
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
        "gradebook": final_gradebook(recorder, path),
        "rounds": recorder.get("instructor", f"{path}/understanding")["rounds"],
    }


def unlink_students(recorder: Recorder) -> str:
    """Give a lecture in which one listed student is removed, and another becomes a presenter. Return its path."""
    roster = "Name,ID\nstudent h,ID-h\nstudent i,ID-i\nstudent j,ID-j\n"
    opened = recorder.post("instructor", "/api/classes", title="Unlinked", name="instructor", students=roster)
    path = f"/api/classes/{opened['class']}"
    removed, promoted, _ = (
        recorder.post(name, "/api/classes/join", code=opened["code"], name=name)["member"]
        for name in ("student h", "student i", "student j")
    )
    recorder.post("instructor", f"{path}/members/{removed}/remove")
    recorder.post("instructor", f"{path}/members/{promoted}/role", role="presenter")
    return path


def export_work(recorder: Recorder, lesson: str, folder: Path) -> Json:
    """Save the archives of a lecture and of homework, and an autograder's assignment. Return the server's points."""
    folder.mkdir(parents=True)
    lecture = f"/api/classes/{recorder.teach_class(lesson, DETOURS[lesson])['id']}"
    homework = f"/api/homework/{recorder.set_homework(lesson, DETOURS[lesson])['id']}"
    scores = {}
    for name, path, archive in (("lecture", lecture, "traces?names=true"), ("homework", homework, "handed-in")):
        (folder / f"{name}.zip").write_bytes(recorder.request("instructor", "GET", f"{path}/{archive}").content)
        totals = recorder.post("instructor", f"{path}/grades", form="totals")["students"]
        scores[name] = {each["student"]: [each["score"], each["possible"]] for each in totals}
    with TemporaryDirectory() as temporary:
        out = f"{temporary}/autograder.zip"
        subprocess.run([sys.executable, "-c", GRADE, "grade-package", lesson, "--out", out], check=True)
        with ZipFile(out) as autograder:
            autograder.extract("assignment.json", folder)
    return scores


def grade(folder: Path) -> Json:
    """Return what `orbital-raft grade` gives for the traces: the score and the possible score of each lesson."""
    command = [sys.executable, "-c", GRADE, "grade", str(folder / "traces"), "--data-dir", str(folder / "data")]
    printed = subprocess.run([*command, "--format", "json", "--names"], check=True, capture_output=True).stdout
    sheets = json.loads(printed)["students"]
    return {f"{each['student']} {each['lesson']}": [each["score"], each["possible"]] for each in sheets}


def record(folder: Path) -> None:
    app = create_app(Settings(data_dir=folder / "data"))
    context = app.state.context
    with TestClient(app) as client:
        recorder = Recorder(client, context)
        key = context.classes.instructor.fresh
        recorder.post("instructor", "/api/instructor", key=key)
        taught = recorder.teach_class(LESSON, SCENARIOS)
        homework = recorder.set_homework(LESSON, SCENARIOS)
        rounds = {
            "class": recorder.teach_class(ROUNDS_LESSON, ROUNDS),
            "homework": recorder.set_homework(ROUNDS_LESSON, ROUNDS),
        }
        course = teach_course(recorder)
        merged, unlinked = teach_rounds(recorder), unlink_students(recorder)
        archives = {lesson: export_work(recorder, lesson, folder / "archives" / lesson) for lesson in DETOURS}
        seats = recorder.open_lessons()
        for name, seat in seats.items():
            path = folder / "traces" / ("halfway" if name.startswith("half-") else "finished") / f"{name}.trace.jsonl"
            path.parent.mkdir(parents=True, exist_ok=True)
            path.write_text(recorder.trace(seat), encoding="utf-8")
        expected = {
            "instructor_key": key,
            "rooms": {name: recorder.summary(seat) for name, seat in seats.items()},
            "class": taught,
            "homework": homework,
            "rounds": rounds,
            "course": course,
            "merged": merged,
            "unlinked": unlinked,
            "archives": archives,
        }
    (folder / "expected.json").write_text(json.dumps({**expected, "grades": grade(folder)}), encoding="utf-8")


def main(out: str) -> None:
    with TemporaryDirectory() as temporary, ZipFile(out, "w", ZIP_DEFLATED) as archive:
        folder = Path(temporary)
        record(folder)
        for path in sorted(folder.rglob("*")):
            if path.is_file() and path.suffix in (".sqlite", ".key", ".json", ".jsonl", ".zip"):
                archive.write(path, path.relative_to(folder))


if __name__ == "__main__":
    main(sys.argv[1])
