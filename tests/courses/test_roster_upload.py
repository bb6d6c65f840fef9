"""An upload never gives one student's work to another, and its preview accounts for every row."""

from base64 import b64encode
from pathlib import Path

import pytest

from tests.app.classmates import course_path, instructor, person
from tests.app.homework import begin, set_homework
from tests.courses.term import ROSTER, Term, in_days

HEADER = "Name,ID,Email\n"


def preview(term, text, **more):
    return term.owner.ask("PUT", f"{term.path}/roster", {"text": text, "preview": True, **more})


def save(term, text, **more):
    return term.owner.client.put(f"{term.path}/roster", json={"text": text, **more})


def results(shown):
    return [(row["line"], row["result"]) for row in shown["rows"]]


def test_rows_that_could_take_over_a_student_are_refused_with_their_line(term):
    term.upload(term.join("Ben Stone"), term.assign("project"), "talk")
    before = term.rows()
    for rows, line, says in [
        ("Gus New,S50,ben@example.edu", 2, "ben@example.edu belongs to Ben Stone"),
        ("Gus New,S2,gus@example.edu", 2, "S2 belongs to Ben Stone"),
        ("Gus New,S2,", 2, "this row has a different name"),
        ("Ben Stone,S50,ben@example.edu", 2, "Ben Stone has the ID S2"),
        ("Ada Lovelace,S1,ben@example.edu\nBen Stone,S2,ada@example.edu", 2, "ben@example.edu belongs to Ben Stone"),
        ("Li Wang,S3,\nWei Wang,S9,", 2, "S3 belongs to Wei Wang"),
        ("Gus New,S50,\nHal Old,S50,", 3, "S50 is also on line 2"),
    ]:
        refused = next(row for row in preview(term, HEADER + rows)["rows"] if row["result"] == "refused")
        assert (refused["line"], says in refused["says"]) == (line, True), refused
        response = save(term, HEADER + rows)
        assert (response.status_code, f"line {line}: " in response.json()["says"]) == (422, True), rows
    assert save(term, HEADER + "Gus New,S50,ben@example.edu", same_students=[2]).status_code == 422
    assert term.rows() == before


def test_confirmed_change_is_previewed_and_recorded_with_both_values(term):
    text, ben = HEADER + "本杰明,S2,", term.rows()["Ben Stone"]["id"]
    shown = preview(term, text)
    assert (shown["rows"][0]["may_be_same"], "Ben Stone" in shown["absent"]) == (True, False)
    (row,) = preview(term, text, same_students=[2])["rows"]
    assert (row["result"], row["before"]["name"], row["after"]["name"]) == ("changed", "Ben Stone", "本杰明")
    assert save(term, text, same_students=[2]).is_success
    (change,) = term.history(student=ben)
    assert (change["before"], change["after"]) == ({"name": "Ben Stone"}, {"name": "本杰明"})


def test_preview_shows_ignored_columns_and_rows_that_are_merged_or_left_out(term):
    text = "CS 451\nName,Nr,Role\nGus New,S50,Student\nIda Lecturer,,Instructor\nGus New,S50,Student\n"
    shown = preview(term, text)
    assert [(each["title"], each["use"]) for each in shown["columns"]] == [
        ("Name", "name"),
        ("Nr", ""),
        ("Role", "role"),
    ]
    assert results(shown) == [(1, "skipped"), (3, "added"), (4, "skipped"), (5, "added")]
    columns = ["name", "id", "role"]
    assert results(preview(term, text, columns=columns))[-1] == (5, "merged")
    assert preview(term, text, columns=["", "id", ""])["problem"] == "no column has the students' names"
    assert save(term, text, columns=columns).json()["added"] == ["Gus New"]
    assert term.rows()["Gus New"]["sis_id"] == "S50"


def test_guessed_columns_are_saved_only_once_they_are_named(serve):
    term = Term.create(serve(), roster="")
    text = Path("tests/golden/rosters/roster-no-header.txt").read_text(encoding="utf-8")
    assert (preview(term, text)["is_guessed"], save(term, text).status_code) == (True, 422)
    for added in (6, 0):
        assert len(save(term, text, header_line=0, columns=["last", "first"]).json()["added"]) == added
    assert {"Sam Example (1)", "Sam Example (2)", "Zoë Müllerhof"} < term.rows().keys()


def test_spreadsheet_that_lost_the_leading_zeros_changes_nobody(serve):
    term = Term.create(serve(), roster="Name,ID\nAda Lovelace,007\n")
    assert results(preview(term, "Name,ID\nAda Lovelace,7\n")) == [(2, "unchanged")]


def test_lists_outside_the_preview_are_checked_too(serve):
    served = serve()
    teacher, twice = instructor(served), ROSTER + "Gus New,S2,gus@example.edu\n"
    course = {"title": "T", "owner": "N", "ends": in_days(9), "roster": twice}
    assert teacher.refused("POST", "/api/courses", course) == (422, "bad_list")
    homework = set_homework(teacher, students=ROSTER)
    path = course_path(teacher, f"/api/homework/{homework['homework']}") + "/roster"
    slipped = {"text": HEADER + "Gus New,S50,ben@example.edu"}
    begin(served, homework, "Ben Stone")
    assert teacher.refused("PUT", path, slipped) == (422, "bad_list")
    teacher.ask("PUT", path, {"text": HEADER + "Ben Stone,S2,stone@example.edu\nGus New,S50,", "drop": True})
    assert person(served).ask("POST", "/api/homework/look", {"code": homework["code"]})["names"] == ["Gus New"]


