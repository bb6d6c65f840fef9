"""The static site, served as plain files below a path."""

import json
import re
import shutil
from html.parser import HTMLParser
from urllib.parse import unquote, urljoin, urlsplit

import httpx
import pytest
from playwright.sync_api import expect
from selenium.webdriver.common.by import By

from app.cli import main
from app.common.data import data_folder
from app.common.site import MANIFEST, SERVICE_WORKER
from app.learning.lesson_tools.trial import right
from app.learning.lessons import load
from app.site.build import folder as site_folder
from raft_core.export.forms import FORMS
from raft_core.practice import LEVELS, TYPES
from raft_core.practice.puzzles.authored import read_puzzle
from raft_core.practice.puzzles.ready import ready_puzzles
from tests.app.line import NO_CERTIFICATES
from tests.browser.conftest import Watch
from tests.browser.engines import engine, wait_for  # noqa: F401 - fixture
from tests.browser.lab import Lab
from tests.browser.practice import ProblemPage
from tests.browser.puzzle import PuzzlePage
from tests.browser.round_player import ROUNDS, RoundPlayer
from tests.browser.site import (  # noqa: F401 - fixtures
    REACHED_NOTHING,
    READY,
    START_MS,
    built_site,
    fetch,
    host,
    open_context,
    reaching_out,
    room_of,
)
from tests.browser.stage import Stage
from tests.browser.static_site.controls import Visitor
from tests.browser.walk import Walk
from tools.bench.static_host import static_host
from tools.environment import ROOT

# ruff: noqa: F811
pytestmark = pytest.mark.slow

LESSONS = load(data_folder("lessons")).working
FIRST = "lab.html?lesson=first-steps&scenario=your-first-cluster"
EVENTFUL = """
cluster S1 S2 S3 timing=classroom
timeout S1; run 3s; crash S3; client c1 put x 1; run 2s; client c1 put x 2; run 50ms
"""
"""A run with a leader, a crashed server, a committed write and messages in flight, whose menus all differ."""
OPEN_ROOM = "(body) => fetch(orbitalRaftSite.url('/api/rooms'), { method: 'POST', body }).then((sent) => sent.json())"
NOT_VISITED = re.compile("handbook|zh-CN|/api/(scenario|demonstrations)/|^(scenario|recap|challenge)/")
"""The files that a second build leaves out, so that there is less to download."""


@pytest.fixture(scope="module")
def running(browser, host):
    """Return a profile in which Python runs already. One page keeps the shared worker alive."""
    with open_context(browser, Watch(), permissions=["clipboard-read", "clipboard-write"]) as context:
        resident = context.new_page()
        resident.goto(f"{host.url}/practice.html")
        resident.wait_for_selector(READY)
        yield context


@pytest.fixture
def page(running, watch):
    with running.new_page() as opened:
        watch.look_at(opened)
        yield opened


def open_problems_as_files(page):
    """Redirect the server's URLs of problems, which their drivers use, to the site's files."""
    page.route(
        re.compile(r"raft/practice/[\w-]+\?"),
        lambda route: route.fulfill(status=302, headers={"location": route.request.url.replace("?", ".html?")}),
    )


def save(page, entry, folder):
    page.locator("#top").get_by_role("button", name="Save or share").click()
    page.get_by_role("menuitem", name="More formats").click()
    with page.expect_download() as download:
        page.get_by_role("menuitem", name=entry).click()
    return Lab(page).save(download.value, folder)


class Links(HTMLParser):
    def __init__(self, page):
        super().__init__()
        self.urls = set()
        self.feed(page)

    def handle_starttag(self, tag, attributes):
        self.urls |= {value for name, value in attributes if name in ("href", "src", "action", "data-challenge")}


def test_a_ready_puzzle_is_shared_solved_and_saved(page, host, tmp_path):
    lab = Lab(page).open(f"{host.url}/lab.html")
    page.get_by_role("button", name="Save or share").click()
    page.get_by_role("menuitem", name="Make a puzzle").click()
    page.get_by_role("button", name="Two leaders at once").click()
    page.get_by_role("button", name="Share or change it").click()
    page.get_by_role("button", name="Make the puzzle").click()
    page.goto(page.get_by_label("Link for students").input_value())
    page.get_by_label("Your name").fill("Ada")
    page.keyboard.press("Enter")
    page.get_by_text("This is Ada's puzzle.").wait_for()
    puzzle = read_puzzle(ready_puzzles()["two_leaders"])
    lab.command("; ".join(each.directive for each in puzzle.run.actions_for(puzzle.renaming_for("Ada"))[1]))
    page.get_by_text("Goal reached").wait_for()
    with page.expect_download() as download:
        page.get_by_role("button", name="Save my work").click()
    assert "This run reaches the goal." in lab.save(download.value, tmp_path).read_text(encoding="utf-8")


