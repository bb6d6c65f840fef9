"""`make screenshot`: the screenshots in the docs, taken by a real browser from a temporary server."""

from __future__ import annotations

import argparse
import re
import sys
import time
from collections.abc import Callable, Mapping
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import Any, Final

from playwright.sync_api import Browser, Page, sync_playwright

from app.cli.sheets.reader import Reader
from app.learning.lessons import load
from raft_core.practice import MISCONCEPTIONS, ProblemKey, pose
from raft_core.practice.fields import as_names
from tools import animation, browser
from tools.bench.lab.site import build_in_checkout, fail_with_wrong_rule
from tools.bench.server import server
from tools.bench.static_host import static_host
from tools.environment import ROOT

FOLDER: Final = ROOT / "docs" / "pictures"
TIMEOUT_MS: Final = 120_000
ANIMATION_MS: Final = 1_500

CLUSTER: Final = "cluster S1 S2 S3 S4 S5 seed=7 timing=classroom"
# S1 leads, is cut off and takes a write that it cannot commit. The others elect S2, which is replicating a write.
LAB_SCRIPT: Final = f"""{CLUSTER}
client c1 retry=off timeout=60s
timeout S1
run 3s
client c1 put x 1
run 3s
isolate S1
client c1 put x 2 to=S1
timeout S2
run 3s
client c2 put x 3 to=S2
run 200ms
"""
SPACE_TIME_SCRIPT: Final = f"""{CLUSTER}
timeout S2
run 3s
client c1 put x 1
run 2s
crash S2
timeout S4
run 3s
"""

LESSON: Final = "the-raft-algorithm"
SCENARIO: Final = "an-election"
STUDENTS: Final = tuple(f"Student {letter}" for letter in "ABCDEF")
CLASS_LIST: Final = "Name,ID\n" + "".join(f"{name},{number}\n" for number, name in enumerate(STUDENTS, 1001))
PROJECT_SCORES: Final = "Name,SID,Total Score,Max Points\n" + "".join(
    f"{STUDENTS[index]},{1001 + index},{points},50\n" for index, points in enumerate((40, 35, 50, 42.5))
)
ETCD_LINES: Final = (
    "I | raft: 6b22 became candidate at term 5",
    "I | raft: 5a11 [term: 4] received a MsgVote message with higher term from 6b22 [term: 5]",
    "I | raft: 5a11 became follower at term 5",
    "I | raft: 6b22 received MsgVoteResp from 5a11 at term 5",
    "I | raft: 6b22 became leader at term 5",
)
DAY_S: Final = 86_400
# The options of the scenario's first question.
RIGHT: Final = "Start an election"
WRONG: Final = "Ask whether"


@dataclass(frozen=True)
class Site:
    """A running server, and the browser that visits it."""

    browser: Browser
    url: str
    instructor_key: str

    def new_user(self, width: int = 1280, height: int = 720) -> Page:
        """Open a page with its own cookies."""
        page = self.browser.new_page(
            base_url=self.url, viewport={"width": width, "height": height}, color_scheme="light", timezone_id="UTC"
        )
        page.set_default_timeout(TIMEOUT_MS)
        return page

    def new_instructor(self, height: int) -> Page:
        """Open a page that is signed in with the instructor key."""
        page = self.new_user(height=height)
        self.post(page, "/api/instructor", key=self.instructor_key)
        return page

    def post(self, page: Page, path: str, **body: object) -> dict[str, Any]:
        """Send an API request with the page's cookies and return the JSON response."""
        response = page.request.post(path, data=body, headers={"Origin": self.url}, fail_on_status_code=True)
        return dict(response.json())

    def open_lab(self, script: str, width: int = 1440, height: int = 900) -> Page:
        """Create a room from a script and open it."""
        page = self.new_user(width, height)
        room = self.post(page, "/api/rooms", script=script)
        page.goto(f"/lab#room={room['room']}&key={room['control']}")
        page.get_by_role("button", name=re.compile("^S1, ")).first.wait_for()
        return page


def lab(site: Site, path: Path) -> None:
    """Show two leaders, and the list of what happened."""
    page = site.open_lab(LAB_SCRIPT)
    page.wait_for_timeout(ANIMATION_MS)
    page.screenshot(path=path)


def viewpoint(site: Site, path: Path) -> None:
    """Show the moment of `lab` as the old leader sees it."""
    page = site.open_lab(LAB_SCRIPT, 1280, 720)
    page.locator("#stage").get_by_role("button", name=re.compile("^S1, ")).first.click()
    page.get_by_role("menuitem", name="As S1 sees it").click()
    page.mouse.move(0, 0)
    page.wait_for_timeout(ANIMATION_MS)
    page.screenshot(path=path)


