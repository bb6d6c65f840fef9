"""The file that a student saves after working alone has all their points, for every grader."""

import json
from dataclasses import asdict
from itertools import count
from zipfile import ZipFile

import pytest

from app.cli import main
from tests.app.classmates import LESSON, SCENARIO, instructor, person
from tests.app.curious import wrong_choice
from tests.app.homework import begin, enter, scores, set_homework, work
from tests.app.replay_cache import replay_cache  # noqa: F401 - a fixture
from tests.app.students import Wanderer
from tests.app.watching import ask
from tests.grading.archives import grade
from tests.grading.classes import attempt
from tests.grading.gradescope import Autograder, run_together
from tests.grading.sessions import changed, record_solution
from tests.grading.uploads import upload

pytestmark = [pytest.mark.slow, pytest.mark.one_server(reason="plays in the server's rooms")]

SCENARIOS = (SCENARIO, "the-path-of-one-write", "only-your-own-term")
"""The last two have steps that are undone afterwards."""


class LoneStudent(Wanderer):
    """A student without homework, whose browser keeps their runs as static/js/room/saved_work.js does."""

    def __init__(self, served, scenario=SCENARIO, seed=0):
        self.keys, self.runs, self.saved_points = {}, {}, []
        self.from_files, self.is_finished = [], False
        super().__init__(person(served), scenario, seed)

    def take_seat(self, anew=False):
        if anew or not self.keys:
            opened = self.person.ask("POST", "/api/rooms", {"lesson": LESSON, "scenario": self.scenario.id}, 201)
            self.keys[opened["room"]] = opened["control"]
        room = next(reversed(self.keys))
        return {"room": room, "key": self.keys[room]}

    def see(self, room, frame):
        super().see(room, frame)
        shown, locked = self.runs.setdefault(room, (set(), {}))
        if frame["type"] == "goals":
            shown.update(frame["shown_outcomes"])
            self.is_finished |= frame["step"] == len(self.scenario.steps)
        if frame["type"] == "question" and frame["chosen"] is not None and not frame["is_skipped"]:
            locked.setdefault(frame["id"], frame["chosen"])

    def do(self, action, *arguments, tab=-1):
        super().do(self.tell_earlier_answers, tab=tab)
        super().do(action, *arguments, tab=tab)

    async def tell_earlier_answers(self, tab):
        others = [run for room, run in self.runs.items() if room != tab.room.id]
        shown = sorted({question for run, _ in others for question in run})
        locked = {question: choice for _, run in reversed(others) for question, choice in run.items()}
        await ask(tab.room, tab.viewer, type="earlier_answers", shown_outcomes=shown, locked_answers=locked)

    @property
    def traces(self):
        rooms = (self.person.ask("GET", f"/api/rooms/{room}/work?key={key}") for room, key in self.keys.items())
        return [*self.from_files, *(trace for each in rooms for trace in each["traces"])]

    def do_and_check(self, action, *arguments, tab=-1):
        """Make a move, and compare the results that the pages show with what the lab has said."""
        self.__class__.do(self, action, *arguments, tab=tab)
        self.hand_in()

    def move_to_another_browser(self):
        """Keep only the saved file, and continue with its last trace."""
        if traces := self.traces:
            before = self.tabs[-1]
            own = self.person.ask("GET", f"/api/rooms/{before.room.id}/work?key={self.keys[before.room.id]}")["traces"]
            self.from_files, self.keys, self.tabs, self.person = traces, {}, [], person(self.served)
            if own:
                opened = self.person.ask("POST", "/api/rooms", {"trace": own[-1], "resume": True}, 201)
                self.keys[opened["room"]] = opened["control"]
                # The answers of other branches stay in the file, so the new room treats them like an earlier run's.
                kept = {line["question"] for line in map(json.loads, own[-1].splitlines()) if line["type"] == "answer"}
                in_time = {each for room, each in self.in_time if room == before.room.id}
                self.in_time += [(opened["room"], each) for each in kept & in_time]
            self.open_tab()
            latest = before.guide.progress(before.room.session.timeline.branches[before.guide.visited.latest])
            assert not own or self.tabs[-1].progress.step == latest.step

    def hand_in(self):
        if traces := self.traces:
            [saved] = save(self.person, traces)["scenarios"]
            assert (saved["points"], saved["is_signed"]) == (self.points, True)
            assert (set(saved["met"]), saved["is_finished"]) == (self.goals, self.is_finished)
            results = {question: each["result"] for question, each in saved["questions"].items()}
            assert {question: each == "right" for question, each in results.items() if each in ("right", "wrong")} == (
                self.verdicts
            )
            lost = sum(each["lost"] for each in [*saved["questions"].values(), *saved["missed_goals"]])
            assert saved["points"] + lost == saved["possible"], "each missing point has a reason"
            self.saved_points.append(saved["points"])


