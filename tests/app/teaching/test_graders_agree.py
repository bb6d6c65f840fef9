"""The page, the command and the autograder give the same files the same points."""

import csv
import io
from dataclasses import asdict

import pytest

from app.cli import main
from tests.app import graded
from tests.app.autograding import autograde
from tests.app.classmates import instructor, person
from tests.app.homework import begin, enter, hand_in, scores, set_homework, work
from tests.grading.classes import ELECTION, attempt, saved_page
from tests.grading.sessions import FIRST, LESSON, changed, current_session, signed
from tests.grading.uploads import export, upload

pytestmark = [pytest.mark.slow, pytest.mark.one_server(reason="reads the server's data folder")]


def submissions(folder, pages):
    """Write each student's saved page into a folder of its own, and return the folders by student."""
    for name, page in pages.items():
        (folder / name).mkdir(parents=True)
        (folder / name / "work.html").write_bytes(page.encode())
    return {name: folder / name for name in pages}


def answer(who, *attempts):
    """Send the answers of some attempts as a browser does, and return the attempts that the server has signed."""
    found = []
    for each in attempts:
        body = {"level": each.key.level, "seed": each.key.seed, "answers": list(map(asdict, each.answers))}
        body |= {"scenario": ELECTION, "previous": found[-1]["signature"] if found else ""}
        found.append(who.ask("POST", f"/api/practice/{each.key.type}/answers", body)["attempt"])
    return found


def hand_ins(served):
    """Return each student's file."""
    who, key = person(served), served.context.signer.key

    def run(name):
        return changed(current_session(""), "header", room=name)

    def save(name, attempts, is_signed=True):
        body = {"traces": [signed(run(name), key).decode()], "name": name, "attempts": attempts}
        saved = who.ask("POST", "/api/saved-work", body)
        assert saved["scenarios"][0]["is_signed"] == is_signed
        return saved["page"]

    def wrong(seed):
        return attempt(seed, graded.wrong)

    return {
        "right": save("right", answer(who, attempt(1))),
        "one of two": save("one of two", answer(who, wrong(2), attempt(3))),
        "all wrong": save("all wrong", answer(who, wrong(4), wrong(5), wrong(6))),
        "mistake removed": save("mistake removed", answer(who, wrong(7), attempt(8))[1:], is_signed=False),
        "no answers": save("no answers", []),
        "static site": saved_page("static site", [run("static site")], "", [attempt(9)]),
    }


def totals(text):
    return {row["student"]: (float(row["points"]), float(row["possible"])) for row in csv.DictReader(io.StringIO(text))}


def test_the_page_the_command_and_the_autograder_give_the_same_points(serve, tmp_path, capsys, monkeypatch):
    served = serve()
    teacher, files, folder = instructor(served), hand_ins(served), tmp_path / "files"
    folder.mkdir()
    for name, content in files.items():
        (folder / f"{name}.html").write_text(content, encoding="utf-8")
    monkeypatch.setenv("ORBITAL_DATA_DIR", str(served.data_folder()))
    path = upload(teacher, {each.name: each.read_bytes() for each in folder.iterdir()})
    grade = ["grade", str(folder), "--names", "--format=totals-csv", "--workers=1"]
    package = ["grade-package", LESSON, "--data-dir", str(served.data_folder()), "--out", str(tmp_path / "a.zip")]

    assert teacher.refused("POST", f"{path}/export", {"form": "totals-csv"}) == (409, "choice_needed")
    for command in (grade, package):
        assert main(command) == 2
        out, err = capsys.readouterr()
        assert (out, "--unsigned PERCENT" in err) == ("", True)

    # By default, all nine scenarios count. Each has a problem, and those give four fifths of the 705 points.
    for options, query, problem, possible in (
        ([], "", 564 / 9, 705),
        ([f"--scenarios={FIRST}"], f"&scenario={FIRST}", 60, 75),
    ):
        points = [15 + problem, 15 + problem / 4, 15, 15 + problem / 2, 15, (15 + problem) / 2]
        expected = {name: (round(each, 2), possible) for name, each in zip(files, points, strict=True)}
        assert totals(export(teacher, path, f"unsigned=50{query}", "totals-csv").decode()) == expected
        assert main([*grade, "--unsigned=50", *options]) == 0
        assert totals(capsys.readouterr().out) == expected

        assert main([*package, "--unsigned=50", *options]) == 0
        results = autograde((tmp_path / "a.zip").read_bytes(), submissions(tmp_path / str(possible), files))
        maximums = {name: round(sum(test["max_score"] for test in each["tests"]), 2) for name, each in results.items()}
        assert {name: (each["score"], maximums[name]) for name, each in results.items()} == expected
        assert "The file has no answers to problems" in results["no answers"]["output"]
        assert "couldn't be verified" in results["mistake removed"]["output"]
        capsys.readouterr()


def test_a_file_from_homework_earns_the_points_that_the_homework_gives(serve, tmp_path, capsys, monkeypatch):
    served, keys = serve(), graded.spy_on_keys(monkeypatch)
    teacher, scenarios = instructor(served), [FIRST, "the-election-restriction"]
    homework = set_homework(teacher, scenarios=scenarios)
    path, folder = f"/api/homework/{homework['homework']}", tmp_path / "files"
    folder.mkdir()
    # The scenarios have unequal numbers of exercises, and one right answer doesn't complete any of them.
    for name, answers in {"Ada": [graded.right], "Ben": [graded.wrong, graded.right, graded.right], "Cy": []}.items():
        solver = graded.Solver(begin(served, homework, name), f"{path}/problems", keys)
        exercises = list(solver.progress())
        assert len(exercises) == 3
        for number, respond in enumerate(answers, 1):
            solver.solve(exercises[len(answers) - 1], number, respond)
        work(enter(solver.who, homework))
        hand_in(solver.who, homework)
        (folder / f"{name}.html").write_text(solver.who.ask("GET", f"{path}/saved-work")["page"], encoding="utf-8")
    expected = scores(teacher, homework)
    assert expected["Ben"] > expected["Ada"] > expected["Cy"]

    def points(text):
        return {name: each for name, (each, _) in totals(text).items()}

    files = {each.name: each.read_bytes() for each in folder.iterdir()}
    query = "&".join(f"scenario={each}" for each in scenarios)
    assert points(export(teacher, upload(teacher, files), query, "totals-csv").decode()) == expected
    options = ["--data-dir", str(served.data_folder()), "--scenarios", ",".join(scenarios)]
    assert main(["grade", str(folder), "--names", "--format=totals-csv", "--workers=1", *options]) == 0
    assert points(capsys.readouterr().out) == expected

    pages = {name: files[f"{name}.html"].decode() for name in expected}
    results = autograde(teacher.client.get(f"{path}/autograder").content, submissions(tmp_path, pages))
    assert {name: each["score"] for name, each in results.items()} == expected
