"""Every file counts for the student who handed it in, or the grader says that it cannot tell."""

import pytest

from app.cli import main
from app.teaching.grading.naming import read_roster
from tests.grading.classes import LAYOUTS, RandomClass, saved_page, submissions_in, trace, zipped
from tests.grading.sessions import FIRST, wrong


def grades_of(tmp_path, files, roster=None, **options):
    (tmp_path / "class.zip").write_bytes(zipped(files, **options))
    return submissions_in(tmp_path / "class.zip").grades(None, roster or {}, with_names=True)


def points(grades):
    return {grades.naming.shown(sheet.student): sheet.score for sheet in grades.book.sheets}


@pytest.mark.slow
@pytest.mark.ci_sample("0")
@pytest.mark.parametrize("first", range(0, 2_000, 80))
def test_each_student_gets_exactly_their_own_points_or_a_notice(tmp_path, first):
    for seed in range(first, first + 10 * len(LAYOUTS)):
        (folder := tmp_path / str(seed)).mkdir()
        made = RandomClass(seed)
        submissions = submissions_in(made.write(folder))
        grades, about = submissions.grades(None, {}, with_names=True), (seed, made.layout, list(made.files))
        assert len(points(grades)) == len(grades.book.sheets), about
        assert not any(set(name) & set("├╠�") for name in points(grades)), about
        if made.layout != "loose":
            assert (grades.ambiguity_notes, submissions.inventory.passed_over) == ([], []), about
            expected = [(each.points, each.is_late) for each in made.students for _ in range(each.members)]
            assert sorted((each.score, each.is_marked_late) for each in grades.book.sheets) == sorted(expected), about
        noticed = {
            student
            for ambiguity in grades.owned.ambiguities
            for bundle in ambiguity.bundles
            for student in grades.owned.files[bundle.sources[0]]
        }
        for student in (each for each in made.students if not each.is_damaged):
            sheets = [each for each in grades.book.sheets if student.rooms & {one.room for one in each.results}]
            for sheet in sheets:
                # A damaged file has no room, and can count for the wrong student only if the instructor is asked.
                allowed = student.rooms | ({""} if sheet.student in noticed else set())
                assert {one.room for one in sheet.results} <= allowed, about
            is_exact = [each.score for each in sheets] == [student.points] * student.members
            assert is_exact or {each.student for each in sheets} <= noticed, about


def page(name, room, *run, browser=""):
    return saved_page(name, [trace(room, *run)], browser)


def test_namesakes_are_separate_until_the_instructor_joins_them(tmp_path):
    files = {"a.html": page("Wei Wang", "1"), "b.html": page("wei  wang", "2", "split-votes")}
    grades = grades_of(tmp_path, files, read_roster("name,id\nWei Wang,S1\n"))
    assert points(grades) == {"Wei Wang (a.html)": 15, "Wei Wang (b.html)": 19}
    [note] = grades.ambiguity_notes
    assert note.endswith("from one student. Counted for: Wei Wang (a.html); Wei Wang (b.html)")
    submissions = submissions_in(tmp_path / "class.zip")
    assert points(submissions.grades(None, {}, with_names=True, joins={1: 0})) == {"Wei Wang": 34}
    [anonymous] = submissions.grades(None, {}, with_names=False).ambiguity_notes
    assert "Wei" not in anonymous
    assert ".html" not in anonymous

    files = {"a.html": page("Wei Wang", "1", browser="x"), "b.html": page("Wei Wang", "2", "split-votes", browser="x")}
    grades = grades_of(tmp_path, files)
    assert (points(grades), grades.ambiguity_notes) == ({"Wei Wang": 34}, [])


@pytest.mark.parametrize(
    ("files", "before", "after"),
    [
        (
            {"Team_7_assignsubmission_file/a.html": ("Ada", "1"), "Team_7_assignsubmission_file/b.html": ("Ben", "2")},
            ["Team"],
            ["Ben", "Team"],
        ),
        ({"s1/ada.jsonl": "1", "s1/ben.jsonl": "2", "s2/cleo.jsonl": "3"}, ["s1", "s2"], ["ben", "s1", "s2"]),
    ],
)
def test_one_submission_that_may_be_two_students_can_be_separated(tmp_path, files, before, after):
    grades = grades_of(
        tmp_path, {path: page(*each) if path.endswith("html") else trace(each) for path, each in files.items()}
    )
    assert (sorted(points(grades)), len(grades.ambiguity_notes)) == (before, 1)
    assert (
        sorted(points(submissions_in(tmp_path / "class.zip").grades(None, {}, with_names=True, joins={1: 1}))) == after
    )


