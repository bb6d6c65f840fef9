"""The page, the command and the autograder grade the files of a puzzle, and the first two take marks."""

import csv
import io
import json
import zipfile

import pytest

from app.cli import main
from raft_core.practice.puzzles.authored import read_puzzle
from tests.app.classmates import instructor, person
from tests.app.waiting import wait_until
from tests.grading.gradescope import METADATA, Autograder, run_together
from tests.grading.puzzle_runs import AUTHORS_NOTE, NOTE, PUZZLE, SOLUTION, mixed_class, run_of, work_of
from tests.grading.uploads import export, upload

ROSTER = "name,email\nAda Lovelace,ada@example.edu\nBarbara Liskov,barbara@example.edu\n"


def rows_of(text):
    text = text.decode() if isinstance(text, bytes) else text
    return {row["student"]: row for row in csv.DictReader(io.StringIO(text.removeprefix("\ufeff")))}


def moodle_files(students):
    return {
        f"{name}_{number}_assignsubmission_file/{at}.{'html' if text.startswith('<') else 'trace.jsonl'}": text
        for number, (name, texts) in enumerate(students.items(), 1)
        for at, text in enumerate(texts)
    }


def zipped(files):
    content = io.BytesIO()
    with zipfile.ZipFile(content, "w") as archive:
        for name, text in files.items():
            archive.writestr(name, text)
    return content.getvalue()


@pytest.fixture
def grade(tmp_path, capsys):
    """Return a function that runs the command on some files, and returns its exit code, output and warnings."""
    (tmp_path / "two.puzzle.raft").write_text(PUZZLE, encoding="utf-8")

    def run(files, *options, puzzle=("--puzzle", str(tmp_path / "two.puzzle.raft"))):
        (tmp_path / "class.zip").write_bytes(zipped(files))
        code = main(["grade", str(tmp_path / "class.zip"), *puzzle, "--names", "--workers=1", *map(str, options)])
        return code, *capsys.readouterr()

    return run


@pytest.mark.slow
def test_the_page_the_command_and_the_autograder_give_the_same_points(serve, grade, tmp_path):
    students = mixed_class()
    files = moodle_files({name: texts for name, (texts, _, _) in students.items()})
    teacher = instructor(serve())
    path = upload(teacher, {"class.zip": zipped(files), "two.puzzle.raft": PUZZLE.encode()})
    on_page = rows_of(export(teacher, path, "layout=moodle", "totals-csv"))
    code, out, _ = grade(files, "--from=moodle", "--format=totals-csv")
    assert (code, rows_of(out)) == (0, on_page)

    package, roster = tmp_path / "a.zip", tmp_path / "roster.csv"
    roster.write_text(ROSTER, encoding="utf-8")
    options = ["--puzzle", tmp_path / "two.puzzle.raft", "--roster", roster, "--out", package]
    assert main(["grade-package", *map(str, options)]) == 0
    with zipfile.ZipFile(package) as archive:
        assert not any(AUTHORS_NOTE.encode() in archive.read(name) for name in archive.namelist())
        scripts = [archive.read(name).decode() for name in archive.namelist() if name.endswith(".raft")]
        assert [each.splitlines()[-1].split()[0] for each in scripts] == ["puzzle"]
    autograders = {}
    for name, (texts, _, _) in students.items():
        (tmp_path / name).mkdir()
        autograders[name] = Autograder(tmp_path / name, package.read_bytes())
        (autograders[name].submission / "work.zip").write_bytes(zipped(moodle_files({"own": texts})))
        metadata = {**METADATA, "users": [{"name": name}]}
        (tmp_path / name / "submission_metadata.json").write_text(json.dumps(metadata), encoding="utf-8")
    results = run_together(autograders)

    for name, (_, points, reason) in students.items():
        assert (float(on_page[name]["goal"]), results[name]["score"]) == (points, points), name
        assert reason in on_page[name]["verdict"]
        assert reason in results[name]["output"]
    # Only honest runs with notes wait for a mark.
    unmarked = [name for name, row in on_page.items() if row["points"] == ""]
    assert unmarked == ["Ada Lovelace", "Barbara Liskov", "Donald Knuth"]
    assert on_page["Claude Shannon"]["points"] == "5"
    assert [test["max_score"] for test in results["Ada Lovelace"]["tests"]] == [5]
    assert "have <b>different</b> terms" in results["Ada Lovelace"]["output"]


