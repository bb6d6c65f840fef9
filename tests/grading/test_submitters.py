"""Every file counts for the student who handed it in, or nothing is written until the instructor has chosen."""

from dataclasses import replace

import pytest

from app.cli import main
from app.teaching.grading.choices import Choices
from app.teaching.grading.formats.exports import Destination, export, people_in
from app.teaching.grading.naming import Person, read_roster
from tests.grading.classes import ARRANGEMENTS, RandomClass, saved_page, submissions_in, trace, zipped
from tests.grading.sessions import FIRST, wrong

CHOICES = Choices(problems=0, unsigned=100)
SECOND = "split-votes"


def grades_of(tmp_path, files, roster=None, gradebook=(), **choices):
    (tmp_path / "class.zip").write_bytes(zipped(files, is_from_mac=True))
    submissions = submissions_in(tmp_path / "class.zip")
    return submissions.grades(replace(CHOICES, **choices), None, roster or {}, gradebook, with_names=True)


def points(grades):
    return {grades.naming.shown(sheet.student): sheet.score for sheet in grades.book.sheets}


def doubts(grades):
    return [each.says for each in grades.open_choices if each.prevents("totals-csv")]


def answer_as_instructor(made, sorting):
    """Return the choices of somebody who knows the class, and uses only the menus that the page offers."""

    def student_of(bundle):
        rooms = {result.room for file in bundle.files for result in file.results}
        return next((each for each in made.students if each.rooms & rooms), None)

    joins = {}
    for ambiguity in sorting.ambiguities if made.layout == "files" else ():
        for at, bundle in enumerate(ambiguity.bundles):
            for earlier in (each for each in ambiguity.bundles[:at] if student_of(each) is student_of(bundle)):
                joins[bundle.number] = min(earlier.number, joins.get(bundle.number, earlier.number))
    return replace(CHOICES, layout=made.layout, joins=joins)


@pytest.mark.slow
@pytest.mark.ci_sample("0")
@pytest.mark.parametrize("first", range(0, 2_750, 110))
def test_each_student_gets_exactly_their_own_points_or_the_instructor_is_asked(tmp_path, first):
    asked = 0
    for seed in range(first, first + 10 * len(ARRANGEMENTS)):
        (folder := tmp_path / str(seed)).mkdir()
        made = RandomClass(seed)
        submissions, about = submissions_in(made.write(folder)), (seed, made.arrangement, list(made.files))
        gradebook = [each.listed for each in made.students]
        grades = submissions.grades(CHOICES, None, {}, gradebook, with_names=True)
        if doubts(grades):
            asked += 1
            sorting = submissions.grades(replace(CHOICES, layout=made.layout), None, {}, with_names=True).owned.sorting
            grades = submissions.grades(answer_as_instructor(made, sorting), None, {}, gradebook, with_names=True)
        assert (doubts(grades), submissions.inventory.passed_over) == ([], []), about
        assert len(points(grades)) == len(grades.book.sheets), about
        assert not any(set(name) & set("├╠�") for name in points(grades)), about
        for student in (each for each in made.students if not each.is_damaged):
            sheets = [each for each in grades.book.sheets if student.rooms & {one.room for one in each.results}]
            expected = [(student.points, student.is_late)] * student.members
            assert [(each.score, each.is_marked_late) for each in sheets] == expected, about
            for sheet in sheets:
                assert {one.room for one in sheet.results} - {""} == student.rooms, about
                assert grades.naming.person(sheet.student).canvas_id in ("", student.listed.canvas_id), about
    assert 0 < asked < 7 * len(ARRANGEMENTS), "the question is for the unclear classes"


def page(name, room, *run, browser=""):
    return saved_page(name, [trace(room, *run)], browser)


