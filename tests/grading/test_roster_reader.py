"""Rosters as people save them give the right students, or a message that names the line."""

from pathlib import Path

import pytest

from app.cli.table_files import roster_in
from app.common.errors import RequestError
from app.teaching.courses.gradescope import read_scores
from app.teaching.grading.formats.columns import Column
from app.teaching.grading.formats.export_texts import ExportError
from app.teaching.grading.formats.exports import Destination, export_columns, people_in
from app.teaching.roster.names import read_identity
from app.teaching.roster.upload import as_table, read_upload
from app.teaching.roster_files.parser import RosterError, parse_roster, read_roster
from app.teaching.roster_files.people import Person, match_strictly

ROSTERS = Path("tests/golden/rosters")
PARTS = [
    ("Zoë", "Müllerhof"),
    ("José", "Peñalar"),
    ("Sam", "Example"),
    ("Sam", "Example"),
    ("Siobhán", "O'Testa"),
    ("Mary Ann", "van der Probe"),
]
NAMES, TURNED = [f"{first} {last}" for first, last in PARTS], [f"{last}, {first}" for first, last in PARTS]
ADA, BEN = Person("Ada Lovelace", "S1", email="ada@example.edu"), Person("Ben Stone", "S2", email="ben@example.edu")
ROWS = "Ada Lovelace,S1,ada@example.edu\nBen Stone,S2,ben@example.edu\n"
HEADER = "Name,ID,Email\n"


def with_addresses(names):
    return [Person(name, f"00700{at}", email=f"st{at}@example.edu") for at, name in enumerate(names)]


def ashgroves(*numbers, login=True, email=True):
    names = [f"{first} Ashgrove" for first in ("Ana", "Bo", "Cleo", "Dev")]
    return [Person(names[at], f"000410{at}", f"st{at}" * login, f"st{at}@example.edu" * email) for at in numbers]


EXPECTED = {
    "banner.csv": [Person("Ashgrove, Ana M.", "0004100"), Person("Ashgrove, Bo M.", "0004101")],
    "blackboard.csv": ashgroves(0, 1, 2, email=False),
    "brightspace.csv": ashgroves(0, 1, 2, 3),
    "emails.txt": [Person(f"st{at}", email=f"st{at}@example.edu") for at in range(4)],
    "gbk.csv": [Person("王小明", "2024001"), Person("李华", "2024002"), Person("张伟", "2024003")],
    "outlook.txt": [Person(each.name, email=each.email) for each in ashgroves(0, 1, 2, 3)],
    "preferred.csv": ashgroves(0, 1, 2, 3, login=False),
    "canvas-test-student.csv": [
        Person(name, f"00700{at}", f"st{at}", canvas_id=f"5100{at}") for at, name in enumerate(TURNED)
    ],
    "chinese-header.csv": [
        Person("王示例", "2027001", email="a@example.edu"),
        Person("李样本", "2027002", email="b@example.edu"),
    ],
    "gradescope-with-staff.csv": with_addresses(NAMES),
    "moodle-german.csv": with_addresses(NAMES),
    "namesakes.txt": [Person(name) for name in NAMES],
    "student-number.csv": with_addresses(TURNED),
    "title-row.csv": with_addresses(NAMES),
    "windows-1252.csv": with_addresses(NAMES),
}


@pytest.mark.parametrize("name", EXPECTED)
def test_saved_roster_gives_its_students(name):
    encoding = {"gbk.csv": "gbk", "windows-1252.csv": "cp1252"}.get(name, "")
    assert list(roster_in(ROSTERS / f"roster-{name}", encoding).values()) == EXPECTED[name]


def test_roster_without_a_header_is_guessed_and_needs_confirmation():
    text = (ROSTERS / "roster-no-header.txt").read_text(encoding="utf-8")
    guess = parse_roster(text)
    assert (guess.columns, list(guess.students.values())) == (("last", "first"), EXPECTED["namesakes.txt"])
    with pytest.raises(RosterError, match="no line names the columns"):
        guess.check()
    parse_roster(text, header_line=0, columns=guess.columns).check()


def test_header_in_an_unknown_language_is_no_student():
    table = parse_roster("Nimi,Opiskelijanumero,Sähköposti\n" + ROWS)
    assert (table.header_line, list(table.students.values()), bool(table.doubt)) == (1, [ADA, BEN], True)


@pytest.mark.parametrize(
    "text",
    [
        ROWS,
        HEADER + ROWS + HEADER + ROWS,
        HEADER + "Ada Lovelace,S1,n/a\n" + ROWS,
        "Instructor:,ida@example.edu\n" + HEADER + ROWS + "Total: 2,,\n",
        f"```\n{HEADER}{ROWS}```\n",
        "Name,ID,Kontakt\n" + ROWS,
        "Name,Vorname,Matrikel-Nr.,E-Mail\nLovelace,Ada,S1,ada@example.edu\nStone,Ben,S2,ben@example.edu\n",
        'Name,ID,Email,Status\nAda Lovelace,="S1",ada@example.edu,\nCy,S3,,Dropped\nBen Stone,S2,ben@example.edu,\n',
    ],
    ids=["no header", "twice", "incomplete", "remarks", "fenced", "unknown title", "name is surname", "dropped"],
)
def test_untidy_roster_gives_the_same_students(text):
    assert read_upload(text) == [ADA, BEN]