def test_every_file_has_a_short_and_plain_name(built_site):
    for path in built_site.rglob("*"):
        assert re.fullmatch(r"[A-Za-z0-9_./-]{1,140}", path.relative_to(built_site).as_posix())


def test_the_manual_has_the_size_of_the_offline_copy(built_site):
    build = json.loads((built_site / SERVICE_WORKER).read_text(encoding="utf-8").partition("=")[2].partition(";")[0])
    size_mb = sum((built_site / path).stat().st_size for path in build["files"]) / 1e6
    [said] = re.findall(r"about (\d+) MB", (ROOT / "docs/operators/site.md").read_text(encoding="utf-8"))
    # The tests' build is compressed less than a real one.
    assert 0.9 * int(said) < size_mb < 1.25 * int(said)


def test_every_link_is_relative_and_leads_to_a_file(built_site):
    pages = [path.relative_to(built_site).as_posix() for path in built_site.rglob("*.html")]
    english = {page for page in pages if not page.startswith(("zh-CN/", "python/"))}
    assert len(english) > 100
    assert {f"zh-CN/{page}" for page in english} <= set(pages)
    for page in pages:
        text = (built_site / page).read_text(encoding="utf-8")
        assert not re.search("@(base|root)@", text), page
        for url in Links(text).urls:
            if not url.startswith(("data:", "https://")):
                path = unquote(urlsplit(urljoin(f"http://host/site/{page}", url)).path)
                assert path.startswith("/site/"), (page, url)
                assert (built_site / re.sub(r"/$", "/index.html", path)[6:]).is_file(), (page, url)


# The first scenario begins with a recording, and the other has faults and questions. Every lesson uses the same code.
@pytest.mark.parametrize("lesson", [LESSONS[0], LESSONS[3]], ids=lambda lesson: lesson.id)
def test_a_scenario_is_completed_with_the_native_digest(page, host, lesson, tmp_path):
    scenario = lesson.scenarios[0]
    walk = Walk(page, f"{host.url}/lab.html?lesson={lesson.id}&scenario={scenario.id}", scenario, right)
    walk.take()
    walk.expect_the_end()

    is_first = lesson is LESSONS[0]
    if is_first:
        page.goto(f"{host.url}/challenge/{lesson.id}/{scenario.id}.html")
        ProblemPage.of_challenge(page, scenario.challenge).solve()
        expect(page.locator(".work-offer")).to_contain_text("isn't saved in a file yet")
    page.get_by_role("button", name="Save my work").click()
    page.get_by_label("Your name").fill("Ada")
    with page.expect_download() as download:
        page.get_by_role("button", name="Save the file").click()
    work = Lab(page).save(download.value, tmp_path)
    # This replays the run natively, and compares its digests.
    options = "--format", "json", "--out", str(tmp_path / "grades.json"), "--problems", "80" if is_first else "0"
    assert main(["grade", *options, "--unsigned=100", str(work)]) == 0
    [sheet] = json.loads((tmp_path / "grades.json").read_bytes())["students"]
    graded = sheet["scenarios"][0]
    assert (graded["trace"]["status"], graded["score"]) == ("replayed", graded["possible"])
    if is_first:
        assert sheet["problems"][0]["score"] == sheet["problems"][0]["possible"] > 0
        page.goto(f"{host.url}/index.html")
        expect(page.locator(".work-offer", has_text=lesson.title)).to_contain_text("is saved in a file")


@pytest.mark.parametrize("level", LEVELS)
def test_every_type_of_problem_equals_the_servers(page, host, server, level):
    page.goto(f"{host.url}/practice.html")
    for path in (f"/api/practice/{name}?level={level}&seed=7" for name in TYPES):
        served = httpx.get(server.url + path, timeout=60, verify=NO_CERTIFICATES)
        assert json.loads(fetch(page, path)) == served.json(), path


def test_a_round_of_invent_raft_is_played(page, host):
    player = RoundPlayer(page, f"{host.url}/lab.html", ROUNDS[0])
    player.set_the_scene()
    player.attack_by_the_solution()
    player.go_to_the_repair()
    player.finish()