@pytest.mark.parametrize(
    ("paths", "layout", "students"),
    [
        (["week 3/ada.jsonl", "week 3/ben.jsonl"], "files", ["ada", "ben"]),
        (["team1.trace.jsonl", "team2.trace (2).jsonl"], "files", ["team1", "team2"]),
        ([f"{FIRST}_100234.jsonl", f"{FIRST}_100567.jsonl"], "files", [f"{FIRST}_100234", f"{FIRST}_100567"]),
        (["a/lab_1_10_x.jsonl", "b/lab_1_11_x.jsonl"], "folders", ["a", "b"]),
        (["ada/x.jsonl", "bob/Ada Lovelace_7_assignsubmission_file_x.jsonl"], "folders", ["ada", "bob"]),
        (["ada_1_10_x.jsonl", "ben_2_11_Cy_7_assignsubmission_file_x.jsonl"], "canvas", ["ada", "ben"]),
        (["Ada Lovelace_7_assignsubmission_file/x.jsonl"], "moodle", ["Ada Lovelace"]),
        (
            ["Default group_assignsubmission_file/x.jsonl", "José García_1_assignsubmission_file/x.jsonl"],
            "moodle",
            ["Default group", "José García"],
        ),
    ],
)
def test_a_layout_that_every_entry_fits_is_taken(tmp_path, paths, layout, students):
    grades = grades_of(tmp_path, {path: trace(path) for path in paths})
    assert (doubts(grades), grades.owned.sorting.layout, sorted(points(grades))) == ([], layout, students)


@pytest.mark.parametrize(
    ("paths", "layout", "expected"),
    [
        ([f"cs_452_1_{FIRST}.jsonl", f"cs_452_2_{SECOND}.jsonl"], "canvas", {"cs": 34}),
        (
            ["ada/orbital-raft-a1-main.jsonl", "ada/orbital-raft-a2-main.jsonl", "ben/x.jsonl"],
            "folders",
            {"ada": 34, "ben": 15},
        ),
    ],
)
def test_a_layout_joins_unlinked_traces_only_once_it_is_chosen(tmp_path, paths, layout, expected):
    files = {path: trace(path, scenario) for path, scenario in zip(paths, (FIRST, SECOND, FIRST), strict=False)}
    assert len(doubts(grades_of(tmp_path, files))) == 1
    assert points(grades_of(tmp_path, files, layout=layout)) == expected


def test_folders_with_the_same_name_in_their_files_may_be_weeks(tmp_path):
    files = {"week1/a.html": page("Ada", "1", browser="x"), "week2/a.html": page("Ada", "2", SECOND, browser="x")}
    assert len(doubts(grades_of(tmp_path, files))) == 1
    assert points(grades_of(tmp_path, files, layout="files")) == {"Ada": 34}


@pytest.mark.parametrize(
    ("paths", "says", "layout", "students"),
    [
        (["cs_452_1_ada.jsonl", "cs_452_2_ben.jsonl"], "different names", "files", ["cs_452_1_ada", "cs_452_2_ben"]),
        (["cs_452_1_x.jsonl", "cs_452_2_x.jsonl"], "share no run", "files", ["cs_452_1_x", "cs_452_2_x"]),
        (["cs_1_1_x.jsonl", "cs_2_2_x.jsonl"], "the same student's name", "canvas", ["cs (1)", "cs (2)"]),
        (["s1/ada.jsonl", "s1/ben.jsonl", "s2/cy.jsonl"], "different names", "files", ["ada", "ben", "cy"]),
        (["ada/x.jsonl", "ben.jsonl"], "others: ben.jsonl", "folders", ["ada", "ben"]),
        (["ada/x.jsonl", "ada/y.jsonl", "ada/z.jsonl"], "", "folders", ["ada"]),
        (["ada_1_10_x.jsonl", "by mail.jsonl"], "others: by mail.jsonl", "canvas", ["ada", "by mail"]),
        (
            ["a/ada_1_10_x.jsonl", "a/ben_2_11_x.jsonl", "b/cy_3_12_x.jsonl"],
            "different names",
            "canvas",
            ["ada", "ben", "cy"],
        ),
        (
            ["ada.jsonl", "ada (2).jsonl"],
            "the same student's name",
            "files",
            ["ada (ada (2).jsonl)", "ada (ada.jsonl)"],
        ),
    ],
)
def test_an_unclear_layout_has_to_be_chosen(tmp_path, paths, says, layout, students):
    files = {path: trace(path) for path in paths}
    assert [says in each for each in doubts(grades_of(tmp_path, files))] == [True] * bool(says)
    grades = grades_of(tmp_path, files, layout=layout)
    assert (doubts(grades), sorted(points(grades))) == ([], students)