@pytest.mark.slow
def test_marks_go_into_every_export_and_a_missing_one_is_never_zero(serve):
    served = serve()
    teacher = instructor(served)
    seat = teacher.ask("POST", "/api/rooms", {"trace": run_of("Ada Lovelace")}, 201)
    saved_in_lab = teacher.client.get(f"/api/rooms/{seat['room']}/puzzle-work?key={seat['control']}").content
    files = {"a.html": saved_in_lab, "b.html": work_of("Barbara Liskov").encode()}
    path = upload(teacher, files)
    assert teacher.ask("GET", f"{path}/grades")["needs_puzzle"]
    assert teacher.refused("PATCH", f"{path}/marks", {"marks": {}}) == (409, "no_puzzle")
    assert teacher.refused("PUT", f"{path}/puzzle", {"name": "a.raft", "text": "cluster S1"}) == (422, "bad_puzzle")
    teacher.ask("PUT", f"{path}/puzzle", {"name": "a.raft", "text": read_puzzle(PUZZLE).handout}, 202)
    wait_until(lambda: teacher.ask("GET", path)["state"] == "graded")
    grades = teacher.ask("GET", f"{path}/grades")
    assert (grades["needs_puzzle"], grades["open_choices"], grades["has_unsigned"]) == (False, [], False)
    for_platform = {"roster": ROSTER, "keep_higher": False}
    assert "Mark the" in teacher.ask("POST", f"{path}/export", {"form": "canvas-csv", **for_platform}, 422)["says"]

    run, mark = grades["puzzle"]["rows"][0]["run"], {"points": 2.5, "comment": "Name the <i>rule</i>."}
    assert teacher.refused("PATCH", f"{path}/marks", {"marks": {run: {**mark, "points": 4}}}) == (422, "bad_mark")
    assert person(served).refused("PATCH", f"{path}/marks", {"marks": {run: mark}}) == (403, "instructor_only")
    assert person(served).refused("GET", f"{path}/marking/{run}") == (403, "instructor_only")
    teacher.ask("PATCH", f"{path}/marks", {"marks": {run: mark}})
    sheet = teacher.ask("GET", f"{path}/marking/{run}")
    assert (sheet["mark"], sheet["maximum"], sheet["is_solved"], len(sheet["notes"])) == (mark, 3, True, 1)
    assert '"type":"welcome"' in sheet["recording"]

    def text(form):
        return export(teacher, path, "", form, **for_platform).decode("utf-8-sig")

    assert [row["points"] for row in rows_of(text("totals-csv")).values()] == ["7.5", ""]
    for form in ("totals-csv", "csv"):
        assert {row["lesson"] for row in csv.DictReader(io.StringIO(text(form)))} == {read_puzzle(PUZZLE).title}
    assert teacher.ask("POST", f"{path}/export", {"form": "totals-csv"})["name"] == "two-leaders-grades.csv"
    assert [row["points"] for row in csv.DictReader(io.StringIO(text("csv")))] == ["5", "2.5", "5", ""]
    assert [each["score"] for each in json.loads(text("json"))["students"]] == [7.5, None]
    assert text("xapi").count('/verbs/scored"') == 1
    assert "5+?" in text("table")
    for form in ("canvas-csv", "moodle-csv"):
        assert ("7.5" in text(form), "Liskov" in text(form)) == (True, False)
    assert mark["comment"] in text("moodle-csv")
    for form in ("totals-csv", "canvas-csv", "html", "gradescope"):
        assert "Barbara Liskov" in teacher.ask("POST", f"{path}/export", {"form": form, **for_platform})["notes"][0]
    with zipfile.ZipFile(io.BytesIO(export(teacher, path, "", "html"))) as reports:
        ada, barbara = (reports.read(name).decode() for name in reports.namelist())
    for part in ("Name the &lt;i&gt;rule", "have &lt;b&gt;different", "<code>timeout S", "Score 7.5 of 8"):
        assert part in ada
    assert "been marked yet" in barbara


@pytest.mark.slow
def test_the_page_asks_about_a_name_that_a_roster_puts_in_doubt(serve):
    teacher = instructor(serve())
    files = {"s1/a.html": work_of("Bob", SOLUTION), "s2/a.html": work_of("Ada", SOLUTION), "a.puzzle.raft": PUZZLE}
    path = upload(teacher, {"all.zip": zipped(files)})
    assert teacher.ask("GET", f"{path}/grades")["puzzle"]["typed_names"] == []
    wanted = {"form": "totals-csv", "roster": "name,id\nRobert Tarjan,s1\nAda Lovelace,s2\n"}
    assert teacher.ask("POST", f"{path}/export", wanted, 409)["where"] == "names"
    [doubt] = teacher.ask("GET", f"{path}/grades")["puzzle"]["typed_names"]
    assert (doubt["counts"], "Robert Tarjan" in doubt["says"], "“Bob”" in doubt["says"]) == (None, True, True)
    for decision, points in (("accept", "5"), ("refuse", "0")):
        rows = rows_of(export(teacher, path, f"{decision}={doubt['id']}", **wanted))
        assert (rows["Robert Tarjan"]["points"], rows["Ada Lovelace"]["points"]) == (points, "5")


