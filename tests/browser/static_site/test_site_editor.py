"""The page on which students write, test and play their own Raft."""

import json
import sys

import pytest
from playwright.sync_api import expect

from app.checking.own_raft.in_process import starter_file
from app.checking.own_raft.stage import STAGES
from app.cli import main
from tests.browser.axe import violations
from tests.browser.conftest import Server, Watch
from tests.browser.course_pages import StudentPage, sign_out
from tests.browser.course_states import create_course
from tests.browser.lab import Lab
from tests.browser.site import REACHED_NOTHING, READY, START_MS, built_site, host, open_context, reaching_out  # noqa: F401 - fixtures
from tests.browser.states import Visitor
from tests.browser.windows import KINDS
from tests.own_raft.faults import FAULTS, WHOLE, on_starter, source

# ruff: noqa: F811
pytestmark = pytest.mark.slow

STARTER = starter_file("my_raft.py")
COMPLETE = on_starter(WHOLE.read_text(encoding="utf-8"))
STUDENT = WHOLE.with_name("student.py").read_text(encoding="utf-8")
IN_INIT = '        self.role = "follower"  # or "candidate" or "leader"\n'
LINE = STARTER[: STARTER.index(IN_INIT)].count("\n") + 2
"""The line at which `with_code` inserts."""
LAPTOP = {"width": 1366, "height": 768}
MIN_CODE_LINES = 7


def with_code(code):
    """Return the starter with more code in its `__init__`."""
    return STARTER.replace(IN_INIT, IN_INIT + "".join(f"        {line}\n" for line in code.splitlines()))


class Editor:
    def __init__(self, page, url):
        self.page = page
        page.goto(url)
        page.wait_for_selector(READY)
        self.status = page.locator("#status")
        self.failure = page.locator(".own-failure[open]")
        self.lab = page.frame_locator(".own-cluster:visible")
        self.marked = page.locator("#source .cm-line:has(.cm-lintRange-error)")

    @property
    def code(self):
        return self.page.locator("#source").evaluate("(editor) => editor.value")

    def write(self, code):
        self.page.locator("#source .cm-content").click()
        self.page.keyboard.press("Control+a")
        self.page.keyboard.insert_text(code)
        assert self.code == code

    def test(self, code, last_stage="liveness"):
        self.write(code)
        self.page.locator("#last-stage").select_option(last_stage)
        self.page.get_by_role("button", name="Test", exact=True).click()

    def download(self, button, folder):
        with self.page.expect_download() as download:
            self.page.get_by_role("button", name=button, exact=True).last.click()
        return Lab(self.page).save(download.value, folder)


@pytest.fixture(scope="module")
def shared(browser, host):
    with open_context(browser, watch := Watch(), viewport=LAPTOP) as context:
        yield Editor(context.new_page(), f"{host.url}/own-raft.html"), watch


@pytest.fixture
def editor(shared):
    """Return the page that the tests share, because Python takes seconds to start."""
    opened, watch = shared
    watch.errors.clear()
    yield opened
    opened.page.set_viewport_size(LAPTOP)
    assert (watch.errors, watch.strangers) == ([], [])


def test_the_starter_fails_with_the_first_instruction_and_runs_in_a_terminal(browser, watch, host, tmp_path):
    with open_context(browser, watch) as context:
        editor = Editor(page := context.new_page(), f"{host.url}/own-raft.html")
        assert editor.code == STARTER
        page.locator("#source .cm-content").click()
        page.keyboard.press("Control+Enter")
        expect(editor.failure).to_contain_text("In __init__, call self.set_timer(election=self.election_timeout)")
        expect(editor.status).to_have_text("Stopped at the first failure.")
        page.get_by_role("button", name="Run all checks").click()
        expect(editor.status).to_have_text("0 of 8 stages passed.")
        assert editor.code == STARTER
        page.locator(".own-stages").get_by_role("button", name="replication").click()
        brief = page.locator(".own-brief[open]")
        expect(brief.get_by_role("link", name="Log matching")).to_have_attribute("href", "./handbook/log-matching.html")
        expect(brief.locator("summary").first).to_be_in_viewport()
        expect(brief.locator("pre").first).to_be_hidden()
        brief.locator(".own-hint summary").first.click()
        expect(brief.locator("pre").first).to_contain_text("def term_at")
        assert violations(page) == []

        editor.test(with_code("self.set_timer(election=self.election_timeout)"), "talk")
        expect(editor.status).to_have_text("1 of 1 stage passed.")
        expect(page.get_by_text("The previous failure is gone.")).to_be_visible()
        page.locator("#guide summary").click()
        program = editor.download("my_raft.py", tmp_path)
        editor.download("protocol.py", tmp_path)
        assert main(["test", "--stage", "talk", sys.executable, str(program)]) == 0
        source = json.loads(editor.download("Download the report", tmp_path).read_bytes())["source"]
        assert source == {name: (tmp_path / name).read_text(encoding="utf-8") for name in ("my_raft.py", "protocol.py")}