def test_traces_of_several_scenarios_are_not_joined_by_their_file_names(tmp_path):
    runs = {f"{FIRST}-team1": (FIRST, wrong), f"{FIRST}-team2": (), f"{SECOND}-team2": (SECOND,)}
    files = {f"{name}.trace.jsonl": trace(name, *run) for name, run in runs.items()}
    assert "no student's name" in doubts(grades_of(tmp_path, files))[0]
    joined = grades_of(tmp_path, files, layout="files", joins={2: 1})
    assert points(joined) == {f"{FIRST}-team1": 11, f"{FIRST}-team2": 34}


def test_namesakes_are_separate_until_the_instructor_joins_them(tmp_path):
    files = {"a.html": page("Wei Wang", "1"), "b.html": page("wang,  wei", "2", SECOND)}
    assert len(doubts(grades_of(tmp_path, files))) == 1
    grades = grades_of(tmp_path, files, read_roster("name,id\nWei Wang,S1\n"), layout="files")
    assert points(grades) == {"Wei Wang (a.html)": 15, "wang,  wei (b.html)": 19}
    [note] = grades.ambiguity_notes
    assert note.endswith("from one student. Counted for: Wei Wang (a.html); wang,  wei (b.html)")
    assert points(grades_of(tmp_path, files, layout="files", joins={1: 0})) == {"Wei Wang": 34}
    [anonymous] = submissions_in(tmp_path / "class.zip").grades(CHOICES, None, {}, with_names=False).ambiguity_notes
    assert "Wei" not in anonymous
    assert ".html" not in anonymous


@pytest.mark.parametrize(
    ("other", "expected"), [("Wei Wang", {"Wei Wang": 34}), ("Ann Lee", {"Wei Wang": 15, "Ann Lee": 19})]
)
def test_a_browser_joins_files_only_if_they_have_the_same_name(tmp_path, other, expected):
    files = {"a.html": page("Wei Wang", "1", browser="x"), "b.html": page(other, "2", SECOND, browser="x")}
    grades = grades_of(tmp_path, files)
    assert (points(grades), len(doubts(grades))) == (expected, len(expected) - 1)


def test_one_submission_that_may_be_two_students_can_be_separated(tmp_path):
    files = {f"Team_7_assignsubmission_file/{name}.html": page(name, name) for name in ("Ada", "Ben")}
    assert len(doubts(grades_of(tmp_path, files))) == 1
    assert list(points(grades_of(tmp_path, files, layout="moodle"))) == ["Team"]
    assert sorted(points(grades_of(tmp_path, files, layout="moodle", joins={1: 1}))) == ["Ben", "Team"]


def test_files_that_only_look_like_canvas_are_not_listed_under_a_prefix(tmp_path):
    files = {"lab_3_12_work.html": page("Ann Lee", "1"), "hw_1_2_x.html": page("王伟", "2")}
    assert "don't match the names typed" in doubts(grades_of(tmp_path, files))[0]


def test_an_id_counts_only_if_the_name_beside_it_agrees(tmp_path):
    gradebook = [
        Person("Hopper, Grace", "S0", canvas_id="1"),
        Person("de Lovelace, Adá", "S1", canvas_id="4711"),
        Person("Wang, Wei", "S2", canvas_id="5"),
    ]

    def ids(files, **choices):
        grades = grades_of(tmp_path, files, None, gradebook, **choices)
        people = [grades.naming.person(sheet.student) for sheet in grades.book.sheets]
        return {each.name: each.canvas_id for each in people}

    paths = "team_1_4712_901_x.jsonl", "delovelaceada_4711_902_x.jsonl", "wangwei_6_903_x.jsonl"
    assert ids({path: trace(path) for path in paths}) == {"team (1)": "", "de Lovelace, Adá": "4711", "wangwei (6)": ""}
    folders = {"S0/a.html": page("Grace", "1"), "S1/a.html": page("Ben Stone", "2"), "S2/a.jsonl": trace("3")}
    assert ids(folders) == {"Hopper, Grace": "1", "S1": "", "Wang, Wei": "5"}
    folders = {"S0/a.html": page("Wei Hopper", "1"), "S2/Grace Hopper.jsonl": trace("2")}
    assert ids(folders) == {"S0": "", "S2": ""}
    assert ids({"wang_5_1_x.jsonl": trace("1")}) == {"wang (5)": ""}
    gradebook = [Person("Tan, Ana", canvas_id="11"), Person("Li, Li", canvas_id="12")]
    assert ids({path: trace(path) for path in ("tanana_11_1_x.jsonl", "lili_12_2_x.jsonl")}) == {
        "Tan, Ana": "11",
        "Li, Li": "12",
    }
    gradebook = []
    assert ids({"ada_4711_902_x.jsonl": trace("1")}) == {"ada": ""}