def test_a_problem_is_solved_and_shown_in_the_lab(page, host):
    open_problems_as_files(page)
    problem = ProblemPage(page, host.url, "who-can-win", level=2, seed=7)
    expect(page.locator(".levels [aria-current]")).to_contain_text("Level 2")
    expect(page.locator("[data-about-level]:visible")).to_contain_text(TYPES["who-can-win"].levels[1].summary)
    problem.fill(problem.part.solution)
    assert problem.check() == "correct"
    problem.show_me()
    Lab(page).ready()


def test_given_logs_get_their_run(page, host):
    page.goto(f"{host.url}/practice.html")
    page.get_by_role("link", name="Check the logs of an exam question").click()
    for name in ("Figure 8", "How could this happen?", "Watch the run", "S5 wins term 3"):
        page.get_by_role("button", name=name).click()
    expect(page.locator(".demonstration [aria-current]")).to_contain_text("S5 wins term 3")
    page.get_by_role("link", name="Back to your logs").click()
    expect(page.get_by_text("Raft can reach these logs.")).to_be_visible()


@pytest.mark.timeout(1_800)
def test_an_example_is_changed_downloaded_and_opened_again(page, host):
    page.goto(f"{host.url}/index.html")
    page.get_by_role("link", name="Teach with your own examples").click()
    expect(page.locator(".figure-note")).to_contain_text("S5 has the longest log")
    page.keyboard.press("Shift+N")
    page.get_by_label("What should the reader notice?").fill("My own note.")
    page.keyboard.press("Enter")
    page.get_by_role("button", name="Title and examples").click()
    page.get_by_label("This run's title").fill("谁 wins?")
    page.keyboard.press("Enter")
    page.get_by_role("button", name="Save or share").click()
    with page.expect_download() as coming:
        page.get_by_role("menuitem", name=re.compile("^Script")).click()
    assert coming.value.suggested_filename == "谁-wins.raft"
    page.wait_for_function("() => Object.values(localStorage).some((text) => text.includes('谁 wins?'))")
    Lab(page).open(f"{host.url}/lab.html")
    page.get_by_role("button", name="Title and examples").click()
    page.get_by_role("button", name=re.compile("^谁 wins")).click()
    page.get_by_role("button", name="Next note").click()
    expect(page.locator(".figure-note")).to_have_text("My own note.")


def test_every_menu_item_and_kind_of_control_works(page, host, watch):
    resident = page.context.pages[0]

    def open_sandbox():
        resident.evaluate("localStorage.clear()")
        room = resident.evaluate(OPEN_ROOM, json.dumps({"script": EVENTFUL}))["room"]
        Lab(page).open(f"{host.url}/lab.html#room={room}&key=control")

    visitor = Visitor(page, watch)
    try:
        visitor.visit(open_sandbox, lambda: page.goto(f"{host.url}/"))
    finally:
        # The other tests share this profile.
        resident.evaluate("localStorage.clear()")
    # These lie behind other controls, or on other pages.
    assert {
        "menuitem Drop",
        "menuitem Restart",
        "menuitem Perfetto",
        "menuitem forever (hangs)",
        "button protocol.py",
    } <= set(visitor.used)


def test_a_challenge_is_won_and_its_rule_is_demonstrated(page, host):
    lab = Lab(page).open(f"{host.url}/lab.html")
    lab.top.get_by_role("button", name="Break a rule").click()
    rules = page.get_by_role("region", name="Rules")
    rules.get_by_role("searchbox").fill("votes_for_any_log")
    rules.get_by_role("article", name="Votes without comparing logs").get_by_text("Start the challenge").click()
    for name in ("Give me a hint", "Show the moves"):
        rules.get_by_role("button", name=name).click()
    moves = rules.locator(".challenge-moves button")
    expect(moves.first).to_be_visible()
    for move in moves.all():
        expect(move).to_have_attribute("aria-current", "step")
        move.click()
    expect(rules.get_by_text("Goal reached. An acknowledged write is gone.")).to_be_visible()
    rules.get_by_role("button", name="Try the same moves against Raft").click()
    expect(lab.inspector.locator(".other-run")).to_contain_text("With Raft's rule")
    lab.top.get_by_role("button", name=re.compile("rule")).click()

    rules.get_by_role("button", name="Watch it").first.click()
    expect(page.get_by_role("region", name="Show me").get_by_role("button", name="Pause")).to_be_visible()
    page.keyboard.press("End")
    expect(page.locator(".demonstration")).to_contain_text("An acknowledged write is gone")