@pytest.mark.slow
def test_a_puzzle_in_a_submission_is_not_used_and_two_puzzles_are_refused(serve):
    teacher, other = instructor(serve()), PUZZLE.replace("points=5", "points=9")
    for files in (
        {"ada_1_10_a.html": work_of("Ada"), "ada_1_11_easy.puzzle.raft": other},
        {"Ada/a.html": work_of("Ada"), "Ada/easy.puzzle.raft": other, "Ben/a.html": work_of("Ben")},
    ):
        assert teacher.ask("GET", f"{upload(teacher, {'class.zip': zipped(files)})}/grades")["needs_puzzle"]
    path = upload(teacher, {"a.html": work_of("Ada").encode(), "a.raft": PUZZLE.encode(), "b.raft": other.encode()})
    grades = teacher.ask("GET", f"{path}/grades")
    assert (grades["needs_puzzle"], "different puzzles" in grades["notes"][-1]) == (True, True)


def test_the_command_shows_explanations_and_takes_marks(grade, tmp_path):
    files = {"a.html": work_of("Ada"), "b.trace.jsonl": run_of("Ben")}
    code, out, err = grade(files, puzzle=())
    assert (code, out, "add --puzzle FILE" in err) == (2, "", True)
    code, out, err = grade(files)
    assert (code, out.count("have <b>different</b> terms"), "--marks FILE" in err) == (0, 2, True)

    rows, marks = rows_of(grade(files, "--format=totals-csv")[1]), tmp_path / "marks.csv"
    marks.write_text(f"run;mark;comment\n{rows['Ada']['run']};1,5;'=good\nrun-0;1;\n", encoding="utf-8")
    code, out, err = grade(files, "--format=totals-csv", "--marks", marks)
    assert [(row["points"], row["comment"]) for row in rows_of(out).values()] == [("6.5", "'=good"), ("", "")]
    assert "ignored, because their runs aren't among those that count: run-0" in err
    marks.write_text(out, encoding="utf-8")
    assert grade(files, "--format=totals-csv", "--marks", marks)[1] == out

    for table, says in (
        ("run,mark,comment\nrun-1,4,\n", "row 2: the mark '4' isn't a number from 0 to 3"),
        ("run,mark,comment\nrun-1,nan,\n", "isn't a number"),
        ("run,mark,comment\nrun-1,1,\nrun-1,2,\n", "a different mark"),
        ("student,points\nAda,1\n", "it needs the columns"),
    ):
        marks.write_text(table, encoding="utf-8")
        code, out, err = grade(files, "--marks", marks)
        assert (code, out, says in err) == (2, "", True)
    assert "can't be combined with --unsigned" in grade(files, "--unsigned=0")[2]


def test_the_command_asks_about_an_unclear_name(grade):
    files = moodle_files({"Robert Tarjan": [work_of("Bob", SOLUTION)], "Ada Lovelace": [work_of("Ada", SOLUTION)]})
    code, out, err = grade(files)
    assert (code, out, "--accept IDS" in err) == (2, "", True)
    [identity] = [line.split()[0] for line in err.splitlines() if "“Bob”" in line]
    for option, points in ((f"--accept={identity}", "5"), ("--accept=all", "5"), (f"--refuse={identity}", "0")):
        assert rows_of(grade(files, option, "--format=totals-csv")[1])["Robert Tarjan"]["points"] == points


def test_runs_that_are_the_same_apart_from_names_are_listed(grade):
    long = f"cut S2-S4; heal S2-S4; cut S2-S5; heal S2-S5; {SOLUTION}\n{NOTE}"
    files = {"a.html": work_of("Ada", long), "b.html": work_of("Ben", long)}
    files |= {"c.html": work_of("Cy"), "d.html": work_of("Dee")}
    assert json.loads(grade(files, "--format=json")[1])["same_runs"] == [["Ada", "Ben"]]
    assert "Ada, Ben: the same run, apart from" in grade(files)[1]