@pytest.mark.slow
def test_imported_score_does_not_go_to_the_owner_of_a_slipped_address(term):
    project = term.assign("project", options={"source": "gradescope"})
    text = "Name,SID,Email,Total Score,Max Points\nGus New,S50,ben@example.edu,7,10\n"
    imported = term.owner.ask("POST", f"{term.path}/assignments/{project['id']}/scores", {"text": text})
    assert imported == {"imported": 0, "unknown": ["Gus New"]}


def test_list_of_addresses_keeps_known_names_and_gets_real_ones_later(serve):
    term = Term.create(serve())
    path = f"{term.path}/roster"
    update = term.owner.ask("PUT", path, {"text": "ada@example.edu\nst7@example.edu"})
    assert (update["added"], update["changed"], update["unchanged"]) == (["st7"], [], 1)
    assert term.owner.ask("PUT", path, {"text": "Gus New <st7@example.edu>"})["changed"] == ["Gus New"]


@pytest.mark.slow
def test_uploaded_file_is_converted_with_its_notes(serve):
    who = Term.create(serve()).owner
    content = b64encode("姓名,状态\n王小明,\n李华,退课\n".encode("gbk")).decode()
    for encoding in ("", "no such"):
        refusal = who.ask("POST", "/api/tables", {"content": content, "encoding": encoding}, 422)
        assert "isn't UTF-8" in refusal["says"]
        assert refusal["readings"]["gb18030"] == "王小明, 李华, 退课"
    table = who.ask("POST", "/api/tables", {"content": content, "encoding": "gb18030"})
    assert (table["encoding"], table["notes"]) == (
        "gb18030",
        ["1 person is left out because of their status, such as “退课”."],
    )
    assert "as CSV" in who.ask("POST", "/api/tables", {"content": "UEsDBA=="}, 422)["says"]


def test_each_place_is_decided_on_its_own_and_recorded(serve):
    term = Term.create(serve(), roster="Name,ID\nAda,001\nBen,002\nCy,003\nLate,004\n")
    ids = {name: row["id"] for name, row in term.rows().items()}
    term.owner.ask("PATCH", f"{term.path}/students/{ids['Cy']}", {"dropped": True})
    text = "Name,ID,Status\nAda,1,Dropped\nAda,1,Enrolled\nBen,2,Withdrawn\nCy,3,Enrolled\n"

    def dropped_after(**more):
        assert save(term, text, **more).is_success
        return {name for name, row in term.rows().items() if row["dropped"]}

    assert [(each["name"], each["says"], each["dropped"]) for each in preview(term, text, dropped={})["places"]] == [
        ("Ben", "has the status Withdrawn", True),
        ("Cy", "was dropped, but is in this list", True),
        ("Late", "isn't in this list", False),
    ]
    assert save(term, text, dropped={}, accepted_effects="").json()["code"] == "effects_not_accepted"
    assert dropped_after(dropped={ids["Ben"]: False, ids["Ada"]: True}) == {"Cy"}
    assert dropped_after(dropped={}) == {"Ben", "Cy"}
    (change,) = term.history(student=ids["Ben"])
    assert (change["before"], change["after"]) == ({"dropped": False}, {"dropped": True})
    assert dropped_after(dropped={ids["Cy"]: False, ids["Late"]: True}) == {"Ben", "Late"}


def test_request_without_decisions_drops_nobody_for_a_status(serve):
    term = Term.create(serve(), roster="Name,ID\nAda,1\nBen,2\n")
    assert save(term, "Name,ID,Status\nAda,1,\nBen,2,Withdrawn\n").json()["absent"] == ["Ben"]
    assert not term.rows()["Ben"]["dropped"]


def test_stale_preview_is_refused(term):
    version = preview(term, ROSTER)["version"]
    term.join("Ben Stone")
    assert save(term, ROSTER, version=version).is_success
    term.owner.ask("POST", f"{term.path}/students", {"name": "Gus New"}, 201)
    assert save(term, ROSTER, version=version, drop=True).json()["code"] == "stale_preview"
    assert not term.rows()["Gus New"]["dropped"]


def test_empty_roster_is_explained(term):
    for text in ("", HEADER):
        assert preview(term, text)["notes"] == ["The file has no students."]


@pytest.mark.slow
def test_overlong_list_is_reported_when_it_is_read(serve):
    who = person(serve())
    for rows, limit in ((5_001, "5,000 students"), (25_000, "20,000 rows")):
        text = "Name,ID\n" + "".join(f"Ada,S{at}\n" for at in range(rows))
        (note,) = who.ask("POST", "/api/tables", {"content": b64encode(text.encode()).decode()})["notes"]
        assert f"at most {limit}" in note
    assert who.refused("POST", "/api/tables/preview", {"text": text}) == (422, "bad_list")


def test_empty_file_is_refused_by_name(term):
    response = term.owner.client.put(f"{term.path}/roster", json={"text": "\n"})
    assert (response.status_code, "the file is empty" in response.json()["says"]) == (422, True)