def test_code_is_saved_as_it_is_typed_and_never_runs_by_itself(browser, watch, host):
    with open_context(browser, watch) as context:
        first, second = context.new_page(), context.new_page()
        for page in (first, second):
            page.goto(f"{host.url}/own-raft.html")
        first.locator("#source .cm-content").click()
        first.keyboard.press("Control+Home")
        first.keyboard.type("# mine\n")
        expect(second.locator("#source .cm-line").first).to_have_text("# mine")
        second.close()

        editor = Editor(first, f"{host.url}/own-raft.html?code=print(1)#test&source=print(1)")
        assert editor.code == f"# mine\n{STARTER}"
        expect(first.locator("#output, #status")).to_have_text(["", ""])
        first.once("dialog", lambda dialog: dialog.accept())
        first.get_by_role("button", name="Start again").click()
        assert editor.code == STARTER
        first.locator("#source .cm-content").press("Control+z")
        assert editor.code == f"# mine\n{STARTER}"

        first.once("dialog", lambda dialog: dialog.accept())
        first.get_by_role("button", name="Start again").click()
        first.reload()
        first.get_by_label("Earlier code").select_option(index=1)
        assert editor.code == f"# mine\n{STARTER}"


@pytest.mark.timeout(1_800)
@pytest.mark.parametrize(("last_stage", "count"), [("election", 2), ("liveness", 8)])
@pytest.mark.ci_sample("election-2")
def test_a_complete_solution_passes_its_stages_and_its_report_is_graded(editor, last_stage, count, tmp_path, capsys):
    editor.test(COMPLETE, last_stage)
    expect(editor.status).to_contain_text("stages passed", timeout=1_700_000)
    expect(editor.status).to_have_text(f"{count} of {count} stages passed.")
    expect(editor.page.locator("[data-state=passed]")).to_have_count(count)
    report = editor.download("Download the report", tmp_path)
    assert [stage["state"] for stage in json.loads(report.read_text())["stages"]] == ["passed"] * count
    assert main(["grade", "--tests", "--format", "json", str(report)]) == 0
    (student,) = json.loads(capsys.readouterr().out)["students"]
    assert 0 < student["score"] <= student["possible"]
    assert (student["score"] == student["possible"]) == (count == len(STAGES))


def test_a_forgotten_vote_is_shown_in_the_lab_beside_figure_2(editor):
    editor.test(on_starter(source(next(fault for fault in FAULTS if fault.name == "forgets_vote"))))
    expect(editor.failure.locator("summary").first).to_contain_text("persistence", timeout=START_MS)
    expect(editor.failure.locator(".own-says")).to_contain_text("vote")
    expect(editor.lab.locator(".node")).to_have_count(3)
    expect(editor.lab.locator("#inspector")).to_contain_text("S3 restarted")
    expect(editor.lab.locator(".played thead")).to_contain_text("The paper")
    expect(editor.failure.locator("dl").first).to_contain_text("Figure 2")
    expect(editor.failure.locator("dl").first).to_be_in_viewport(ratio=1)
    expect(editor.lab.locator(".played .differs > *")).to_have_text(["votedFor", "none", "S1"])
    editor.write(STARTER)
    expect(editor.page.locator(".own-status")).to_have_text(
        "Stopped at the first failure. The code has changed since then."
    )

    editor.page.get_by_role("button", name="Play", exact=True).click()
    expect(editor.page.frame_locator("#cluster iframe").locator(".node")).to_have_count(5, timeout=START_MS)
    expect(editor.failure).to_be_hidden()
    editor.page.get_by_role("button", name="Stop").click()
    expect(editor.failure).to_be_visible()
    expect(editor.page.locator("#cluster iframe")).to_have_count(0)


