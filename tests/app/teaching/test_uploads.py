"""The routes behind the page Grade traces give the grades of `orbital-raft grade`."""

import io
import zipfile
from hashlib import sha256

import pytest

from app.cli import main
from app.teaching.grading.uploads import files
from tests.app.classmates import instructor, person
from tests.grading.sessions import FIRST, LESSON, changed, current_session, signed, wrong
from tests.grading.test_archive_names import archive
from tests.grading.uploads import PART, export, upload

SECOND = "split-votes"


@pytest.fixture
def served(serve):
    return serve()


def points_in(grades):
    return {each["name"]: each["points"] for each in grades["students"]}, grades["possible"]


def canvas_download(key):
    """Return the archive of four students. Ben has first answered wrongly, Cleo has edited, and Dev has no key."""
    first_try = changed(current_session("Ben", choose=wrong), "answer", answered_s=1)
    traces = {
        "ada_1_10_a.trace.jsonl": signed(current_session("Ada"), key),
        "ada_1_11_b.trace.jsonl": signed(current_session("Ada", SECOND), key),
        "ben_2_20_a.trace.jsonl": signed(first_try, key),
        "ben_2_21_b.trace.jsonl": signed(changed(current_session("Ben"), "answer", answered_s=2), key),
        "cleo_3_30_a.trace.jsonl": signed(current_session("Ada"), key).replace(b'"Ada"', b'"Cleo"'),
        "dev_4_40_a.trace.jsonl": current_session("").encode(),
        "dev_4_41_essay.pdf": b"%PDF",
    }
    content = io.BytesIO()
    with zipfile.ZipFile(content, "w") as archive:
        for name, trace in traces.items():
            archive.writestr(name, trace)
    return content.getvalue(), first_try


@pytest.mark.slow
def test_a_student_whose_name_in_an_archive_is_not_utf_8_gets_no_grade(served):
    teacher, content = instructor(served), io.BytesIO()
    with zipfile.ZipFile(content, "w") as archive:
        archive.writestr("Jo_o.trace.jsonl", current_session(""))
    path = upload(teacher, {"class.zip": content.getvalue().replace(b"Jo_o.", "João.".encode("cp850"))})
    for method, route, body in [
        ("GET", "grades", None),
        ("GET", "report/0", None),
        ("POST", "export", {"form": "csv"}),
    ]:
        says = teacher.ask(method, f"{path}/{route}?layout=files&unsigned=100&scenario=all", body, 422)["says"]
        assert ("aren't UTF-8" in says, "Unpack the archive" in says) == (True, True)


@pytest.mark.slow
def test_a_name_that_is_not_utf_8_and_identifies_nobody_is_graded(served):
    teacher, own = instructor(served), archive("gbk", {"作业.trace.jsonl": current_session("")})
    path = upload(teacher, {"class.zip": archive("utf-8", {"Zoë.zip": own})})
    assert [each["name"] for each in teacher.ask("GET", f"{path}/grades?layout=folders")["students"]] == ["Zoë"]