def save(who, traces, name="", **more):
    return who.ask("POST", "/api/saved-work", {"traces": traces, "name": name, **more})


@pytest.fixture
def served(serve, monkeypatch):
    # Graders order answers by their seconds, and a person needs more than one to start over.
    monkeypatch.setattr("app.lab.live.questions.time", count(1_700_000_000).__next__)
    return serve(max_rate=10_000)


@pytest.mark.usefixtures("replay_cache")
@pytest.mark.ci_sample("0")
@pytest.mark.parametrize("seed", range(12))
def test_the_points_of_the_file_never_fall_and_all_graders_agree(served, seed, tmp_path, capsys):
    expected, folder = {}, tmp_path / "handed-in"
    folder.mkdir()
    for number, name in enumerate(("Ada Lovelace", "王伟")):
        runs = [LoneStudent(served, scenario, 2 * seed + number) for scenario in SCENARIOS]
        for run in runs:
            for _ in range(4):
                run.wander(run.dice.randrange(2, 9))
                run.dice.choice([run.start_over, run.reload, run.use_old_tab])()
                run.hand_in()
            assert run.saved_points == sorted(run.saved_points)
        expected[name] = {run.scenario.id: run.points for run in runs}
        more = {"browser": f"b{number}", "attempts": [asdict(attempt(number))]}
        saved = save(runs[0].person, [trace for run in runs for trace in run.traces], name, **more)
        assert {each["id"]: each["points"] for each in saved["scenarios"]} == expected[name]
        (folder / f"{name} - {saved['title']}.html").write_text(saved["page"], encoding="utf-8")

    by_command = grade(folder, capsys, tmp_path / "data", "--problems=0")
    assert {name: {each: points[each] for each in SCENARIOS} for name, points in by_command.items()} == expected
    totals, teacher = {name: sum(points.values()) for name, points in expected.items()}, instructor(served)
    files = {each.name: each.read_bytes() for each in sorted(folder.iterdir())}
    on_page = teacher.ask(
        "GET", f"{upload(teacher, files)}/grades?problems=0&{'&'.join(f'scenario={each}' for each in SCENARIOS)}"
    )
    assert ({each["name"]: each["points"] for each in on_page["students"]}, on_page["unused"]) == (totals, [])
    package, key = tmp_path / "autograder.zip", tmp_path / "data" / "signing.key"
    assert main(["grade-package", LESSON, f"--key={key}", "--problems=0", "--unsigned=0", f"--out={package}"]) == 0
    autograders = {}
    for (file, content), name in zip(files.items(), totals, strict=True):
        (tmp_path / name).mkdir()
        autograders[name] = Autograder(tmp_path / name, package.read_bytes())
        (autograders[name].submission / file).write_bytes(content)
    assert {name: result["score"] for name, result in run_together(autograders).items()} == totals


@pytest.mark.usefixtures("replay_cache")
@pytest.mark.ci_sample("0", "1")
@pytest.mark.parametrize("seed", range(30))
def test_after_each_move_the_results_are_what_the_lab_has_said(served, seed):
    student = LoneStudent(served, SCENARIOS[seed % len(SCENARIOS)], seed)
    student.do = student.do_and_check
    for _ in range(4):
        student.wander(student.dice.randrange(2, 7))
        student.dice.choice([student.start_over, student.move_to_another_browser, student.move_to_another_browser])()
        student.hand_in()


@pytest.mark.parametrize("results", [(1,), (0, 1), (0, 1, 1), (0, 0, 1, 1), (1, 0, 0)], ids=str)
def test_the_credit_for_a_problem_is_the_graders(served, results, tmp_path, capsys):
    student = LoneStudent(served)
    student.do(student.play)
    made = [attempt(seed) if is_right else attempt(seed, lambda *_: {}) for seed, is_right in enumerate(results)]
    attempts = [asdict(each) | {"correct": bool(is_right)} for each, is_right in zip(made, results, strict=True)]
    saved = save(student.person, student.traces, "Ada", attempts=attempts)
    (tmp_path / "Ada.html").write_text(saved["page"], encoding="utf-8")
    options = f"--scenarios={SCENARIO}", "--problems=100", "--unsigned=100", "--format=totals-csv"
    assert main(["grade", str(tmp_path / "Ada.html"), *options]) == 0
    [own], [without_runs] = saved["scenarios"], save(student.person, [], attempts=attempts)["scenarios"]
    assert own["problem"] == without_runs["problem"]
    *_, points, possible = capsys.readouterr().out.split(",")
    assert own["problem"]["percent"] == 100 * float(points) / float(possible)


