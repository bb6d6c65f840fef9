"""A course whose staff, students and settings change."""

from __future__ import annotations

import time
from typing import Final

from tools.golden_data.recorder import ELECTION, ELECTION_LESSON, FUTURE, PAST, ROSTER, STUDENTS, Json, Recorder

ERASED: Final = {"name": "student k", "sis_id": "ID-k", "login": "login-k", "email": "k@example.edu"}
"""A student whom no other course has, so that nothing of them may remain in the folder."""
REVOKED_LOGIN: Final = "login-revoked"
DUPLICATE: Final = "student l"


class Administration:
    """Changes a course with a lecture and overdue homework. `tokens` has the personal links that were given out."""

    def __init__(self, recorder: Recorder) -> None:
        self._recorder = recorder
        course = self._staff(
            "/api/courses", title="Untitled", owner="instructor", ends=FUTURE, roster=ROSTER, asks="name"
        )
        self.path = f"/api/courses/{course['id']}"
        self.tokens: dict[str, str] = {}
        recorder.patch("instructor", self.path, title="Changes")
        self._staff(f"{self.path}/students", **ERASED)
        self._staff(f"{self.path}/students", name=DUPLICATE)
        self._ids = {
            name: recorder.post(name, f"{self.path}/me", identity=name)["student"]["id"]
            for name in (*STUDENTS, ERASED["name"], DUPLICATE)
        }
        self._homework = self._assign("homework", {"lesson": ELECTION_LESSON, "scenarios": [ELECTION]}, due=PAST)
        self._lecture = self._assign("lecture", {"lesson": ELECTION_LESSON, "scenario": ELECTION})

    def _staff(self, path: str, **body: Json) -> Json:
        return self._recorder.post("instructor", path, **body)

    def _assign(self, kind: str, options: Json, **settings: Json) -> Json:
        return self._staff(f"{self.path}/assignments", kind=kind, title=kind.title(), options=options, **settings)

    def _student(self, name: str) -> str:
        return f"{self.path}/students/{self._ids[name]}"

    def _grade(self, name: str) -> str:
        return f"{self.path}/assignments/{self._homework['id']}/students/{self._ids[name]}"

    def work(self) -> None:
        """Let students vote in the lecture, and hand in the first step of the homework. Wait for their grades."""
        recorder, work = self._recorder, f"/api/homework/{self._homework['target']}"
        opened = self._staff(f"{self.path}/assignments/{self._lecture['id']}/open")
        lecture = "/api/classes/" + opened["path"].partition("#")[2]
        # The duplicate entry has the work of student d.
        for name in (*STUDENTS[:3], ERASED["name"], DUPLICATE):
            for assignment in (self._lecture, self._homework):
                recorder.post(name, f"{self.path}/me/assignments/{assignment['id']}/open")
            recorder.answer(recorder.get(name, lecture)["me"]["room"])
            seat = recorder.post(name, f"{work}/room", scenario=ELECTION)["seat"]
            recorder.play_step(seat, 0)
            recorder.post(name, f"{work}/hand-in")
        presenter = recorder.get("instructor", lecture)["me"]["room"]
        recorder.play_step(presenter, 0)
        self._staff(f"{lecture}/end")
        recorder.gradebook(self.path)

    def change_staff(self) -> None:
        """Invite two assistants. Promote one and replace their link, and remove the other."""
        paths = {}
        for name, login in (("promoted", ""), ("revoked", REVOKED_LOGIN)):
            invitation = self._staff(f"{self.path}/staff", name=f"{name} assistant", login=login)
            self._recorder.post(name, f"{self.path}/sign-in", token=invitation["token"])
            self.tokens[name], paths[name] = invitation["token"], f"{self.path}/staff/{invitation['staff']['id']}"
        self._recorder.patch("instructor", paths["promoted"], role="owner")
        self.tokens["replaced"] = self.tokens["promoted"]
        self.tokens["promoted"] = self._staff(f"{paths['promoted']}/link")["token"]
        self._recorder.delete("instructor", paths["revoked"])

    def change_students(self) -> None:
        """Correct, release, merge and erase entries of the roster."""
        self._recorder.patch("instructor", self._student(STUDENTS[0]), email="a@example.edu")
        for name in (*STUDENTS[:2], ERASED["name"]):
            self.tokens[name] = self._staff(f"{self._student(name)}/link")["token"]
        self._staff(f"{self._student(STUDENTS[1])}/release")
        self._staff(f"{self._student(DUPLICATE)}/merge", into=self._ids[STUDENTS[3]])
        self._recorder.delete("instructor", self._student(ERASED["name"]))

    def request_deletions(self) -> None:
        """Ask for the deletion of work. Student a withdraws that, and then asks in vain. Student c asks twice."""
        recorder, a, c = self._recorder, STUDENTS[0], STUDENTS[2]
        for who, path in ((a, f"{self.path}/me/request"), ("instructor", f"{self._student(a)}/request")):
            recorder.delete(a, f"{self.path}/me/work")
            recorder.delete(who, path)
        recorder.delete(c, f"{self.path}/me/work")
        self._staff(f"{self._student(c)}/request", kind="delete_work")
        work = f"/api/homework/{self._homework['target']}"
        recorder.post(c, f"{self.path}/me/assignments/{self._homework['id']}/open")
        recorder.post(c, f"{work}/room", scenario=ELECTION)
        recorder.post(c, f"{work}/hand-in")
        recorder.delete(c, f"{self.path}/me/work")

    def change_assignments(self) -> None:
        """Delete an assignment, take back an excuse, and let an extension end."""
        recorder, deleted = self._recorder, self._assign("project", {"source": "gradescope"})
        recorder.delete("instructor", f"{self.path}/assignments/{deleted['id']}")
        recorder.put("instructor", f"{self._grade(STUDENTS[0])}/excuse", reason="Ill")
        recorder.delete("instructor", f"{self._grade(STUDENTS[0])}/excuse")
        recorder.put("instructor", f"{self._grade(STUDENTS[1])}/extension", due=int(time.time()) + 1)
        recorder.do_scheduled_work()
        time.sleep(2)
        recorder.do_scheduled_work()


def administer_course(recorder: Recorder) -> Json:
    """Make every change to a course. Return what its staff then see, and the links that were given out."""
    course = Administration(recorder)
    course.work()
    course.change_staff()
    course.change_students()
    course.request_deletions()
    course.change_assignments()
    return {
        "path": course.path,
        "gradebook": recorder.gradebook(course.path),
        "history": recorder.get("instructor", f"{course.path}/history")["changes"],
        "tokens": course.tokens,
        "erased": [*ERASED.values(), REVOKED_LOGIN],
    }