def test_registrars_workbook_gives_its_students():
    people = list(roster_in(ROSTERS / "roster-registrar.xlsx").values())
    assert (len(people), people[:4], people[4].name) == (40, ashgroves(0, 1, 2, 3), "Émile Ashgrove")


@pytest.mark.parametrize(
    "text",
    [
        'To: "Ada Lovelace" <ada.lovelace@example.edu>, Ben Stone <ben.stone@example.edu>',
        "1. Ada Lovelace (ada.lovelace@example.edu)\n2. Ben Stone (ben.stone@example.edu)\n",
        "Ada Lovelace ada.lovelace@example.edu\nBen Stone ben.stone@example.edu",
        "ada.lovelace@example.edu; Ben Stone <ben.stone@example.edu>;",
        "ada.lovelace@example.edu, ben.stone@example.edu",
        "Email\nada.lovelace@example.edu\nben.stone@example.edu",
    ],
)
def test_pasted_recipients_are_read(text):
    assert read_upload(text) == [
        Person(name, email=f"{name.lower().replace(' ', '.')}@example.edu") for name in (ADA.name, BEN.name)
    ]


def test_recipients_name_may_contain_a_comma():
    people = read_upload("Lovelace, Ada <ada@example.edu>; Stone, Ben <ben@example.edu>")
    assert [each.name for each in people] == ["Lovelace, Ada", "Stone, Ben"]


@pytest.mark.parametrize(
    "pattern", ["1. {}\n2. {}\n3. {}", "- {}\n- {}\n- {}", "{}, {}, {}", "{}; {}; {};", "{}\n{}\n{}"]
)
def test_pasted_names_are_read(pattern):
    names = ["Ada Lovelace", "Ben Stone", "Siobhán O'Testa"]
    assert [each.name for each in parse_roster(pattern.format(*names)).students.values()] == names


def test_empty_preferred_name_falls_back_to_the_legal_one():
    text = "Legal First Name,Preferred First Name,Last Name\nAugusta,Ada,Lovelace\nBen,,Stone\n"
    assert list(read_roster(text)) == [ADA.name, BEN.name]


@pytest.mark.parametrize(
    "text",
    [
        "Name,ID,Status,Enrl Note\nAda,S1,Full-time,\nCy,S3,Part-time,Withdrawn (W)\n",
        "Name,ID,Status\nAda,S1,Registered from Waitlist\nCy,S3,Waitlisted #2\n",
        "Name,ID,Status\nAda,S1,RE\nCy,S3,WL\n",
        "Name,ID,Passed\nAda,S1,No\n\nWait List\nName,ID,Passed\nCy,S3,No\n",
    ],
)
def test_person_who_is_not_enrolled_is_left_out_until_staff_decide_otherwise(text):
    table = parse_roster(text)
    assert list(table.students.values()) == [Person("Ada", "S1")]
    assert "1 person is left out" in table.notes[0]
    assert len(parse_roster(text, enrol=[table.rows[-1].line]).students) == 2


def test_other_words_are_not_taken_for_a_status():
    assert len(read_roster("Name,Section\nAda,Drop-in lab\nBen,Waiting for a room\n")) == 2
    assert list(read_roster("Name\nAda Drop\nBen Waiting\nCy Stone\n")) == ["Ada Drop", "Ben Waiting", "Cy Stone"]


def test_ignored_columns_of_names_and_ids_are_pointed_out():
    rows = "Ada Lovelace,P0041001,Addie,Pat Adviser,2026-12-01,87\nBen Stone,P0041002,Benny,Pat Adviser,2026-12-02,91\n"
    assert parse_roster("Name,Perm,Nickname,Advisor Name,Added,Score\n" + rows).notes == [
        "the “Perm” column looks like IDs, but is ignored",
        "the “Nickname” column looks like names, but is ignored",
    ]


def test_students_do_not_silently_get_only_their_last_names():
    with pytest.raises(RosterError, match="only their last names"):
        read_roster("Goes by,Last Name\nAda,Lovelace\nBen,Stone\n")


def test_participants_with_the_same_id_are_one_student():
    assert read_roster("participant,id\nBen,S2\nBenny,S2\n") == dict.fromkeys(("Ben", "Benny"), Person("Ben", "S2"))


@pytest.mark.parametrize("number", ["2027001", "2 027 001", "2,027,001", "2.027.001", "\uff12027001"])
def test_formatting_by_a_spreadsheet_is_undone(number):
    assert read_upload(f"Name;ID\nZoe\u0308 O’Testa;{number}\n") == [Person("Zoë O'Testa", "2027001")]


def test_comma_in_a_single_column_is_part_of_the_name():
    assert list(read_roster("Name\nLovelace, Ada\nStone, Ben\n")) == ["Lovelace, Ada", "Stone, Ben"]