def test_why_is_answered_and_the_run_is_repeated_without_an_action(page, host):
    lab = Lab(page).open(f"{host.url}/lab.html")
    for item in ("Crash", "Why?"):
        lab.server("S2").click()
        page.get_by_role("menuitem", name=item).first.click()
    lab.inspector.get_by_role("button", name="What if I hadn't? S2 crashed.").click()
    expect(lab.situation).to_have_text("This is how the run ends without the crash.")
    expect(lab.headline).to_contain_text("wins the election for term 1.")
    page.get_by_role("button", name="Keep it").click()
    expect(page.get_by_role("button", name="Play it")).to_be_enabled()


def test_a_puzzle_is_solved(page, host):
    open_problems_as_files(page)
    puzzle = PuzzlePage(page, host.url, "two-leaders")
    puzzle.open_lab()
    puzzle.play(puzzle.part.solution["answer"])
    expect(puzzle.status).to_contain_text("Goal reached")
    assert puzzle.check_in_lab() == "correct"


def test_a_run_is_saved_in_every_form_and_shared_as_a_link(page, host, tmp_path):
    lab = Lab(page).open(f"{host.url}/lab.html")
    lab.play.click()
    leader = lab.leader()
    lab.pause.click()
    lab.expect_paused()
    trace = save(page, "Trace", tmp_path)
    assert main(["verify", str(trace)]) == 0
    resumed = (
        "(body) => fetch(orbitalRaftSite.url('/api/rooms'), { method: 'POST', body }).then(({ status }) => status)"
    )
    assert page.evaluate(resumed, json.dumps({"trace": trace.read_text(encoding="utf-8")})) == 201
    offline = save(page, "Offline page", tmp_path)
    for form in ("script", *(f"export/{name}" for name in FORMS)):
        assert fetch(page, f"/api/rooms/{room_of(page)}/{form}?key=control")

    page.locator("#top").get_by_role("button", name="Save or share").click()
    expect(page.get_by_role("menuitem", name="Add to a lecture")).to_have_count(0)
    page.get_by_role("menuitem", name="Save a picture").click()
    with page.expect_download() as download:
        page.get_by_role("button", name="Save this picture").click()
    assert download.value.path().read_bytes().startswith(b"\x89PNG")

    page.locator("#top").get_by_role("button", name="Save or share").click()
    page.get_by_role("menuitem", name="Copy a link").click()
    expect(lab.notices).to_contain_text("Link copied")
    link = page.evaluate("navigator.clipboard.readText()")
    assert link.startswith(f"{host.url}/lab.html#")
    page.goto("about:blank")
    assert lab.open(link).leader() == leader

    page.locator("#top").get_by_role("button", name="Save or share").click()
    with page.expect_file_chooser() as chooser:
        page.get_by_role("menuitem", name="Open a file").click()
    chooser.value.set_files(trace)
    expect(page.get_by_text("Replay verified")).to_be_visible()
    Stage(lab).act(leader.id, "Write here")
    expect(lab.outcome("x = 1")).to_contain_text(leader.id)
    page.locator("#top").get_by_role("button", name="Save or share").click()
    with page.expect_file_chooser() as chooser:
        page.get_by_role("menuitem", name="Open a file").click()
    with page.expect_event("load"):
        chooser.value.set_files(offline)
    assert lab.leader() == leader
    lab.open(offline.as_uri())


def test_the_home_page_and_the_handbook_offer_nothing_that_needs_a_server(page, host):
    page.goto(f"{host.url}/")
    expect(page.locator(".mainnav a")).to_have_text(["Lessons", "Practice", "Handbook", "Sandbox", "Your Raft"])
    expect(page.locator("form")).to_have_count(0)
    cluster = page.frame_locator(".hero-lab")
    cluster.locator('[data-server="S3"] > .hit').click()
    expect(cluster.locator('.node.down[data-server="S3"]')).to_be_attached()

    page.get_by_role("link", name="Your sheet").click()
    expect(page.get_by_role("link", name=re.compile(r"^Repair it in round \d"))).to_be_visible(timeout=START_MS)

    page.get_by_role("link", name="Handbook").click()
    page.get_by_role("searchbox").fill("read index")
    page.keyboard.press("Enter")
    page.locator(".hb-hit a").first.click()
    expect(page.frame_locator(".hb-run iframe").first.locator(".node").first).to_be_attached()

    page.get_by_role("link", name="why these steps are enough").click()
    page.locator("#read-index .step-picture").first.scroll_into_view_if_needed()
    expect(page.locator("#read-index img").first).to_be_visible()


