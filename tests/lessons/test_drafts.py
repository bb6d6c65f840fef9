"""The editor's drafts: problems, the files that are written, and archives."""

import gc
import io
import re
import signal
import time
import zipfile
from contextlib import suppress
from types import SimpleNamespace

import pytest

from app.common.wire.material import MAX_ARCHIVE_BYTES, MAX_FILES, Draft, LessonFolder
from app.learning.lesson_tools.rehearsal import play_to_end_of
from app.learning.lesson_tools.trial import solve
from app.learning.lessons.document import feedback
from app.learning.lessons.history import read_revision
from app.learning.lessons.render import plain_html
from app.teaching.drafts import archive, jobs
from tests.courses.material import draft

HOSTILE = [
    "<img src=x onerror=alert(1)> &amp; *a* _b_ `c` \\",
    ":::",
    "::: goal evil",
    "```",
    "---",
    "1. [Crash](javascript:x) [Note] # 是",
    "points: 100 \"a' &x *x !!python/none",
    "=HYPERLINK(1)",
]


def problems_of(content):
    return {(each["field"], str(each["says"])) for each in jobs.review(Draft.model_validate(content))["problems"]}


def lesson_of(content):
    return read_revision(jobs.build(Draft.model_validate(content), "mine", must_pass=True))


def zipped(files, method=zipfile.ZIP_DEFLATED):
    content = io.BytesIO()
    with zipfile.ZipFile(content, "w", method) as file:
        for name, text in files.items():
            file.writestr(name, text)
    return content.getvalue()


def test_all_problems_are_reported_at_once_each_at_its_field():
    content = draft()
    step = content["steps"][0]
    content["title"], step["text"] = "", "word " * 50 + "§5.9"
    step["buttons"].append({"label": "[Again]", "script": "crash S3", "wait_ms": 0})
    step["goals"] += [{"text": "a", "condition": each} for each in ("S1.up", "not S2.up", "S3.down", "S7.up")]
    step["question"] |= {"answer": 1, "prompt": " "}
    found = problems_of(content)
    assert {field.removeprefix("steps.0.") for field, _ in found} == {
        *("title", "buttons.3.label", "buttons.3.script"),
        *(f"goals.{at}.condition" for at in (1, 2, 3, 4)),
        *("question.prompt", "question.answer"),
    }
    says = "Students who answer “No” will be marked wrong, because “Yes” is what happens."
    assert ("steps.0.question.answer", says) in found
    assert jobs.build(Draft.model_validate(content), "preview", must_pass=False)


def test_long_texts_and_unknown_sources_only_warn():
    content = draft()
    content["steps"][0]["text"] = "word " * 50 + "§5.9"
    review = jobs.review(Draft.model_validate(content))
    assert (review["problems"], [each["field"] for each in review["warnings"]]) == ([], ["steps.0.text"] * 2)


@pytest.mark.slow
@pytest.mark.parametrize("crash", ["crash S3", "crash S2; crash S3"])
def test_every_offered_question_and_goal_can_be_published(crash):
    content = draft()
    step = content["steps"][0]
    step["buttons"][1]["script"] = crash
    offers = jobs.review(Draft.model_validate(content))["steps"][0]
    assert [each["prompt"] for each in offers["questions"]] == [
        "Will the write x = 1 commit?",
        "Who will lead after this step?",
    ]
    assert offers["questions"][0]["answer"] == (crash != "crash S3")
    step["goals"] = [{"text": "Done", "condition": condition} for condition in offers["goals"]]
    for question in offers["questions"]:
        step["question"] = question | {"options": [each | {"feedback": "So."} for each in question["options"]]}
        assert problems_of(content) == set()


def test_a_fixed_answer_is_right_also_in_a_step_that_only_waits():
    content = draft()
    question = content["steps"][0]["question"] | {"is_fixed": True, "answer": 1}
    wait = {"label": "Wait", "script": "", "wait_ms": 3_000}
    content["steps"].append({"title": "Later", "text": "Go on.", "buttons": [wait], "goals": [], "question": question})
    progress = solve(lesson_of(content).scenarios[0]).progress
    assert [answer.came_true for answer in progress.given] == ["a", "b"]
    assert progress.points == progress.possible_points == 2


@pytest.mark.parametrize("scripts", [[], [""], ["", "crash S1"]])
def test_no_question_is_offered_that_random_timers_decide(scripts):
    content = draft()
    content["steps"][0]["buttons"] = [{"label": "Go", "script": each, "wait_ms": 9_000} for each in scripts]
    assert jobs.review(Draft.model_validate(content))["steps"][0]["questions"] == []