@pytest.mark.parametrize(
    ("paths", "students"),
    [
        (["week 3/ada.jsonl", "week 3/ben.jsonl"], ["ada", "ben"]),
        ([f"{FIRST}_100234.jsonl", f"{FIRST}_100567.jsonl"], ["100234", "100567"]),
        (["a/lab_1_10_x.jsonl", "b/lab_1_11_x.jsonl"], ["a", "b"]),
        (
            ["s1/ada_1_10_x.jsonl", "s1/ben_2_11_x.jsonl", "s2/cy_3_12_x.jsonl", "s2/di_4_13_x.jsonl"],
            ["ada", "ben", "cy", "di"],
        ),
        (["ada_1_10_x.jsonl", "ben_2_10_x.jsonl", "by mail.jsonl"], ["ada", "ben", "by mail"]),
        (
            ["Default group_assignsubmission_file/x.jsonl", "José García_1_assignsubmission_file/x.jsonl"],
            ["Default group", "José García"],
        ),
    ],
)
def test_plain_traces_count_for_their_outermost_names(tmp_path, paths, students):
    assert sorted(points(grades_of(tmp_path, {path: trace(path) for path in paths}, is_from_mac=True))) == students


@pytest.mark.parametrize(
    ("paths", "students"),
    [
        (["lab_3_12_work.html", "lab_3_14_work.html", "hw_1_2_x.html"], ["Ann Lee", "Wei Wang", "王伟"]),
        (["leeann_1_7_x.html", "wangw_2_8_x.html", "wangwei_3_9_x.html"], ["leeann", "wangw", "wangwei"]),
        (["liming_4101_7_x.html", "zhaoyu_4102_8_x.html", "sunli_4103_9_x.html"], ["liming", "sunli", "zhaoyu"]),
    ],
)
def test_small_numbers_are_from_canvas_only_if_a_typed_name_agrees(tmp_path, paths, students):
    files = {path: page(name, path) for path, name in zip(paths, ("Ann Lee", "Wei Wang", "王伟"), strict=True)}
    assert sorted(points(grades_of(tmp_path, files))) == students


def test_a_chinese_name_from_moodle_is_found_on_the_roster(tmp_path):
    roster = read_roster("First name,Last name,ID number\n小明,王,S1\n")
    grades = grades_of(tmp_path, {"小明 王_1_assignsubmission_file/x.jsonl": trace("1")}, roster)
    assert [grades.naming.person(sheet.student).id for sheet in grades.book.sheets] == ["S1"]


@pytest.mark.slow
def test_the_command_shows_late_marks_damaged_files_and_ambiguities(tmp_path, capsys):
    files = {
        "ada_LATE_1_10_work.zip": zipped({"x.html": page("Ada", "1")}),
        "ben_2_11_x.html": page("Ben", "2")[:3_000],
        "cy_3_12_x.html": page("Cy", "3", FIRST, wrong),
        "cy_3_13_y.html": page("Di", "4", FIRST, wrong),
    }
    # A shell passes each file of `submissions/*` as an input of its own.
    for name, content in files.items():
        (tmp_path / name).write_bytes(content if isinstance(content, bytes) else content.encode())
    options = "--names", "--scenarios", FIRST, "--workers=1", "--format=totals-csv"
    assert main(["grade", *(str(tmp_path / name) for name in files), *options]) == 2
    out, err = capsys.readouterr()
    rows = [line.split(",") for line in out.splitlines()[1:]]
    assert [(row[0], row[-3], row[-1]) for row in rows] == [("ada", "15", "late"), ("ben", "0", ""), ("cy", "11", "")]
    assert "ben_2_11_x.html cannot be read: the file is damaged or cut off" in err
    assert "different names on them. Counted for: cy (cy_3_12_x.html, cy_3_13_y.html)" in err