def finish_action(lab):
    """Press the lesson's next action, and wait until its step is done."""
    lab.next_action.click()
    expect(lab.lesson.locator(".lesson-nav .ready")).to_be_visible()


def test_the_first_clicks_need_no_python_and_work_survives_closing_the_browser(browser, watch, host):
    with open_context(browser, watch) as context:
        # Without shared workers, as on some phones, only what was saved can outlive a page.
        context.add_init_script("delete globalThis.SharedWorker")
        host.has_python.clear()
        (home := context.new_page()).goto(f"{host.url}/")
        cluster = home.frame_locator(".hero-lab")
        cluster.get_by_role("button", name=re.compile("^S1, leader")).click()
        expect(cluster.get_by_role("button", name=re.compile("^S[2-5], leader"))).to_be_visible()
        cluster.get_by_role("button", name=re.compile("^S1, down")).click()
        expect(home.locator(".python-status")).to_contain_text(re.compile(r"Waiting for the simulator.*\d+ s"))
        host.has_python.set()
        expect(cluster.get_by_role("button", name=re.compile("^S1, follower"))).to_be_visible(timeout=START_MS)
        home.close()

        host.has_python.clear()
        lab = Lab(page := context.new_page()).open(f"{host.url}/{FIRST}")
        finish_action(lab)
        lab.lesson.locator(".lesson-nav .ready").click()
        finish_action(lab)
        expect(page.locator(".python-status")).to_contain_text("Downloading the simulator")
        host.has_python.set()
        page.wait_for_selector(READY)
        expect(page.locator(".python-status")).to_be_hidden()
        lab.lesson.locator(".lesson-nav .ready").click()
        lab.next_action.click()
        expect(lab.server("S2")).to_be_visible()
        script, url = fetch(page, f"/api/rooms/{room_of(page)}/script?key=control"), page.url
        assert script.count("put x 5") == script.count("add S2") == 1
        page.close()

        lab = Lab(context.new_page()).open(url)
        expect(lab.server("S2")).to_be_visible()


def publish_another_build(folder, monkeypatch):
    """Replace a site by one with other pages, scripts and paths. Rendering and compiling again would take a minute."""
    files = {path.relative_to(folder).as_posix(): path.read_bytes() for path in folder.rglob("*") if path.is_file()}
    old = json.loads(files[MANIFEST])["build"]
    python = {path.rpartition("/")[2]: content for path, content in files.items() if path.startswith("python/")}

    def change(content, version):
        renamed = content.replace(old.encode(), version.encode())
        # Neither build's pages can talk to the other's worker.
        return renamed.replace(b"Orbital Raft</title>", b"Second</title>").replace(b'"start"', b'"begin"')

    async def render(version, _):
        pages = files.keys() - {MANIFEST, SERVICE_WORKER}
        pages = (path for path in pages if not path.startswith("python/") and not NOT_VISITED.search(path))
        return {
            change(path.encode(), version).decode(): change(files[path], version)
            if path.endswith((".html", "pages.js"))
            else files[path]
            for path in pages
        }

    python["worker.js"] = python["worker.js"].replace(b'.type==="start"', b'.type==="begin"')
    monkeypatch.setattr(site_folder, "collect_lab", lambda _: {"lab": b"second"})
    monkeypatch.setattr(site_folder, "build_runtime", lambda *_: python)
    monkeypatch.setattr(site_folder, "render_site", render)
    assert main(["site", str(folder)]) == 0