def with_figure(*notes, conclusion="Two of three are enough."):
    content = draft()
    notes = [{"target": target, "text": text} for target, text in notes]
    content["steps"][0]["figure"] = {"notes": notes, "conclusion": conclusion}
    return content


@pytest.mark.slow
@pytest.mark.parametrize(
    ("ends_by", "wait_ms", "then_asks", "settings"),
    [
        ("question", 2_345, True, ""),
        ("question", 2_500, True, " latency=100ms fsync=10ms"),
        ("goal", 2_345, False, ""),
        ("goal", 2_345, True, ""),
        ("goal", 25_000, False, ""),
    ],
)
def test_a_figure_is_at_the_end_of_the_last_button(ends_by, wait_ms, then_asks, settings):
    content = with_figure(("S3", "S3 is down."), ("S1:2", "Two servers have it."))
    content["setup"] += settings
    step = content["steps"][0]
    step["buttons"][1:] = [step["buttons"][2] | {"wait_ms": 0}, step["buttons"][1] | {"wait_ms": wait_ms}]
    if then_asks:
        wait = {"label": "Wait", "script": "", "wait_ms": 3_000}
        content["steps"].append(step | {"buttons": [wait], "goals": [], "figure": None})
    if ends_by == "goal":
        step["question"] = None
    (scenario,) = lesson_of(content).scenarios
    trial = play_to_end_of(scenario, 0)
    figure = trial.progress.figures[0]
    assert figure.position == trial.branch.last_position
    assert trial.branch.now_us <= (4_000 + wait_ms) * 1_000 < trial.session.next_due_us(trial.branch)
    assert [(note.targets, note.says) for note in figure.notes] == [
        (("S3",), "S3 is down."),
        (("S1:2",), "Two servers have it."),
    ]
    assert plain_html(scenario.steps[0].reveal) == "Two of three are enough."


def test_the_problems_of_a_figure_are_reported_and_it_can_still_be_previewed():
    content = with_figure(("S1:9", "{x}"), ("S2", " "), conclusion="word " * 46)
    assert {field for field, _ in problems_of(content)} == {"steps.0.figure.notes.0.target"}
    assert jobs.build(Draft.model_validate(content), "preview", must_pass=False)


@pytest.mark.parametrize("text", [*HOSTILE, "~~~", "{x} {leader}"])
def test_a_note_and_a_conclusion_stay_text(text):
    content = Draft.model_validate(with_figure(("S1", text), conclusion=text))
    (step,) = read_revision(jobs.build(content, "mine", must_pass=False)).scenarios[0].steps
    assert [note.says for note in step.figure.notes] == [text]
    assert plain_html(step.reveal) == text


def test_a_draft_that_was_stored_without_figures_opens():
    content = draft()
    (step,) = content["steps"]
    del step["figure"], step["question"]["asked_after"], step["buttons"][0]["run"]
    assert Draft.model_validate(content) == Draft.model_validate(draft())


@pytest.mark.parametrize("is_ordered", [False, True])
def test_a_draft_can_keep_the_order_of_its_answers(is_ordered):
    content = draft()
    content["steps"][0]["question"]["is_ordered"] = is_ordered
    stored = Draft.model_validate(content)
    (scenario,) = read_revision(jobs.build(stored, "mine", must_pass=False)).scenarios
    assert scenario.questions[0].is_ordered == is_ordered


@pytest.mark.parametrize("text", HOSTILE)
def test_typed_text_stays_text(text):
    content = draft()
    step, label = content["steps"][0], text.replace("[", "").replace("]", "")
    content["title"] = content["summary"] = step["title"] = step["goals"][0]["text"] = step["question"]["prompt"] = text
    step["text"], step["buttons"][0]["label"] = f"{text}\n{text}\r\n[x]{{crash S1}}", label
    step["question"]["options"][0] |= {"text": text, "feedback": text}
    assert jobs.upload(jobs.download(Draft.model_validate(content))[1]).model_dump() == content
    lesson = read_revision(jobs.build(Draft.model_validate(content), "mine", must_pass=False))
    (scenario,) = lesson.scenarios
    (read,) = scenario.steps
    said = [lesson.title, lesson.summary, scenario.title, read.title, read.goals[0].title, read.question.prompt]
    assert {*said, read.question.options[0].says, feedback(solve(scenario).progress.given[0])} == {text}
    assert read.text.split("\n") == [text, text, "[x]{crash S1}", label, "Crash S3", "Write x = 1"]
    assert plain_html(read.html).startswith(text)
    assert not any(tag in read.html for tag in ("<img", "<a", "<em", "<code", "<hr"))
    assert (len(read.acts), len(read.goals), read.question.points) == (3, 2, 1)