def repair(site: Site, path: Path) -> None:
    """Record the README's animation. It runs in real time, so the machine should be idle."""
    animation.record_repair(site.open_lab(animation.SCRIPT, 1100, 660), path.with_suffix(".gif"))


def invent(site: Site, path: Path) -> None:
    """Record a round of Invent Raft: an attack, a rule that is meant to stop it, and the lab's attack on that."""
    animation.record_round(site.new_user(1180, 680), path.with_suffix(".gif"))


def figure(site: Site, path: Path) -> None:
    """Show the end of a step: its verdict, and the notes on its figure."""
    page = site.new_user()
    scenario = load(ROOT / "lessons").lesson(LESSON).scenario("the-election-restriction")
    page.goto(f"/lab?lesson={LESSON}&scenario={scenario.id}")
    reader = Reader(page)
    for number, step in enumerate(scenario.steps[:2]):
        if number > 0:
            reader.press("next")
        while (wanted := reader.next_input()) != "next":
            if wanted == "answer":
                reader.answer(step.question)
            else:
                reader.press(wanted)
    page.mouse.move(0, 0)
    page.wait_for_timeout(ANIMATION_MS)
    page.screenshot(path=path)


def space_time(site: Site, path: Path) -> None:
    """Show a leader's crash and the next election in the space-time view."""
    page = site.open_lab(SPACE_TIME_SCRIPT)
    page.keyboard.press("z")
    page.get_by_role("slider", name="Space-time diagram").wait_for()
    page.keyboard.press("End")
    page.wait_for_timeout(ANIMATION_MS)
    page.locator("#stage").screenshot(path=path)


def service_log(site: Site, path: Path) -> None:
    """Show an election in the lines of two etcd members."""
    page = site.new_user(width=1200)
    log = "".join(f"2024-03-01 10:00:00.{10 * at:03} {line}\n" for at, line in enumerate(ETCD_LINES))
    headers = {"Origin": site.url, "Content-Type": "application/x-ndjson"}
    page.goto(page.request.post("/api/imports", data=log, headers=headers).json()["page"])
    page.get_by_role("region", name="All lines").screenshot(path=path)


def example(site: Site, path: Path) -> None:
    """Show the second note of the home page's example."""
    page = site.new_user(width=1180, height=660)
    page.goto("/lab?example")
    for name in ("Next note", "No"):
        page.get_by_role("button", name=name, exact=True).click()
    page.locator(".figure-note", has_text="Term 3").wait_for()
    page.wait_for_timeout(ANIMATION_MS)
    page.screenshot(path=path)


def starting_logs(site: Site, path: Path) -> None:
    """Show how the logs of Figure 8 can arise."""
    page = site.new_user(width=1180, height=660)
    page.goto("/lab?edit=logs")
    page.get_by_role("button", name="Figure 8").click()
    page.get_by_role("button", name="How could this happen?").click()
    page.get_by_role("button", name="Watch the run").wait_for()
    page.wait_for_timeout(ANIMATION_MS)
    page.get_by_role("dialog").screenshot(path=path)


def practice(site: Site, path: Path) -> None:
    """Show the verdict on a student who compares the lengths of logs."""
    page = site.new_user(width=1000, height=1100)
    page.goto("/practice/who-can-win?level=2&seed=1")
    mistaken = pose(ProblemKey("who-can-win", 2, 1)).respond_with(MISCONCEPTIONS["compares-lengths"])
    for name in as_names(mistaken["answer"]):
        page.locator(f'.problem-picture input[value="{name}"]').check()
    page.get_by_role("button", name="Check").click()
    page.locator(".verdict-feedback").wait_for()
    page.locator(".problem").screenshot(path=path)


def own_raft(site: Site, path: Path) -> None:
    """Show the static site's editor with a failure."""
    with static_host(build_in_checkout()) as host:
        page = site.new_user(width=1440, height=900)
        page.goto(f"{host.url}/own-raft.html")
        page.locator("#test:enabled").wait_for()
        fail_with_wrong_rule(page)
        page.frame_locator(".own-cluster").locator(".played").wait_for()
        page.locator(".debug-variable").first.wait_for()
        page.wait_for_timeout(ANIMATION_MS)
        page.screenshot(path=path)