def test_the_verdict_and_the_code_are_in_view_in_any_window(editor, windows):
    page = editor.page
    lines = page.locator("#source .cm-line")
    editor.write(with_code("self.set_timer(election=self.election_timeout)"))
    page.locator("#last-stage").select_option("election")
    for width, height in [(320, 560), *map(windows.draw, KINDS)]:
        page.set_viewport_size({"width": width, "height": height})
        page.evaluate("scrollTo(0, 0)")
        expect(page.locator("#test")).to_be_in_viewport(ratio=1)
        page.locator("#test").click()
        expect(editor.status).to_have_text("Stopped at the first failure.", timeout=START_MS)
        expect(editor.lab.locator(".node").first).to_be_attached()
        for part in ("#test", "#status", ".own-failure[open] > summary", ".own-steps > p", ".debug-bar"):
            expect(page.locator(part).first).to_be_in_viewport(ratio=0.99)
        expect(page.locator("#source")).to_be_in_viewport(ratio=0.99)
        heights = lines.evaluate_all("(all) => all.map((line) => line.offsetHeight)")
        assert page.locator("#source").bounding_box()["height"] >= MIN_CODE_LINES * min(heights)
        assert page.evaluate("document.documentElement.scrollWidth") == width
        if width >= 1280:
            starter = lines.filter(has_not_text="self.set_timer").and_(page.locator(":not([data-note])"))
            assert max(starter.evaluate_all("(all) => all.map((line) => line.offsetHeight)")) < 1.5 * min(heights)


def test_a_failure_opens_in_the_handler_with_the_mistake_and_a_variable_leads_to_its_line(editor):
    page, mistake = editor.page, "self.match[sender] = self.last()"
    current, variable = page.locator("#source .cm-line.current"), page.locator("[data-variable=match]")
    editor.test(STUDENT.replace('self.match[sender] = max(self.match[sender], m["matchIndex"])', mistake))
    expect(page.locator("#source .cm-line.changed", has_text=mistake)).to_be_in_viewport(timeout=START_MS)
    expect(page.locator(".debug-input")).to_contain_text("AppendEntriesReply from")
    expect(editor.lab.locator("#time")).to_be_in_viewport(ratio=0.9)
    expect(editor.lab.locator(".msgcard")).not_to_contain_text("conflictTerm")
    expect(page.locator("[data-variable=log] small").first).to_have_text("1")
    expect(variable.locator("ins")).to_be_visible()
    variable.click()
    expect(current).to_have_text(mistake)
    assert violations(page) == []

    page.locator("[data-variable=votes]").click()
    expect(current).to_have_text("self.votes.add(sender)")
    position = page.locator(".debug-bar").get_attribute("data-position")
    expect(editor.lab.locator(".ev-h .num").first).to_have_text(f"Event {position}")
    editor.lab.get_by_role("button", name="Previous event").click()
    expect(current).to_have_count(0)
    expect(page.locator(".debug-input")).not_to_contain_text("RequestVoteReply")

    editor.write(STUDENT)
    page.get_by_role("button", name="Play from here").click()
    expect(page.frame_locator("#cluster iframe").locator(".node.leader")).to_be_attached(timeout=START_MS)
    page.locator(".debug-bar").get_by_role("button", name="S1").click()
    page.locator("[data-variable=servers]").click()
    expect(current).to_contain_text('start["servers"]')
    page.get_by_role("button", name="Stop").click()


@pytest.mark.parametrize(
    ("code", "says"),
    [
        ("start['nothing']", "KeyError: 'nothing'"),
        ("if True print", "SyntaxError"),
        ("while True: pass", "endless loop"),
    ],
)
def test_a_mistake_marks_its_line(editor, code, says):
    editor.test(with_code(code))
    expect(editor.failure).to_contain_text(says, timeout=START_MS)
    expect(editor.failure).to_contain_text(f"line {LINE}")
    expect(editor.marked).to_have_text(code)
    assert editor.code == with_code(code)


