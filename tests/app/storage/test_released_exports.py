"""The data folders of the releases keep their points, exports, pseudonyms, links and dates of deletion.

`tests/golden/exports-RELEASE.json` has the links that a folder gave out, and everything that it showed. With
RECORD_EXPORTS=1, the test writes that file if it is missing.
"""

import csv
import io
import json
import os
from base64 import b64decode
from collections import defaultdict
from pathlib import Path
from zipfile import ZipFile

import pytest

from app.teaching.lectures.archive import list_jobs
from tests.app.classmates import person
from tests.app.released_data import FOREVER, RELEASES, check_unchanged, unpack
from tests.app.replay_cache import replay_cache  # noqa: F401 - a fixture
from tests.courses.test_migration import check_gradebooks

TABLES = ("totals-csv", "canvas-csv", "moodle-csv")
PLATFORM_FORMS = TABLES[1:]
IDENTIFIERS = ("SIS User ID", "ID number", "SIS Login ID", "Username", "Email address", "ID", "Section")
DETAILS = ("student", "scenario", "item", "points", "worth")
ADDED_TRACES = {
    # A student's own attacks in two rounds, which 0.5.0 left out.
    "/api/classes/492eb8bc2cc23f56": ("student-315", "own-HDpPm_-main", "own-TbMjGk-main"),
    # The branch on which a student's right answer was decided, which 0.7.0 and 0.8.0 left out after a rewind.
    "/api/classes/55f821233ea63f6e": ("student-599", "own-yQfXI9-main"),
    "/api/classes/84734b81258732a6": ("student-383", "own-I1MHv9-main"),
    "/api/classes/494d3d5d17fc3751": ("student-542", "own-6kc4Ph-main"),
    "/api/classes/f0bebea55e8c29ff": ("student-384", "own-Q5BX22-main"),
}
"""The pseudonym of one student, and the traces that a lecture's archive has gained since its release."""


def pick(document, *names):
    return " ".join(f"{name}={document.get(name)}" for name in names)


def lines_of(file):
    return b64decode(file["content"]).decode("utf-8-sig").splitlines()


def names_in(archive):
    return sorted(ZipFile(io.BytesIO(archive)).namelist())


def download(who, path):
    return who.client.get(path).raise_for_status().content


def list_sessions(teacher):
    """Return the join code of each class and homework, by its path."""
    classes = {f"/api/classes/{each['class']}": each["code"] for each in teacher.ask("GET", "/api/classes")}
    return classes | {f"/api/homework/{each['homework']}": each["code"] for each in teacher.ask("GET", "/api/homework")}


def issue_links(teacher, expected):
    """Return the codes, the presenters' cookies and the personal links that the folder's users could have kept."""
    links = {"codes": list_sessions(teacher), "cookies": {}, "tokens": {}}
    for path in links["codes"]:
        if path.startswith("/api/classes"):
            links["cookies"][path] = dict(teacher.client.post(f"{path}/owner", json={}).raise_for_status().cookies)
        else:
            members = [each["id"] for each in teacher.ask("GET", f"{path}/results")["students"]]
            tokens = [teacher.ask("POST", f"{path}/members/{each}/link", {})["token"] for each in members]
            links["tokens"][f"{path}/back"] = tokens
    if course := expected.get("course"):
        path = course["path"]
        students = [each["id"] for each in course["gradebook"]["students"]]
        tokens = [teacher.ask("POST", f"{path}/students/{each}/link", {})["token"] for each in students]
        links["tokens"][f"{path}/sign-in"] = tokens
    return links


def follow_links(served, links):
    """Return where each link leads a browser that has no cookies."""
    visitor, found = person(served), {}

    def send(method, path, body=None, cookies=None):
        visitor.client.cookies = cookies or {}
        response = visitor.client.request(method, path, json=body)
        return response.status_code, response.json()

    for path, code in links["codes"].items():
        status, page = send("POST", f"{path.rpartition('/')[0]}/look", {"code": code})
        found[f"{path} code"] = f"{status} {pick(page, 'class', 'homework', 'title', 'names')}"
        found[f"{path} as a visitor"] = send("POST", f"{path}/grades", {"form": "totals"})[0]
    for path, cookies in links["cookies"].items():
        found[f"{path} as the presenter"] = send("POST", f"{path}/grades", {"form": "totals"}, cookies)[0]
    for path, tokens in links["tokens"].items():
        for number, token in enumerate(tokens):
            status, page = send("POST", path, {"token": token})
            if path.endswith("/sign-in"):
                page = visitor.ask("GET", path.replace("/sign-in", "/me"))["student"]
            found[f"{path} {number}"] = f"{status} {pick(page, 'you', 'label', 'handed_in')}"
    return found


async def keep_rooms_loaded(session):
    """Load a lecture's rooms again. Otherwise, each further export would load and unload every student's room."""
    for job in list_jobs(session, None):
        await session.load_room(job.room)