def test_one_visit_suffices_to_work_offline_and_a_new_build_spares_open_tabs(
    browser, built_site, tmp_path, monkeypatch
):
    folder = shutil.copytree(built_site, tmp_path / "site")
    with static_host(folder) as host, open_context(browser, watch := Watch()) as context:
        host.has_service_worker = True
        (home := context.new_page()).goto(f"{host.url}/")
        # The copy has some 800 files, and follows Python's start.
        home.get_by_text("This site now works offline").wait_for(timeout=0)

        host.is_reachable = False
        lab = Lab(page := context.new_page()).open(f"{host.url}/{FIRST}")
        finish_action(lab)
        run = page.url
        monkeypatch.setattr(page, "goto", lambda url, goto=page.goto: goto(url.replace("win?", "win.html?")))
        problem = ProblemPage(page, host.url, "who-can-win", level=2, seed=7)
        problem.fill(problem.part.solution)
        assert problem.check() == "correct"
        page.goto(f"{host.url}/own-raft.html")
        page.wait_for_selector(READY)

        publish_another_build(folder, monkeypatch)
        host.is_reachable = True
        page.locator("#source .cm-content").click()
        page.keyboard.press("Control+End")
        page.keyboard.insert_text("\n# mine")
        page.locator("#test").click()
        expect(page.locator(".own-failure").first).to_contain_text("set_timer")
        page.locator("#stop").wait_for(state="hidden")
        page.locator("#play").click()
        page.frame_locator("#cluster iframe").locator(".node").first.wait_for(state="attached")

        page.evaluate("document.dispatchEvent(new Event('visibilitychange'))")
        reload = page.locator(".site-update").get_by_role("button", name="Reload")
        reload.click()
        expect(page.locator(".site-update")).to_contain_text("other tabs")
        home.goto("about:blank")
        reload.click()
        expect(page).to_have_title(re.compile("Second$"))
        page.locator("#test:enabled").wait_for()
        assert page.locator("#source").evaluate("(editor) => editor.value").endswith("# mine")
        assert Lab(page).open(run).leader()
        assert len(page.evaluate("caches.keys()")) == 1
        # Only the search for a newer build has tried the network while it was down.
        assert [error for error in watch.errors if "ERR_EMPTY_RESPONSE" not in error] == []


def test_a_browser_that_prefers_chinese_gets_it_until_english_is_chosen(browser, watch, host):
    with open_context(browser, watch, locale="zh-CN") as context:
        page = context.new_page()
        page.goto(f"{host.url}/{FIRST}")
        page.wait_for_url("**/zh-CN/lab.html?*")
        lab = Lab(page)
        lab.next_action.click()
        expect(lab.lesson.locator(".lesson-nav .ready")).to_be_visible()
        expect(lab.lesson).to_contain_text("领导者")
        page.locator("[data-does=language]").select_option("en")
        expect(lab.notices).to_contain_text("This lesson was opened in Chinese")
        page.goto(f"{host.url}/zh-CN/handbook.html")
        page.wait_for_url(f"{host.url}/handbook.html")


def test_a_failed_download_is_reported_and_a_reload_works_even_with_storage_blocked(browser, built_site, host):
    refuse = """for (const name of ["localStorage", "sessionStorage", "indexedDB", "caches", "SharedWorker"]) {
      Object.defineProperty(globalThis, name, { get() { throw new DOMException("denied", "SecurityError"); } });
    }"""
    worker = refuse + next(built_site.glob("python/*/worker.js")).read_text(encoding="utf-8")
    with open_context(browser, Watch()) as context:
        context.add_init_script(refuse)
        context.route("**/python/*/worker.js", lambda route: route.fulfill(body=worker, content_type="text/javascript"))
        context.route("**/*.data", lambda route: route.abort())
        page = context.new_page()
        page.goto(f"{host.url}/lab.html")
        expect(page.locator(".python-status")).to_contain_text("couldn't be started")
        context.unroute("**/*.data")
        page.reload()
        expect(page.locator(".python-status")).to_contain_text("doesn't let the lab save", timeout=START_MS)
        lab = Lab(page)
        lab.play.click()
        assert lab.leader()


@pytest.mark.timeout(1_800)
@pytest.mark.exhaustive
def test_a_lesson_step_in_other_engines(engine, host, capsys):
    def find(selector):
        # Without a GPU, WebKit takes 20 seconds to start Python on an idle machine.
        return wait_for(engine, lambda: engine.find_elements(By.CSS_SELECTOR, selector), timeout_s=400)[0]

    engine.get(f"{host.url}/{FIRST}")
    find("#lesson button.act.next").click()
    find(READY)
    first_ms = engine.execute_script("return performance.now()")
    find('.node.leader[data-server="S1"]')
    wait_for(engine, lambda: find("#lesson .lesson-nav .ready").is_displayed())

    engine.refresh()
    find('.node.leader[data-server="S1"]')
    again_ms = engine.execute_script("return performance.now()")
    with capsys.disabled():
        print(f"\n{engine.name}: Python answers after {first_ms:.0f} ms, and {again_ms:.0f} ms after a reload")  # noqa: T201

    engine.get(f"{host.url}/own-raft.html")
    find("#test:enabled").click()
    assert "self.set_timer" in find(".own-says").text
    find("#stop[hidden]")
    engine.execute_script("document.getElementById('source').value = arguments[0]", reaching_out(host.url))
    find("#test").click()
    assert REACHED_NOTHING in find(".own-says").text
    assert not [path for path in host.requested if "from-student" in path]