def test_a_loop_that_ignores_its_interruption_is_stopped_with_the_code_intact(editor):
    stubborn = with_code("import itertools\nsum(itertools.repeat(0))")
    editor.test(stubborn)
    expect(editor.status).to_contain_text("Your code was stopped", timeout=START_MS)
    assert editor.code == stubborn
    editor.test(STARTER, "talk")
    expect(editor.failure).to_contain_text("self.set_timer", timeout=START_MS)


def test_play_runs_the_code_as_a_cluster_that_can_be_crashed_and_cut(editor):
    handler = "    def on_request(self, command):\n"
    editor.write(COMPLETE.replace(handler, f"{handler}        1 / 0\n") + "print('started')\n")
    editor.page.get_by_role("button", name="Play", exact=True).click()
    leader = editor.lab.locator(".node.leader:not(.down)")
    name = leader.get_attribute("data-server")
    editor.lab.locator(f'[data-server="{name}"] > .hit').click()
    editor.lab.get_by_role("menuitem", name="Crash").click()
    expect(editor.lab.locator(f'.node.leader:not([data-server="{name}"])')).to_be_attached()
    follower = editor.lab.locator(".node.follower:not(.down)").first.get_attribute("data-server")
    editor.lab.locator(f'[data-server="{follower}"] > .hit').click()
    editor.lab.get_by_role("menuitem", name="Cut off").click()
    expect(editor.lab.locator(f'[data-region="{follower}"]')).to_be_attached()
    editor.lab.locator("#client .write").click()
    expect(editor.marked).to_have_text("1 / 0")
    expect(editor.page.locator("#error")).to_contain_text("ZeroDivisionError")
    expect(editor.page.locator("#printed")).to_contain_text("S5  started")


def test_a_server_offers_the_page_and_the_code_cannot_reach_it(browser, built_site, tmp_path):
    server = Server(tmp_path, "--site-dir", built_site)
    try:
        with open_context(browser, Watch()) as context:
            lab = Lab(context.new_page()).open(f"{server.url}/lab?lesson=capstone&scenario=write-it")
            link = lab.lesson.get_by_role("link", name="write it in your browser").get_attribute("href")
            editor = Editor(lab.page, server.url + link)
            expect(lab.page.locator(".mainnav").get_by_role("link", name="Teach")).to_have_attribute(
                "href", "/classroom"
            )
            editor.test(reaching_out(server.url))
            expect(editor.failure).to_contain_text(REACHED_NOTHING)
            editor.test(with_code("self.set_timer(election=self.election_timeout)"), "election")
            expect(editor.lab.locator(".node").first).to_be_attached()
            lab.page.get_by_role("link", name="Practice").click()
            lab.page.wait_for_url(f"{server.url}/practice")
    finally:
        server.stop()
    requests = (tmp_path / "journal").read_text()
    assert "/own-raft" in requests
    assert "from-student" not in requests


def test_code_leaves_the_screen_with_its_author_and_comes_back_with_them(browser, built_site, tmp_path):
    server = Server(tmp_path, "--site-dir", built_site)
    try:
        with open_context(browser, Watch()) as context:
            student = StudentPage(context.new_page())
            course = f"/courses/{create_course(Visitor(student.page, server))}"
            student.page.goto(f"{server.url}{course}/me")
            student.identify("Amara Diallo")
            link = context.request.get(f"{server.url}/api{course}/me/link").json()["path"]
            editor = Editor(context.new_page(), f"{server.url}/own-raft")
            editor.write("# by Amara")
            code = editor.page.locator("#source")

            sign_out(student.page)
            expect(code).to_have_js_property("value", STARTER)
            student.identify("Ben Kowalski")
            editor.write("# by Ben")
            student.page.goto(server.url + link)
            expect(code).to_have_js_property("value", "# by Amara")
    finally:
        server.stop()


def test_without_a_site_the_capstone_says_how_to_get_the_editor(page, server):
    lab = Lab(page).open(f"{server.url}/lab?lesson=capstone&scenario=write-it")
    expect(lab.lesson).to_contain_text("write your own Raft")
    page.goto(server.url + lab.lesson.get_by_role("link", name="in your browser").get_attribute("href"))
    expect(page.locator("#preparation")).to_contain_text("serve --editor")
    expect(page.locator(".mainnav [aria-current]")).to_have_text("Your Raft")
    expect(page.locator(".own-brief")).to_have_count(len(STAGES))
    assert violations(page) == []
