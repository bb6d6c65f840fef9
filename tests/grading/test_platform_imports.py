"""Exports are imported into models of Canvas and Moodle, and never destroy a grade there."""

import csv
import io
from dataclasses import replace
from random import Random

import pytest

from app.cli import main
from app.teaching.grading.formats.columns import Column
from app.teaching.grading.formats.export_texts import ExportError
from app.teaching.grading.formats.exports import Destination, export_columns
from app.teaching.roster_files.people import Person
from tests.grading.platforms import Canvas, Moodle, text_of
from tests.grading.sessions import KEY, LESSON, session, signed

ADA = Person("Adá Lovelace", "S1", "ada", "ada@example.edu", "71")
BEN = Person("Ben Stone", "S2", "ben", "ben@example.edu", "72")
WEI = Person("Wei Wang", "S3", "wei", "w1@example.edu", "73")
OTHER_WEI = Person("Wei Wang", "S4", "wei2", "w2@example.edu", "74")
CLASS = [ADA, BEN, WEI, OTHER_WEI]
PEOPLE = {each.login: Person(each.name, each.id) for each in CLASS}
LAB = Column("Lab", 10, {"ada": 7, "ben": 3})
BOTH = pytest.mark.parametrize("model", [Canvas, Moodle])


def send(platform, *columns, gradebook=None, people=PEOPLE, keep_higher=True):
    """Export with the platform's gradebook, or with "" without any, and import the file. Return the notes."""
    destination = Destination(platform.export() if gradebook is None else gradebook or None, keep_higher=keep_higher)
    exported = export_columns(platform.form, people, columns, destination)
    platform.load(exported.text)
    return " ".join(exported.notes)


def refusal(platform, *columns, **options):
    with pytest.raises(ExportError) as raised:
        send(platform, *columns, **options)
    return raised.value.needs, str(raised.value)


def draw_platform(random, model):
    """Return a platform with grades of every kind, and our columns for some of its assignments."""
    items = {100 + at: (title, random.choice([5, 10, 20, 100])) for at, title in enumerate(["Lab", "Lab 2", "Exam"])}
    platform = model(random.sample(CLASS, len(CLASS)), items, decimal_mark=random.choice(".,"))
    for key in ((student, item) for student in CLASS for item in items):
        kind = random.choice(["none", "points", "points", "excused", "unassigned"])
        if kind == "points":
            platform.grades[key] = round(random.uniform(0, items[key[1]][1]), 2)
            platform.feedback[key] = random.choice(["", "See me, please."])
        elif model is Canvas and kind == "excused":
            platform.grades[key] = "EX"
        elif model is Canvas and kind == "unassigned":
            platform.unassigned.add(key)
    columns = {}
    for item in random.sample(list(items), random.randint(1, 2)):
        first, *others = random.sample(list(PEOPLE), random.randint(2, 4))
        points = {each: random.choice([0, 15, random.uniform(0, 15)]) for each in others}
        maximum = items[item][1] if model is Moodle else None
        feedback = dict.fromkeys(points, "Election: done.")
        excused = random.choice([(), (first,)])
        columns[item] = Column(items[item][0], 15, points, excused=excused, feedback=feedback, maximum=maximum)
    return platform, columns


@BOTH
@pytest.mark.parametrize("keep_higher", [True, False])
def test_import_changes_only_the_grades_that_it_should(model, keep_higher):
    for seed in range(40):
        random = Random(seed)  # noqa: S311 - a repeatable test
        platform, columns = draw_platform(random, model)
        expected, feedback = dict(platform.grades), dict(platform.feedback)
        for item, column in columns.items():
            for student in CLASS:
                key, old = (student, item), expected.get((student, item), 0)
                if old == "EX" or key in platform.unassigned:
                    continue
                if student.login in column.points:
                    new = round(column.points[student.login] * platform.items[item][1] / 15, 2)
                    expected[key] = max(old, new) if keep_higher else new
                elif student.login in column.excused and model is Canvas and not (keep_higher and old):
                    expected[key] = "EX"
        gradebook = platform.export(random.random() < 0.5)
        send(platform, *columns.values(), gradebook=gradebook, keep_higher=keep_higher)
        assert platform.grades == expected, seed
        assert all(text in platform.feedback[key] for key, text in feedback.items()), seed


@BOTH
def test_file_without_a_gradebook_needs_consent_and_still_erases_nothing(model):
    platform = model(CLASS, {1: ("Lab", 10), 2: ("Exam", 10)}, {(WEI, 1): 9, (BEN, 1): 9, (BEN, 2): 8})
    assert refusal(platform, LAB, gradebook="")[0] == "gradebook"
    needs, says = refusal(platform, LAB, Column("Exam", 10, {"ada": 1}), gradebook="", keep_higher=False)
    assert (needs, says.partition(",")[0]) == ("gradebook", "Exam has no score for Ben Stone")
    notes = send(platform, LAB, Column("Exam", 10, {}), gradebook="", keep_higher=False)
    assert platform.grades == {(ADA, 1): 7, (BEN, 1): 3, (WEI, 1): 9, (BEN, 2): 8}
    assert notes == "Exam is left out, because nobody has a score"