def dashboard(site: Site, path: Path) -> None:
    """Show a class during a vote, with one hand raised."""
    page = site.new_instructor(height=960)
    created = site.post(page, "/api/classes", title="Lecture 3", name="Instructor", lesson=LESSON, scenario=SCENARIO)
    for name, option in zip(STUDENTS, (RIGHT, WRONG, RIGHT, None, RIGHT, WRONG), strict=True):
        student = site.new_user()
        site.post(student, "/api/classes/join", code=created["code"], name=name)
        student.goto(f"/lab?class={created['class']}")
        if option is None:
            student.get_by_role("button", name="Raise hand").click()
        else:
            answer(student, option)
    page.goto(f"/class#{created['class']}")
    page.get_by_text("5 of 6 answered").first.wait_for()
    page.wait_for_timeout(ANIMATION_MS)
    page.screenshot(path=path)


def homework(site: Site, path: Path) -> None:
    """Show the results of homework: three students have handed in, one is at work, and two have not started."""
    page = site.new_instructor(height=560)
    due = (datetime.now(UTC) + timedelta(days=7)).replace(hour=18, minute=0, second=0)
    created = site.post(
        page,
        "/api/homework",
        title="Week 3",
        lesson=LESSON,
        scenarios=[SCENARIO],
        due=int(due.timestamp()),
        students=CLASS_LIST,
        asks="name",
    )
    for name, option, hands_in in zip(STUDENTS, (RIGHT, WRONG, RIGHT, RIGHT), (True, True, False, True), strict=False):
        student = site.new_user()
        student.goto(f"/homework#{created['code']}")
        student.get_by_role("combobox", name="Your name").select_option(name)
        student.get_by_role("button", name="Begin").click()
        student.get_by_role("link", name="Start: Leader election").click()
        answer(student, option)
        student.get_by_role("button", name="timer expire").click()
        student.get_by_role("button", name=re.compile("^S4.*candidate")).wait_for()
        if option == RIGHT and hands_in:
            student.get_by_role("button", name="Next", exact=True).click()
            student.get_by_role("button", name="Crash S1, S2 and S3").click()
            student.get_by_role("radio", name="nobody wins").wait_for()
        if hands_in:
            student.get_by_role("button", name="Hand in", exact=True).click()
            student.get_by_text("Your work is handed in.").first.wait_for()
        student.close()
    page.goto("/classroom")
    page.get_by_role("link", name="Week 3").first.click()
    page.get_by_text("3 handed in").wait_for()
    page.get_by_text("grading…").first.wait_for(state="detached")
    page.wait_for_timeout(ANIMATION_MS)
    page.screenshot(path=path)


def teach_course(site: Site) -> tuple[Page, Page]:
    """Run the first weeks of a course, and return the instructor's page and a student's."""
    page, now = site.new_instructor(height=640), int(time.time())
    ends, due = now + 90 * DAY_S, now - now % DAY_S + 18 * 3_600
    course = site.post(
        page, "/api/courses", title="Distributed Systems", owner="Instructor", ends=ends, roster=CLASS_LIST, asks="name"
    )
    path = f"/courses/{course['id']}"

    def assign(kind: str, title: str, total: int, **settings: object) -> str:
        added = site.post(page, f"/api{path}/assignments", kind=kind, title=title, weights={"total": total}, **settings)
        return f"/assignments/{added['id']}"

    lecture = assign("lecture", "Lecture 1", 10, options={"lesson": LESSON, "scenario": SCENARIO})
    project = assign("project", "Project 1: elections", 50, due=due - 2 * DAY_S, options={"source": "gradescope"})
    assign("homework", "Week 2", 100, due=due + 3 * DAY_S, options={"lesson": LESSON})
    exercises = [{"type": "who-can-win", "level": 2, "count": 4}]
    assign("quiz", "Quiz 1", 20, due=due + 6 * DAY_S, options={"exercises": exercises})

    page.goto(site.post(page, f"/api{path}{lecture}/open")["path"])
    students = [site.new_user() for _ in range(5)]
    for student, name, option in zip(students, STUDENTS, (RIGHT, WRONG, RIGHT, RIGHT, RIGHT), strict=False):
        site.post(student, f"/api{path}/me", identity=name)
        student.goto(site.post(student, f"/api{path}/me{lecture}/open")["path"])
        answer(student, option)
        student.goto("about:blank")
    dashboard_url = page.url
    page.goto(page.get_by_role("link", name="Open the lab").get_attribute("href") or "")
    page.get_by_role("button", name="Close the vote").click()
    page.get_by_role("button", name="Show the outcome").click()
    page.get_by_role("button", name="timer expire").click()
    page.get_by_role("button", name=re.compile("^S4.*candidate")).wait_for()
    site.post(page, f"/api/classes/{dashboard_url.rpartition('#')[2]}/end")

    site.post(page, f"/api{path}{project}/scores", text=PROJECT_SCORES)
    roster = page.request.get(f"/api{path}/gradebook").json()["students"]
    for student_index, change, body in (
        (0, "correction", {"points": 46, "comment": "The last test failed only because of a slow machine."}),
        (4, "extension", {"due": due + 2 * DAY_S, "reason": "Illness"}),
    ):
        route = f"/api{path}{project}/students/{roster[student_index]['id']}/{change}"
        page.request.put(route, data=body, headers={"Origin": site.url}, fail_on_status_code=True)
    page.goto(f"{path}#gradebook")
    page.get_by_role("row", name="Student A").get_by_text("56", exact=True).wait_for()
    students[0].goto(f"{path}/me")
    return page, students[0]


