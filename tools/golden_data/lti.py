"""Courses on a learning platform."""

from __future__ import annotations

import time
from collections.abc import Callable
from functools import partial
from typing import Final

from tools.golden_data.learning_platform import REGISTRATION, LearningPlatform, account_of
from tools.golden_data.recorder import ELECTION, ELECTION_LESSON, FUTURE, STUDENTS, Json, Recorder

LAB: Final = "http://testserver"
CONTENT: Final = {"lesson": ELECTION_LESSON, "scenario": ELECTION}
LINKS: Final[dict[str, Json]] = {
    "graded": {"id": "graded", "product": "canvas", "is_graded": True, "custom": CONTENT},
    "deleted": {"id": "deleted", "product": "canvas", "is_graded": True, "custom": CONTENT},
    "added": {"id": "added", "product": "moodle", "is_graded": False, "custom": CONTENT},
}
"""The links, each named after the ID of its column."""
EXTENDED: Final = FUTURE + 86_400


class LinkRecorder:
    """Opens the links of a platform, and works on their homework."""

    def __init__(self, recorder: Recorder, platform: LearningPlatform) -> None:
        self._recorder, self._platform = recorder, platform

    def launch(self, who: str, link: str, **custom: str) -> str:
        """Open a link, and return the page that it leads to."""
        client = self._recorder.client
        client.cookies = {}
        response = self._platform.launch(
            partial(client.request, follow_redirects=False), LAB, who, LINKS[link], **custom
        )
        self._recorder.cookies.setdefault(who, {}).update(response.cookies)
        return str(response.headers["location"])

    def work(self, who: str, link: str, step: int = 0, **custom: str) -> None:
        """Play a step of a link's homework, and hand it in."""
        work = "/api/homework/" + self.launch(who, link, **custom).partition("homework=")[2].partition("&")[0]
        seat = self._recorder.post(who, f"{work}/room", scenario=ELECTION)["seat"]
        self._recorder.play_step(seat, step)
        self._recorder.post(who, f"{work}/hand-in")

    def wait_for_grade(self, who: str, column: str) -> None:
        _wait_until(lambda: (column, account_of(who)) in self._platform.grades)


def teach_on_platform(recorder: Recorder) -> Json:
    """Teach in Canvas and in Moodle. Return the courses with their gradebooks, and the platform's grades.

    In Canvas, student a has a section and a later due date, and a teacher has edited the grade of student b. Student c
    was erased, and one assignment was deleted. In Moodle, staff have added the column.
    """
    platform, (a, b, c, _) = LearningPlatform(), STUDENTS
    links = LinkRecorder(recorder, platform)
    recorder.context.lti.platforms.write([REGISTRATION])
    with platform.answering():
        canvas = "/api" + links.launch("instructor", "graded", platform_due=str(FUTURE))
        links.work(a, "graded", platform_due=str(EXTENDED), section="Tuesday")
        links.work(b, "graded")
        links.work(c, "graded")
        links.work(a, "deleted")
        for who, column in ((a, "graded"), (b, "graded"), (c, "graded"), (a, "deleted")):
            links.wait_for_grade(who, column)
        platform.grades["graded", account_of(b)] = 0.9
        links.work(b, "graded", step=1)
        _wait_until(lambda: recorder.get("instructor", f"{canvas}/platform")["links"][0]["refused"])
        gradebook = recorder.gradebook(canvas)
        recorder.delete("instructor", f"{canvas}/students/{gradebook['students'][2]['id']}")
        recorder.delete("instructor", f"{canvas}/assignments/{gradebook['assignments'][1]['id']}")

        moodle = "/api" + links.launch("instructor", "added")
        links.work(a, "added")
        assignment = recorder.gradebook(moodle)["assignments"][0]["id"]
        recorder.post("instructor", f"{moodle}/assignments/{assignment}/platform/column")
        links.wait_for_grade(a, "added")
        _wait_until(lambda: not recorder.context.grade_sync._running)
    courses = {"canvas": canvas, "moodle": moodle}
    return {
        **{name: {"path": path, "gradebook": recorder.gradebook(path)} for name, path in courses.items()},
        "links": LINKS,
        "extended": EXTENDED,
        "grades": [[*key, grade] for key, grade in platform.grades.items()],
        "key": recorder.get("", "/lti/keys")["keys"][0],
    }


def _wait_until(condition: Callable[[], object]) -> None:
    while not condition():
        time.sleep(0.2)