@pytest.mark.parametrize("gradebook", [None, ""])
@pytest.mark.parametrize("wei", [Person("Wei Wang"), Person("Wei Wang", "S99")])
def test_canvas_gives_no_grade_to_a_student_who_only_has_the_same_name(gradebook, wei):
    canvas, people = Canvas(CLASS, {1: ("Lab", 10)}), {"ada": PEOPLE["ada"], "ben": wei}
    send(canvas, LAB, gradebook=gradebook, people=people, keep_higher=False)
    assert canvas.grades == {(ADA, 1): 7}


def test_moodle_gets_only_an_identifier_that_every_row_has_and_nobody_shares():
    moodle, column = Moodle(CLASS, {1: ("Lab", 10)}), Column("Lab", 10, {"ada": 1, "ben": 2, "wei": 3, "wei2": 4})
    people = {"ada": replace(ADA, login=""), "ben": Person(BEN.name, email=BEN.email)}
    people |= {"wei": Person(WEI.name, email=WEI.email), "wei2": Person(WEI.name, email=WEI.email)}
    notes = send(moodle, column, gradebook="", people=people, keep_higher=False)
    assert moodle.grades == {(ADA, 1): 1, (BEN, 1): 2}
    assert "Moodle can't identify them for certain: Wei Wang" in notes


def test_two_canvas_assignments_with_one_title_are_told_apart_by_the_instructor():
    canvas = Canvas(CLASS, {101: ("Lab", 10), 202: ("Lab", 10)}, unassigned={(ADA, 101), (BEN, 202)})
    needs, says = refusal(canvas, LAB)
    assert (needs, "“Lab (101)”, “Lab (202)”" in says) == ("column", True)
    assert "Canvas hasn't assigned it to them: Adá Lovelace" in send(canvas, replace(LAB, title="Lab (101)"))
    send(canvas, replace(LAB, title="Lab (202)"))
    assert canvas.grades == {(BEN, 101): 3, (ADA, 202): 7}


@pytest.mark.parametrize(
    ("model", "titles"),
    [
        (Canvas, ["Homework (2)"]),
        (Canvas, ["Final Score"]),
        (Canvas, ["SIS User ID"]),
        (Canvas, ["Exam", "exam (2)"]),
        (Canvas, ["Lab", "Lab"]),
        (Moodle, ["Lab"]),
        (Moodle, ["Course total"]),
        (Moodle, ["Assignment: Exam (Feedback)"]),
    ],
)
def test_column_that_may_be_somebody_elses_is_refused(model, titles):
    assert refusal(model(CLASS, {2: ("Exam", 10)}), *(replace(LAB, title=each) for each in titles))[0] == "column"


@pytest.mark.parametrize("possible", ["", "NaN", "0.00", "1.000", "#VALUE!", "10-Jan"])
def test_unreadable_scale_is_asked_for(possible):
    canvas = Canvas(CLASS, {1: ("Lab", 20)})
    gradebook = f"Student,ID,SIS User ID,Lab (1)\nPoints Possible,,,{possible}\nLovelace,71,S1,\n"
    people = {"ada": Person("Lovelace", "S1")}
    needs, says = refusal(canvas, LAB, gradebook=gradebook, people=people)
    assert (needs, "“Lab (1)”" in says) == ("maximum", True)
    send(canvas, replace(LAB, maximum=20), gradebook=gradebook, people=people)
    assert canvas.grades == {(ADA, 1): 14}


def test_moodles_maximum_is_asked_for():
    assert refusal(Moodle(CLASS, {1: ("Lab", 100)}), LAB)[0] == "maximum"


@pytest.mark.parametrize("grade", ["B+", "90.00 %", "12. Mai", "1,234", "9E+00"])
def test_unreadable_grade_is_refused_by_name(grade):
    canvas = Canvas(CLASS, {1: ("Lab", 10)}, {(ADA, 1): grade})
    assert refusal(canvas, LAB)[1].startswith(f"“{grade}” in the column “Lab (1)” on line 4")