def course(site: Site, path: Path) -> None:
    """Show the gradebook, with a correction, an extension and missing work."""
    teach_course(site)[0].screenshot(path=path)


def course_student(site: Site, path: Path) -> None:
    """Show a student's page, with open assignments, scores and a comment."""
    student = teach_course(site)[1]
    student.set_viewport_size({"width": 900, "height": 780})
    student.get_by_text("slow machine").wait_for()
    student.screenshot(path=path, full_page=True)


def writing_material(site: Site, path: Path) -> None:
    """Show the editor with a question whose marked answer is not the one that comes true."""
    page = site.new_instructor(height=900)
    page.set_viewport_size({"width": 1440, "height": 900})
    ends = int(time.time()) + 90 * DAY_S
    course = (
        f"/courses/{site.post(page, '/api/courses', title='Distributed Systems', owner='Instructor', ends=ends)['id']}"
    )
    material = site.post(page, f"/api{course}/material")["id"]
    buttons = [
        {"label": "Elect S1", "script": "timeout S1", "wait_ms": 4_000},
        {"label": "Crash S4 and S5", "script": "crash S4; crash S5", "wait_ms": 0},
        {"label": "Write x = 1", "script": "client c1 put x 1", "wait_ms": 5_000},
    ]
    options = [
        {"text": "Yes", "condition": "committed.x = 1", "feedback": "Three of five servers are a majority (§5.3)."},
        {"text": "No", "condition": "otherwise", "feedback": "A leader doesn't wait for every server."},
    ]
    question = {"prompt": "Will the write x = 1 commit?", "is_fixed": False, "answer": 1, "options": options}
    text = "Two of the five servers will crash before a client writes."
    step = {"title": "Two down", "text": text, "buttons": buttons, "goals": [], "question": question}
    content = {"title": "Is a majority enough?", "summary": "", "setup": CLUSTER, "steps": [step]}
    body = {"base": material, "version": "1", "content": content}
    page.request.put(f"/api{course}/material/{material}", data=body, headers={"Origin": site.url})
    page.goto(f"{course}/material/{material}")
    page.frame_locator("iframe").get_by_role("radio", name="Yes").wait_for()
    page.get_by_role("group", name="Question").evaluate("node => node.scrollIntoView()")
    page.wait_for_timeout(ANIMATION_MS)
    page.screenshot(path=path)


def answer(student: Page, option: str) -> None:
    """Answer the open question."""
    student.get_by_role("radio", name=option).check()
    student.get_by_role("button", name="Lock in answer").click()


SCREENSHOTS: Final[Mapping[str, Callable[[Site, Path], None]]] = {
    "lab": lab,
    "viewpoint": viewpoint,
    "repair": repair,
    "invent": invent,
    "figure": figure,
    "space-time": space_time,
    "service-log": service_log,
    "example": example,
    "starting-logs": starting_logs,
    "practice": practice,
    "own-raft": own_raft,
    "dashboard": dashboard,
    "homework": homework,
    "course": course,
    "course-student": course_student,
    "writing-material": writing_material,
}


def main() -> int:
    """Take the screenshots and return the exit code."""
    parser = argparse.ArgumentParser(prog="make screenshot", description=__doc__)
    parser.add_argument("--only", choices=SCREENSHOTS, nargs="+", default=SCREENSHOTS, help="default: all")
    names = parser.parse_args().only
    chromium = browser.find(windowless=True)
    if chromium is None:
        sys.stderr.write("Chromium is not installed\n")
        return 1
    with server() as running, sync_playwright() as playwright:
        for name in names:
            path = FOLDER / f"{name}.png"
            with playwright.chromium.launch(executable_path=chromium, args=["--no-sandbox", "--disable-gpu"]) as opened:
                SCREENSHOTS[name](Site(opened, running.url, running.instructor_key), path)
            sys.stdout.write(f"{name}\n")
    return 0


if __name__ == "__main__":
    sys.exit(main())