def test_the_results_of_work_on_an_earlier_revision_are_in_the_students_language(served):
    earlier = served.context.library.history.find(LESSON, "0ecc6e63bd22")
    trace = record_solution(LESSON, earlier.scenario(SCENARIO), choose=wrong_choice)
    ada = person(served)
    ada.client.headers["Accept-Language"] = "zh-CN"
    [saved] = save(ada, [changed(trace, "header", revision=earlier.revision.id)])["scenarios"]
    prompts = [each["prompt"] for each in saved["questions"].values()]
    assert prompts
    assert not any(prompt.isascii() for prompt in prompts)


def test_the_file_says_what_it_contains_and_never_signs_a_name_or_an_edit(served):
    student = LoneStudent(served)
    assert student.traces == [], "a room without work has nothing to hand in"
    student.mistakes = 1
    student.do(student.play)
    [trace] = student.traces
    saved = save(student.person, [trace], ' <b>Ada</b>  "L" ')
    assert "<h1>&lt;b&gt;Ada&lt;/b&gt; &#34;L&#34;</h1>" in saved["page"]
    assert "<span>Leader election</span>" in saved["page"]
    assert "1 of 15 points" in saved["page"]

    choice = student.first_choices["what-a-timeout-does"]
    [edited] = save(student.person, [trace.replace(f'"choice":"{choice}"', '"choice":"stands"')])["scenarios"]
    assert not edited["is_signed"]
    for traces, code in (([], "no_work"), (["{}"], "no_work"), ([trace[:-150]], "bad_trace")):
        assert student.person.refused("POST", "/api/saved-work", {"traces": traces}) == (422, code)


def test_a_file_counts_for_its_name_unless_it_is_in_a_students_own_folder(served, tmp_path, capsys):
    student = LoneStudent(served)
    student.do(student.play)
    pages = {name: save(student.person, student.traces, name)["page"] for name in ("Ada O'Neil", "Ben", "")}
    layouts = [
        ({"week 3/a.html": "Ada O'Neil"}, [], ["Ada O'Neil"]),
        ({"S1/a.html": "Ben", "S2/a.html": "Ada O'Neil"}, [], ["S1", "S2"]),
        (
            {"one/a.html": "Ada O'Neil", "one/b.html": "Ben", "two/c.html": "Ben"},
            ["--from=files"],
            ["Ada O'Neil", "Ben"],
        ),
        ({"S1/a.html": "Ben", "S1/b.html": "", "S2/a.html": "Ben"}, ["--from=folders"], ["S1", "S2"]),
        ({"Cleo.html": "", "b.html": "Ben"}, ["--from=files"], ["Ben", "Cleo"]),
    ]
    for files, options, students in layouts:
        with ZipFile(tmp_path / "class.zip", "w") as archive:
            for path, name in files.items():
                archive.writestr(path, pages[name])
        assert list(grade(tmp_path / "class.zip", capsys, tmp_path / "data", *options)) == students


def test_homework_takes_the_assigned_scenarios_of_a_file_and_offers_its_own(served):
    runs = [LoneStudent(served, scenario) for scenario in SCENARIOS[:2]]
    for run in runs:
        run.mistakes = 0
        run.do(run.play)
    page = save(runs[0].person, [trace for run in runs for trace in run.traces], "Ada")["page"]
    teacher = instructor(served)
    homework = set_homework(teacher, weights={"problems": 0}, unsigned=50)
    ada, path = begin(served, homework, "Ada"), f"/api/homework/{homework['homework']}"
    ada.ask("POST", f"{path}/files", {"text": page})
    assert scores(teacher, homework) == {"Ada": 1}, "a typed name does not make it her signed homework"

    assert ada.refused("GET", f"{path}/saved-work") == (409, "no_work")
    work(enter(ada, homework))
    saved = ada.ask("GET", f"{path}/saved-work")
    assert [(each["title"], each["points"], each["possible"]) for each in saved["scenarios"]] == [
        ("Leader election", 2, 15)
    ]