def export_session(teacher, path):
    """Return the points and every export of a class or homework."""
    if is_class := path.startswith("/api/classes"):
        teacher.ask("POST", f"{path}/owner", {})
    totals = teacher.ask("POST", f"{path}/grades", {"form": "totals"})
    if is_class:
        teacher.served.run(keep_rooms_loaded(teacher.served.context.lectures.find(path.rpartition("/")[2])))
    found = {
        "points": sorted(pick(each, "student", "id", "lesson", "score", "possible") for each in totals["students"]),
        "settings": pick(totals, "weights", "missing", "expires_at"),
    }
    for lesson in (each["id"] for each in totals["lessons"]):
        for form in (*TABLES, "reports"):
            response = teacher.client.post(
                f"{path}/grades", json={"form": form, "lesson": lesson, "missing": "zero", "keep_higher": False}
            )
            file = response.json()
            if response.is_error:
                found[f"{lesson} {form}"] = file["code"]
            else:
                content = names_in(b64decode(file["content"])) if form == "reports" else lines_of(file)
                found[f"{lesson} {form}"] = [file["name"], *content]
    if not is_class:
        return found | {"archive": names_in(download(teacher, f"{path}/handed-in"))}
    for query in ("names=false", "names=true"):
        rows = csv.DictReader(io.StringIO(download(teacher, f"{path}/gradebook?{query}").decode("utf-8-sig")))
        found[f"details {query}"] = sorted(" ".join(row[name] for name in DETAILS) for row in rows)
        found[f"archive {query}"] = names_in(download(teacher, f"{path}/traces?{query}"))
    return found


def export_course(served, teacher, path):
    """Return every export of a course."""
    courses = served.context.courses
    served.run(courses.gradebook(courses.find(path.rpartition("/")[2])).settle())
    course = teacher.ask("GET", path)
    found = {"expires_at": course["expires_at"]}
    ids = [each["id"] for each in course["assignments"]]
    found["csv"] = lines_of(
        teacher.ask("POST", f"{path}/export", {"form": "csv", "assignments": ids, "missing": "blank"})
    )
    for form in PLATFORM_FORMS:
        # Together, the assignments would need empty cells, which erase grades.
        wanted = {"form": form, "missing": "blank", "keep_higher": False}
        responses = (teacher.client.post(f"{path}/export", json=wanted | {"assignments": [each]}) for each in ids)
        files = [lines_of(each.json()) for each in responses if each.is_success]
        found[form] = [line for lines in files for line in cells_in(lines)] or "bad_grades"
    return found


def cells_in(lines):
    """Return the grades, maximums and feedback in a platform's file, each with its column and student.

    Up to 0.11.0, files also had empty cells, rows without an identifier, feedback columns with gaps, and Moodle's
    unused "Maximum grade". Feedback didn't mention scaling, and Canvas's names had no identifier appended.
    """
    found = []
    for row in csv.DictReader(lines):
        name = row.pop("Student", None) or row.pop("Full name")
        identifiers = [row.pop(title, "") for title in IDENTIFIERS]
        identifier = next(filter(None, identifiers), "")
        row.pop("Maximum grade", None)
        if "Feedback comments" in row:
            row[f"{next(iter(row))} (feedback)"] = row.pop("Feedback comments").partition(" The grade is scaled")[0]
        student = f"{name.removesuffix(f' ({identifier})')} {identifier}".strip()
        if identifier or student == "Points Possible":
            found += [(title, student, cell) for title, cell in row.items() if cell not in ("", "Excused")]
    students = defaultdict(set)
    for title, student, _ in found:
        students[title] |= {student} - {"Points Possible"}
    kept = {
        title
        for title, each in students.items()
        if each and each >= students.get(title.removesuffix(" (feedback)"), each)
    }
    return [" | ".join(each) for each in found if each[0] in kept]


def comparable(exports):
    """Return a session's or course's exports, with the files for platforms as sorted cells."""
    found = dict(exports)
    for key, file in exports.items():
        if key.endswith(PLATFORM_FORMS) and file != "bad_grades":
            name, lines = ([], file) if key in PLATFORM_FORMS else (file[:1], file[1:])
            cells = sorted(lines if " | " in lines[0] else cells_in(lines))
            found[key] = [*name, *cells] if cells else "bad_grades"
    return found


@pytest.mark.slow
@pytest.mark.usefixtures("replay_cache")
@pytest.mark.parametrize("release", RELEASES)
def test_rooms_points_exports_and_links_are_unchanged(release, tmp_path, serve):
    expected, file = unpack(release, tmp_path), Path("tests/golden") / f"exports-{release}.json"
    served = serve(**FOREVER, class_days=3_650)
    teacher = person(served)
    teacher.ask("POST", "/api/instructor", {"key": expected["instructor_key"]})
    is_new = not file.exists() and os.environ.get("RECORD_EXPORTS")
    then = {"links": issue_links(teacher, expected)} if is_new else json.loads(file.read_text(encoding="utf-8"))

    assert list_sessions(teacher) == then["links"]["codes"]
    shown = {path: export_session(teacher, path) for path in then["links"]["codes"]}
    if course := expected.get("course"):
        shown[course["path"]] = export_course(served, teacher, course["path"])
    shown["links"] = follow_links(served, then["links"])

    if is_new:
        file.write_text(json.dumps(then | {"shown": shown}, indent=1) + "\n", encoding="utf-8")
        pytest.skip(f"recorded {file}")
    for path in shown.keys() & ADDED_TRACES.keys():
        pseudonym, *names = ADDED_TRACES[path]
        for query, folder in (("names=false", pseudonym), ("names=true", f"student c ({pseudonym})")):
            for name in names:
                shown[path][f"archive {query}"].remove(f"{folder}/{name}.trace.jsonl")
    for homework in teacher.ask("GET", "/api/homework"):
        # Up to 0.9.0, an archive without traces was empty, so the command could not grade its problems.
        export = then["shown"][f"/api/homework/{homework['homework']}"]
        if homework["has_problems"] and export["points"] and not export["archive"]:
            export["archive"] = ["homework.grading"]
    assert shown.keys() == then["shown"].keys()
    for path, exports in shown.items():
        assert comparable(exports) == comparable(then["shown"][path])
    # These use the rooms that the exports have loaded.
    check_unchanged(expected, served)
    check_gradebooks(served, expected)