def test_gradebook_that_was_edited_in_a_spreadsheet_gives_one_row_for_each_student():
    canvas = Canvas(CLASS, {1: ("Lab", 10), 2: ("Exam", 20)}, {(BEN, 2): 17.25}, decimal_mark=",")
    header, *rows = csv.reader(io.StringIO(canvas.export()), delimiter=";")
    header[5] = "Lab\uff081\uff09"
    remarks = [[name, "", "", "", "", "5,5", "17,25", ""] for name in ("Total", "Average")]
    edited = [["Spring term"], [], *(row[::-1] for row in (header, *rows[::-1], rows[3], *remarks))]
    columns = [LAB, Column("Exam", 20, {"ada": 2.5})]
    text = export_columns(canvas.form, PEOPLE, columns, Destination(text_of(edited, ";"))).text
    assert text.splitlines()[0].endswith("Section,Lab (1),Exam (2)")
    assert text.splitlines()[2:] == ['"Stone, Ben",72,S2,ben,,3,17.25', '"Lovelace, Adá",71,S1,ada,,7,2.5']
    different = text_of([header, *rows, [*rows[3][:5], "9", "", ""]])
    assert "Stone, Ben on the lines 5, 8, with different values" in refusal(canvas, LAB, gradebook=different)[1]


def test_moodles_feedback_is_added_once_and_only_where_the_old_text_is_known():
    moodle = Moodle(CLASS, {1: ("Lab", 20)}, feedback={(ADA, 1): "See me."})
    column = replace(LAB, feedback={"ada": "Election: 7 of 10."}, maximum=20)
    assert "the feedback is left out" in send(moodle, column, gradebook=moodle.export(feedback=False))
    assert moodle.feedback == {(ADA, 1): "See me."}
    for _ in range(2):
        send(moodle, column)
        told = "Election: 7 of 10. The grade is scaled from 10 points to 20. Earlier feedback: See me."
        assert moodle.feedback[ADA, 1] == told


def test_moodle_refuses_the_file_if_a_teacher_has_graded_since_the_download():
    moodle = Moodle(CLASS, {1: ("Lab", 10)})
    gradebook, moodle.changed_at = moodle.export(), moodle.now + 1
    with pytest.raises(AssertionError, match="older than a grade"):
        send(moodle, replace(LAB, maximum=10), gradebook=gradebook)


def test_the_other_platforms_gradebook_is_refused():
    canvas, moodle = Canvas(CLASS, {1: ("Lab", 10)}), Moodle(CLASS, {1: ("Lab", 10)})
    assert "isn't a Canvas gradebook" in refusal(canvas, LAB, gradebook=moodle.export())[1]
    assert "isn't a Moodle gradebook" in refusal(moodle, LAB, gradebook=canvas.export())[1]


@BOTH
@pytest.mark.slow
def test_command_names_each_option_that_it_needs_and_lowers_a_grade_only_if_asked(model, tmp_path, capsys):
    platform = model(CLASS, {1: ("Lab", 10), 2: ("Lab", 10)} if model is Canvas else {1: ("Lab", 10)}, {(BEN, 1): 9})
    for name, content in {"ben.jsonl": signed(session(participant=BEN.name)), "key": KEY}.items():
        (tmp_path / name).write_bytes(content)
    (tmp_path / "gradebook.csv").write_text(platform.export(), encoding="utf-8")
    out = tmp_path / "out.csv"
    command = ["grade", str(tmp_path / "ben.jsonl"), f"--key={tmp_path / 'key'}", "--lesson", LESSON, "--workers=1"]
    command += ["--scenarios=all", "--problems=0", "--format", platform.form, f"--out={out}"]
    steps = [("--gradebook", str(tmp_path / "gradebook.csv"))]
    steps += [("--assignment", "Lab"), ("--maximum", "10")] if model is Moodle else []
    if model is Canvas:
        command += ["--assignment", "Lab"]
        steps.append(("--assignment", "Lab (1)"))
    for option, value in steps:
        assert (main(command), option in capsys.readouterr().err, out.exists()) == (2, True, False)
        command += [option, value]
    for options, grade in (([], 9), (["--overwrite"], 1.06)):
        assert main([*command, *options]) == 0
        assert "Ben" in capsys.readouterr().err
        platform.load(out.read_text(encoding="utf-8"))
        assert platform.grades == {(BEN, 1): grade}


def test_an_identifier_does_not_put_a_score_into_the_row_of_another_name():
    gradebook = "Student,ID,SIS User ID,Lab (1)\nPoints Possible,,,10\n"
    gradebook += '"Other, Zed",5,71,\n"Lovelace, Ada",71,S1,\n"Wang, Wei",6,S2,\n'
    people = {"ada": Person("Ada Lovelace", "71"), "wei": Person("王伟", "S2")}
    exported = export_columns("canvas-csv", people, [Column("Lab", 10, {"ada": 3, "wei": 4})], Destination(gradebook))
    assert exported.text.splitlines()[2:] == ['"Wang, Wei",6,S2,,,4']
    assert "Ada Lovelace" in exported.notes[0]
    with pytest.raises(ExportError, match="Ada Lovelace is not in the gradebook"):
        export_columns("canvas-csv", people, [Column("Lab", 10, {"ada": 3})], Destination(gradebook))