@pytest.mark.parametrize(
    ("row", "says"),
    [
        ("Gus New,S2,gus@example.edu", "S2 is also on line 3"),
        ("Gus New,S\u200b2,", "S2 is also on line 3"),
        ("Gus New,S50,BEN@example.edu", "BEN@example.edu is also on line 3"),
        ("Ben Stone,S50,ben@example.edu", "ben@example.edu is also on line 3"),
        ("Ben Stone,S2,ada@example.edu", "is also on line"),
        (",S50,gus@example.edu", "the name is missing"),
        ("New, Gus,S50,gus@example.edu", "more cells than columns"),
        ("Gus New,,S50", "“S50” is not an email address"),
        ("Gus New,2.03E+11,", "format the column as text"),
    ],
)
def test_contradicting_row_is_refused_with_its_line(row, says):
    with pytest.raises(RequestError, match=f"line 4: .*{says}"):
        read_upload(f"{HEADER}{ROWS}{row}\n")


def test_header_that_was_sorted_among_the_students_loses_nobody():
    with pytest.raises(RosterError, match="line 3 names the columns"):
        read_roster(ROWS + HEADER + "Zed Young,S3,zed@example.edu\n")


def test_namesakes_without_identifiers_stay_two_students_in_a_class():
    people = read_upload("Name\nSam Example\nSam Example\n")
    assert people == read_upload(as_table(people)) == [Person("Sam Example (1)"), Person("Sam Example (2)")]


def test_one_shared_identifier_does_not_outweigh_another_name_and_id():
    assert match_strictly([Person("Gus New", "S50", email=BEN.email), ADA], [ADA, BEN]) == {1: 0}


def test_canvas_gradebook_is_read_like_a_roster():
    text = "Spring term\n" + (ROSTERS / "roster-canvas-test-student.csv").read_text(encoding="utf-8-sig")
    assert people_in("canvas-csv", text) == EXPECTED["canvas-test-student.csv"]
    slipped = {"gus": Person("Gus New", "S50", "st0")}
    with pytest.raises(ExportError, match="Gus New is not in the gradebook"):
        export_columns("canvas-csv", slipped, [Column("Homework 1", 20, {"gus": 7})], Destination(text))


def test_a_row_that_is_missing_or_ungraded_has_no_score():
    text = "Name,SID,Total Score,Max Points,Status\nAda,S1,0,10,Missing\nBen,S2,0,10,Ungraded\nCy,S3,0,10,Graded\n"
    assert [score.person.name for score in read_scores(text)] == ["Cy"]


def test_scores_are_read_like_rosters():
    text = "Project 1\n\nName,SID,Email,Total Score,Max Points\nAda Lovelace,S1,ada@example.edu,7,10\n"
    assert [(score.person, score.points) for score in read_scores(text)] == [(ADA, 7)]
    for row, says in (("Gus New,S1,,3,10", "line 5: S1 is also"), ("Ada Lovelace,S1,,3,10", "second, different")):
        with pytest.raises(RequestError, match=f"(?i){says}"):
            read_scores(text + row)


@pytest.mark.parametrize(
    ("name", "says"),
    [("Ada\0", r"control character \(U\+0000\)"), ("\u202eAda", r"text direction \(U\+202E\)")],
)
def test_invisible_character_in_a_name_is_named(name, says):
    with pytest.raises(RequestError, match=says):
        read_identity(name)


SCORES = "Name;SID;Total Score;Max Points;Submission Time\nAda Lovelace;S1;{};{};{}\n"


@pytest.mark.parametrize(
    ("cells", "expected"),
    [
        (("7.125", "10.0", "2027-01-15 23:59:00 -0800"), (7.125, 10, 1_800_086_340)),
        (("7,125", "10,0", "2027-01-16T07:59:00Z"), (7.125, 10, 1_800_086_340)),
        (("1,250.5", "2 000", ""), (1250.5, 2000, None)),
    ],
)
def test_scores_are_read_in_any_locale(cells, expected):
    (score,) = read_scores(SCORES.format(*cells))
    assert (score.points, score.possible, score.submitted_at) == expected


@pytest.mark.parametrize(
    ("cells", "says"),
    [
        *(((7, 10, each), f"“{each}” on line 2") for each in ("1/2/2027 23:59", "2027-01-15 23:59:00", "46402.99")),
        *(((each, 10, ""), "score on line 2") for each in ("1,000", "08. Mai", "nan", "1_0", "1.2.3")),
        ((7, 10, ""), "Line 2 has no “Submission Time”"),
    ],
)
def test_unclear_scores_and_times_are_refused(cells, says):
    with pytest.raises(RequestError, match=says):
        read_scores(SCORES.format(*cells), needs_times=True)


def test_graded_row_without_a_score_is_refused():
    with pytest.raises(RequestError, match="score on line 3"):
        read_scores("Name,SID,Total Score,Max Points,Status\nBen,S2,,10,Missing\nAda,S1,,10,Graded\n")


def test_scores_with_a_repeated_column_are_refused():
    with pytest.raises(RequestError, match="more than one column called “Total Score”"):
        read_scores("Name,SID,Total Score,Max Points,Total Score\nAda Lovelace,S1,7,10,70\n")