@pytest.mark.slow
@pytest.mark.on_two_servers
def test_an_upload_gets_the_grades_and_files_of_the_command(served, tmp_path, capsys):
    teacher, key = instructor(served), served.context.signer.key
    content, first_try = canvas_download(key)
    path = upload(teacher, {"submissions.zip": content})

    grades = teacher.ask("GET", f"{path}/grades")
    assert (grades["layout"], grades["students"], grades["possible"]) == ("canvas", [], 705)
    assert {each["choice"] for each in grades["open_choices"]} == {"layout", "unsigned", "scenarios", "problems"}
    assert teacher.ask("POST", f"{path}/export", {"form": "csv"}, 409)["where"] == "layout"
    only_first = f"layout=canvas&problems=0&scenario={LESSON}/{FIRST}"
    grades = teacher.ask("GET", f"{path}/grades?{only_first}")
    assert points_in(grades) == ({"ada": 15, "ben": 14, "cleo": 0, "dev": 0}, 15)
    counted = {each["id"]: (each["students"], each["counts"]) for each in grades["scenarios"] if each["students"]}
    assert counted == {f"{LESSON}/{FIRST}": (4, True), f"{LESSON}/{SECOND}": (1, False)}
    assert grades["students"][3]["scenarios"][f"{LESSON}/{FIRST}"]["notes"][0].startswith(
        "Not verified: the trace is unsigned"
    )
    assert [(each["file"].split(" > ")[1], each["says"][:27]) for each in grades["unused"]] == [
        ("cleo_3_30_a.trace.jsonl", "Not verified: the signature"),
        ("dev_4_40_a.trace.jsonl", "Not verified: the trace is "),
        ("dev_4_41_essay.pdf", "This isn't a trace and does"),
    ]
    # The wrong answer's replay is that of the first try, although the report shows the better one.
    ((answer,),) = (each["wrong"] for each in grades["questions"])
    assert answer["replay"] == sha256(signed(first_try, key).strip()).hexdigest()
    cell = grades["students"][answer["student"]]["scenarios"][f"{LESSON}/{FIRST}"]
    report = teacher.client.get(f"{path}/report/{cell['report']}?{only_first}").text
    assert f'href="../runs/{cell["replay"]}#event=' in report
    assert cell["replay"] != answer["replay"]

    chinese = teacher.client.get(f"{path}/grades", headers={"Accept-Language": "zh-CN"}).json()["scenarios"][0]
    translated = served.context.catalogue.spoken("zh-CN").lesson(LESSON)
    assert (chinese["lesson"], chinese["title"]) == (translated.title, translated.scenario(FIRST).title)
    assert chinese["title"] != grades["scenarios"][0]["title"]

    for query, unsigned in {"": 0, "unsigned=40": 6, "unsigned=100": 15}.items():
        found = points_in(teacher.ask("GET", f"{path}/grades?{only_first}&{query}"))
        assert found == ({"ada": 15, "ben": 14, "cleo": unsigned, "dev": unsigned}, 15)

    roster = "name,id,email\nada,S1,ada@example.edu\n"
    for name, written in {"submissions.zip": content, "key": key, "roster.csv": roster.encode()}.items():
        (tmp_path / name).write_bytes(written)
    (tmp_path / "rubric.yaml").write_text("unsigned: 40", encoding="utf-8")
    options = {"--key": "key", "--roster": "roster.csv", "--rubric": "rubric.yaml"}
    command = [f"{option}={tmp_path / name}" for option, name in options.items()]
    command += [str(tmp_path / "submissions.zip"), "--names", "--workers=1", "--lesson", LESSON, "--scenarios", FIRST]
    assert main(["grade", *command, "--from=canvas", "--problems=0", "--format", "json"]) == 0
    assert export(teacher, path, f"{only_first}&unsigned=40", "json", roster=roster).decode() == capsys.readouterr().out
    only_first += "&unsigned=0"
    assert b"ada,S1,ada@example.edu,34," in export(
        teacher, path, f"{only_first}&scenario={SECOND}", "moodle-csv", roster=roster, keep_higher=False
    )
    refused = teacher.ask("POST", f"{path}/export?{only_first}", {"form": "moodle-csv"}, 422)
    assert (refused["code"], refused["needs"]) == ("bad_export", "gradebook")
    reports = zipfile.ZipFile(io.BytesIO(export(teacher, path, only_first, "html")))
    assert reports.namelist() == ["ada.html", "ben.html", "cleo.html", "dev.html"]

    stranger = person(served)
    for route in ("", "/grades", "/report/0", f"/runs/{cell['replay']}"):
        assert stranger.refused("GET", path + route) == (403, "instructor_only")
    teacher.ask("DELETE", path)
    assert teacher.refused("GET", f"{path}/grades") == (404, "unknown_upload")
    assert not [file for each in served.contexts for file in each.settings.data_dir.glob("uploads/*")]


def test_files_are_refused_before_they_are_sent_and_deleted_when_they_expire(served):
    teacher, uploads, folder = instructor(served), served.context.uploads, served.data_folder() / "uploads"
    sizes = {"a/ada.jsonl": 3, "video.mp4": 33 * files.MB, "all.zip": 300 * files.MB, "more.zip": 300 * files.MB}
    sizes |= {"../escape": 1, "a/./ada.jsonl": 1, "x" * 300: 1}
    announced = {"files": [{"path": path, "size": size} for path, size in sizes.items()]}
    assert person(served).refused("POST", "/api/uploads", announced) == (403, "instructor_only")
    status = teacher.ask("POST", "/api/uploads", announced, 201)
    assert status["accepted"] == [0, 2]
    assert [(each["file"], each["says"]) for each in status["refused"][:2]] == [
        ("video.mp4", "Refused: the file is larger than 32 MB."),
        ("more.zip", "Refused: with this file, the upload would be larger than 512 MB."),
    ]
    assert sorted(each.name for each in folder.glob("*/upload/**/*") if each.is_file()) == ["ada.jsonl", "all.zip"]

    path = f"/api/uploads/{status['id']}"
    for place, expected in (("0", 200), ("0", 200), ("0?offset=2", 409), ("2?offset=1", 409), ("1", 409)):
        assert teacher.client.put(f"{path}/files/{place}", content=b"ab", headers=PART).status_code == expected
    assert teacher.refused("POST", f"{path}/start", {}) == (409, "incomplete")
    assert teacher.refused("GET", f"{path}/grades") == (409, "not_graded")

    # A killed server has just left one folder, and another server on this machine is using the other.
    (folder / "left" / files.INNER_FOLDER).mkdir(parents=True)
    in_use = files.UploadedFiles(folder / "in-use", [("ada.jsonl", 1)])
    uploads.find(status["id"]).expires_at = 0
    assert teacher.refused("GET", path) == (404, "unknown_upload")
    served.run(uploads.tidy())
    assert [each.name for each in folder.iterdir()] == ["in-use"]
    in_use.delete()