@pytest.mark.parametrize("roster", ["", "name,id\nAda Lovelace,S1\nWei Wang,S2\n"])
def test_an_id_that_does_not_count_is_not_used_by_the_export(tmp_path, roster):
    gradebook = 'Student,ID,SIS User ID,Lab (1)\nPoints Possible,,,15\n"Lovelace, Ada",7,S1,\n"Wang, Wei",8,S2,\n'
    folders = {"S1/a.html": page("Ben Stone", "1"), "S2/a.html": page("Wei Wang", "2")}
    grades = grades_of(tmp_path, folders, roster and read_roster(roster), people_in("canvas-csv", gradebook))
    exported = export("canvas-csv", grades.book, grades.naming, Destination(gradebook, "Lab"))
    assert exported.text.splitlines()[2:] == ['"Wang, Wei",8,S2,,,1.6']
    assert "S1 is not in the gradebook" in exported.notes[0]


def test_a_name_may_agree_with_the_gradebook_and_not_with_the_roster(tmp_path):
    roster, gradebook = read_roster("name,id\nJoerg Mueller,S1\n"), [Person("Müller, Jörg", "S1", canvas_id="7")]
    assert points(grades_of(tmp_path, {"müllerjörg_7_1_x.jsonl": trace("1")}, roster, gradebook)) == {
        "Joerg Mueller": 15
    }


def test_a_chinese_name_from_moodle_is_found_on_the_roster(tmp_path):
    roster = read_roster("First name,Last name,ID number\n小明,王,S1\n")
    grades = grades_of(tmp_path, {"小明 王_1_assignsubmission_file/x.jsonl": trace("1")}, roster)
    assert [grades.naming.person(sheet.student).id for sheet in grades.book.sheets] == ["S1"]


@pytest.mark.slow
def test_the_command_asks_for_the_layout_and_then_shows_late_marks_and_damaged_files(tmp_path, capsys):
    files = {
        "ada_LATE_1_10_work.zip": zipped({"x.html": page("Ada", "1")}),
        "ben_2_11_x.html": page("Ben", "2")[:3_000],
        "cy_3_12_x.html": page("Cy", "3", FIRST, wrong),
        "cy_3_13_y.html": page("Di", "4", FIRST, wrong),
    }
    # A shell passes each file of `submissions/*` as an input of its own.
    for name, content in files.items():
        (tmp_path / name).write_bytes(content if isinstance(content, bytes) else content.encode())
    options = "--names", "--scenarios", FIRST, "--problems=0", "--unsigned=100", "--workers=1", "--format=totals-csv"
    command = ["grade", *(str(tmp_path / name) for name in files), *options]
    assert main(command) == 2
    out, err = capsys.readouterr()
    assert out == ""
    assert "different names. Files: cy_3_12_x.html, cy_3_13_y.html" in err
    assert "--from canvas" in err

    assert main([*command, "--from=canvas"]) == 2
    out, err = capsys.readouterr()
    rows = [line.split(",") for line in out.splitlines()[1:]]
    assert [(row[0], row[-3], row[-1]) for row in rows] == [("ada", "15", "late"), ("ben", "0", ""), ("cy", "11", "")]
    assert "ben_2_11_x.html cannot be read: the file is damaged or cut off" in err
    assert "different names. Counted for: cy (cy_3_12_x.html, cy_3_13_y.html)" in err