@pytest.mark.parametrize("script", ['client c1 put x "}; crash S1"', "crash S1\nexpect leader = S9", "run 9s"])
def test_a_button_cannot_smuggle_in_script(script):
    content = draft()
    content["steps"][0]["buttons"][1]["script"] = script
    assert "steps.0.buttons.1.script" in dict(problems_of(content))


@pytest.mark.parametrize(("title", "name"), [('../../"a"\r\nB.exe', "01-a-b-exe.zip"), ("选举", "01-lesson.zip")])
def test_the_file_name_is_safe_ascii(title, name):
    assert jobs.download(Draft.model_validate(draft() | {"title": title}))[0] == name


def test_an_option_that_is_true_from_the_start_is_reported():
    folder = archive.unpack(jobs.download(Draft.model_validate(draft()))[1])
    path = "01-scenario/scenario.md"
    text = folder.files[path].replace("::: vote", "::: predict")
    text = re.sub(r"when: events.*\n", "", text).replace("::: option a\n", "::: option a\nwhen: committed.x = 1\n")
    folder.files[path] = text.replace("::: option b\n", "::: option b\nwhen: committed.x = none\n")
    uploaded = jobs.upload(archive.pack(folder))
    assert uploaded == folder
    (problem,) = jobs.review(uploaded)["problems"]
    assert problem["field"] == f"files.{path}"
    assert "students who answer a will be marked wrong; give that option when: otherwise" in problem["says"]


@pytest.mark.parametrize(
    ("content", "says"),
    [
        (b"PK not a ZIP", "isn't a readable ZIP file"),
        (zipped({"01-a/lesson.md": "x"}, zipfile.ZIP_BZIP2), "isn't a readable ZIP file"),
        (zipped({"01-a/scenario.md": ""}), "exactly one lesson"),
        (zipped({"01-a/lesson.md": "", "01-a/../../x": ""}), "is outside"),
        (zipped({"01-a/lesson.md": "", "notes.txt": ""}), "is outside"),
        (zipped({"01-a/lesson.md": "", "01-a/x.png": b"\x89PNG\xff"}), "isn't UTF-8"),
        (zipped({"01-a/lesson.md": "0" * 20 * MAX_ARCHIVE_BYTES}), "at most 100 files"),
        (zipped({f"01-a/{number}": "" for number in range(MAX_FILES + 1)}), "at most 100 files"),
    ],
    ids=["no zip", "method", "no lesson", "parent", "beside", "binary", "size", "count"],
)
def test_a_bad_archive_is_refused(content, says):
    result, reason = jobs.run_job(jobs.upload, content)
    assert result is None
    assert says in reason


@pytest.fixture
def no_garbage_collection():
    """Keep the time limit from interrupting a finalizer of earlier tests' garbage, which pytest would report."""
    gc.disable()
    yield
    gc.enable()


@pytest.mark.usefixtures("no_garbage_collection")
def test_a_job_is_stopped_even_if_the_first_interruption_is_lost(monkeypatch):
    def spin():
        until = time.process_time() + 10
        while time.process_time() < until:
            pass

    def job():
        with suppress(BaseException):
            spin()
        spin()

    monkeypatch.setattr(jobs, "MAX_PROCESSOR_S", 0.1)
    assert "too long to simulate" in jobs.run_job(job)[1]


@pytest.mark.usefixtures("no_garbage_collection")
@pytest.mark.parametrize("system", ["this one", "without timer signals"])
def test_an_endless_solution_is_stopped(monkeypatch, system):
    if system != "this one":
        monkeypatch.setattr(jobs, "signal", SimpleNamespace(signal=signal.signal, SIGTERM=signal.SIGTERM))
    folder = archive.unpack(jobs.download(Draft.model_validate(draft()))[1])
    files = folder.files | {"01-scenario/solution.raft": "step 1000000\n" * 100}
    monkeypatch.setattr(jobs, "MAX_PROCESSOR_S", 0.2)
    result, reason = jobs.run_job(jobs.review, LessonFolder(name=folder.name, files=files))
    assert result is None
    assert "too long to simulate" in reason
