"""What homework and the gradebook of its course know of each other: the class list, and the scores.

A score is computed as any other, by running again what the student has done. It goes to the platform when it has
changed. What the platform does not take is sent again, later and later, and after a restart too, unless the refusal is
permanent. A platform keeps only the latest score, so none is sent that could replace a real grade with a worse one.
"""

from __future__ import annotations

import asyncio
import json
import logging
from collections.abc import Mapping
from concurrent.futures import BrokenExecutor
from dataclasses import asdict
from io import BytesIO
from time import monotonic, time
from typing import Any, Final
from zipfile import ZipFile

from app.classroom.session import ClassSession
from app.errors import RequestError
from app.grading.formats.dashboard import REPORTS, TOTALS, GradeRequest
from app.homework.gradebook import grades
from app.homework.registry import HomeworkRegistry
from app.homework.session import HomeworkSession
from app.homework.state import Score, Student
from app.lti.calls import TEMPORARY, PlatformError
from app.lti.launch import GRADES, NAMES, Launch, teaches
from app.lti.people import person, text
from app.lti.platforms import Platform
from app.lti.scopes import RESULTS
from app.lti.tool import Tool
from app.monitoring.logging_json import LOGGER
from app.roster.event_log import EventLog
from app.security import Signer, same_token
from app.texts import Errors
from app.workers import Workers

SETTLE_S: Final = 2.0
"""A goal is often followed by another one."""
LOOK_S: Final = 0.5
AT_ONCE: Final = 4
"""Scores that are computed and sent at the same time."""
AGAIN_S: Final = (10.0, 30.0, 60.0, 300.0, 900.0, 3_600.0)
LIST_S: Final = 600
"""How old a class list may be when somebody who teaches follows the link."""
MAX_LIST_AGE_S: Final = 86_400
LIST_AGAIN_S: Final = 60.0
REPORT: Final = b"orbital lti report\n"
SIGNATURE: Final = 32
ROUNDING: Final = 0.001
"""The fraction of the maximum by which a platform's grade may differ from the score that it was made from."""

Key = tuple[str, str]


class GradeSync:
    """Keeps the homework of courses and their platforms up to date with each other."""

    def __init__(self, tool: Tool, registry: HomeworkRegistry, signer: Signer, workers: Workers) -> None:
        self._tool = tool
        self._registry = registry
        self._signer = signer
        self._workers = workers
        self._due: dict[Key, float] = {}
        self._tries: dict[Key, int] = {}
        self._requested: set[Key] = set()
        """The scores that an instructor asked to send again."""
        self._busy: dict[Key, asyncio.Task[None]] = {}
        self._listing: dict[str, asyncio.Task[None]] = {}
        self._list_again: dict[str, float] = {}
        self._log = logging.getLogger(f"{LOGGER}.lti")
        registry.listeners.append(
            lambda homework, student: self._note(homework, student) if homework.state.resource_link else None
        )

    # Launches.

    async def greet(self, homework: HomeworkSession, launch: Launch, student: Student | None) -> None:
        """Remember what a launch says of the course, and bring the class list up to date."""
        # A column that we added to the gradebook may not be in a launch.
        services = {**homework.state.services, **_services_in(launch.claims), "home": launch.home}
        if services != homework.state.services:
            await homework.log.write("serviced", services=services)
        section = _section(launch.custom)
        if student is not None and section != student.section:
            await homework.log.write("placed", member=student.id, section=section)
        age = time() - homework.state.listed_at
        if "names" in services and age >= (LIST_S if launch.teaches else MAX_LIST_AGE_S):
            self._begin_list(homework.state.id, homework.log, launch.platform, services["names"])

    def greet_class(self, session: ClassSession, launch: Launch) -> None:
        """Bring the class list of a class up to date, when somebody who teaches it comes in."""
        names = _services_in(launch.claims).get("names")
        if launch.teaches and names is not None:
            self._begin_list(session.state.id, session.log, launch.platform, names)

    def _begin_list(self, identity: str, log: EventLog, platform: Platform, url: str) -> None:
        """Ask for a class list, but not at once again where a platform gave none."""
        now = monotonic()
        if identity not in self._listing and now >= self._list_again.get(identity, now):
            self._list_again[identity] = now + LIST_AGAIN_S
            task = self._listing[identity] = asyncio.create_task(self._list(log, platform, url))
            task.add_done_callback(lambda _: self._listing.pop(identity, None))

    async def _list(self, log: EventLog, platform: Platform, url: str) -> None:
        try:
            members = await self._tool.services.members(platform, url)
            people = [
                person(text(member, "user_id"), member, text(member, "lis_person_sourcedid"))
                for member in members
                if member.get("status", "Active") == "Active" and not teaches(member.get("roles") or [])
            ]
            await log.write("listed", people=[asdict(each) for each in people])
        except (PlatformError, RequestError) as error:
            self._log.warning("no class list: %s", error)

    # Scores.

    def report_of(self, homework: HomeworkSession, student: Student) -> str:
        """What the address of a student's report ends with; nobody can guess it."""
        signature = self._signer.sign(REPORT + f"{homework.state.id} {student.id}".encode())[:SIGNATURE]
        return f"{homework.state.id}/{student.id}/{signature}"

    async def report(self, identity: str, member: str, signature: str) -> str:
        """The report behind such an address, as a page. Raises RequestError for another one."""
        homework = self._registry.find(identity)
        student = homework.find(member)
        if not same_token(self.report_of(homework, student), f"{identity}/{member}/{signature}"):
            raise RequestError("bad_ticket", Errors.link_not_valid(), where="path", status=403)
        wanted = GradeRequest(form=REPORTS, names=True)
        made = await grades(homework, self._signer, self._workers, wanted, student)
        with ZipFile(BytesIO(made.content)) as archive:
            return archive.read(archive.namelist()[0]).decode()

    async def run_forever(self) -> None:
        """Send scores as they come, first those that an earlier process did not get rid of."""
        for homework in self._registry.all:
            for student in homework.state.students.values():
                score = student.score
                if (
                    homework.state.resource_link is not None
                    and score is not None
                    and score.told_at is None
                    and not score.refusal
                ):
                    self._note(homework, student)
        while True:
            self.send_due()
            await asyncio.sleep(LOOK_S)

    async def resend(self, homework: HomeworkSession) -> None:
        """Send every score again that has not arrived, including those that were refused for good."""
        for student in list(homework.state.students.values()):
            score = student.score
            if score is not None and score.told_at is None:
                await homework.log.write("scored", member=student.id, given=score.given, possible=score.possible)
                self._requested.add((homework.state.id, student.id))
                self._note(homework, student)

    def send_due(self) -> None:
        """Begin with the scores whose time has come, as many as are done at once."""
        now = monotonic()
        for key in [key for key, due in self._due.items() if due <= now and key not in self._busy]:
            if len(self._busy) >= AT_ONCE:
                return
            del self._due[key]
            self._busy[key] = asyncio.create_task(self._report(key))

    def _note(self, homework: HomeworkSession, student: Student) -> None:
        """A student may have a better score."""
        key, soon = (homework.state.id, student.id), monotonic() + SETTLE_S
        self._tries.pop(key, None)
        self._due[key] = min(soon, self._due.get(key, soon))

    async def _report(self, key: Key) -> None:
        try:
            await self._bring(key)
        except Exception:  # noqa: BLE001 - one student's trouble must not end the others' scores
            self._log.exception("a score cannot be computed")
        finally:
            del self._busy[key]

    async def _bring(self, key: Key) -> None:
        """Compute a score, and send it if it has changed or was not taken."""
        homework = next((homework for homework in self._registry.all if homework.state.id == key[0]), None)
        student = homework.state.students.get(key[1]) if homework is not None else None
        resource_link = homework.state.resource_link if homework is not None else None
        platform = self._tool.platforms.find(resource_link.platform) if resource_link is not None else None
        if homework is None or student is None or platform is None:
            return
        try:
            if student.has_unsubmitted_work and homework.state.closed_at is None:
                await homework.submit_silently(student)
            given, possible = await self._score(homework, student)
            known = student.score
            if known is None and not given:
                return
            if known is None or (known.given, known.possible) != (given, possible):
                await homework.log.write("scored", member=student.id, given=given, possible=possible)
            elif known.told_at is not None or known.refusal:
                return
            await self._send(homework, student, platform)
            await homework.log.write("told", member=student.id, trouble="")
            self._tries.pop(key, None)
            self._requested.discard(key)
        except (PlatformError, RequestError, BrokenExecutor) as error:
            self._log.warning("score not sent: %s", error)
            refusal = error.refusal if isinstance(error, PlatformError) else ""
            await self._record_failure(homework, student, str(error), refusal)

    async def _score(self, homework: HomeworkSession, student: Student) -> tuple[float, float]:
        wanted = GradeRequest(form=TOTALS, names=True)
        made = await grades(homework, self._signer, self._workers, wanted, student)
        (row,) = json.loads(made.content)["students"]
        return row["score"], row["possible"]

    async def _send(self, homework: HomeworkSession, student: Student, platform: Platform) -> None:
        """Raises PlatformError when the platform does not take it."""
        score, state = student.score, homework.state
        if score is None or state.resource_link is None:
            return
        await self._check_safe_to_send(homework, student, score, platform)
        column = state.services.get("column")
        if column is None:
            if "columns" not in state.services:
                raise PlatformError(f"{platform.name} has no gradebook for this link", refusal="no_column")
            async with homework.lock:
                column = state.services.get("column") or await self._tool.services.add_column(
                    platform, state.services["columns"], state.resource_link.link, state.title, score.possible
                )
                await homework.log.write("serviced", services={**state.services, "column": column})
        await self._tool.services.send_score(
            platform,
            column,
            {
                "userId": student.account,
                "scoreGiven": score.given,
                "scoreMaximum": score.possible,
                "comment": f"{state.services['home']}/lti/report/{self.report_of(homework, student)}",
                "activityProgress": "Completed" if score.given >= score.possible else "Submitted",
                "gradingProgress": "FullyGraded",
            },
        )

    async def _check_safe_to_send(
        self, homework: HomeworkSession, student: Student, score: Score, platform: Platform
    ) -> None:
        """Raise PlatformError if the score could replace a grade for work that this server does not have."""
        restored_at = self._registry.retention.restored_at
        is_requested = (homework.state.id, student.id) in self._requested
        if restored_at and student.acted_at < restored_at and not is_requested:
            raise PlatformError("the work was restored from a backup", refusal="restored")
        if student.has_sent_score and not restored_at:
            return
        if not score.given:
            raise PlatformError("the work has no points", refusal="no_points")
        services = homework.state.services
        if "results" not in services:
            return
        try:
            grade = await self._tool.services.grade(platform, services["results"], student.account)
        except PlatformError as error:
            # A platform may offer the service and still deny it. That must not hold back every score.
            if error.status == 0 or error.status >= 500 or error.status in TEMPORARY:
                raise
            return
        if grade > score.given / score.possible + ROUNDING:
            raise PlatformError(f"{platform.name} has a higher grade", refusal="higher_grade")

    async def _record_failure(self, homework: HomeworkSession, student: Student, trouble: str, refusal: str) -> None:
        """Record why a score did not arrive, and schedule another attempt unless the refusal is permanent."""
        key = homework.state.id, student.id
        if refusal:
            self._requested.discard(key)
        else:
            tries = self._tries[key] = self._tries.get(key, 0) + 1
            # News of the student may have come meanwhile, which is sent sooner.
            self._due.setdefault(key, monotonic() + AGAIN_S[min(tries, len(AGAIN_S)) - 1])
        if student.score is not None and (student.score.trouble, student.score.refusal) != (trouble, refusal):
            try:
                await homework.log.write("told", member=student.id, trouble=trouble, refusal=refusal)
            except RequestError:
                self._log.warning("the journal cannot be written")


def _services_in(claims: Mapping[str, Any]) -> dict[str, str]:
    """Where the platform takes scores and tells names."""
    grades, names = claims.get(GRADES), claims.get(NAMES)
    found = {
        "column": text(grades, "lineitem") if isinstance(grades, dict) else "",
        "columns": text(grades, "lineitems") if isinstance(grades, dict) else "",
        "names": text(names, "context_memberships_url") if isinstance(names, dict) else "",
    }
    if isinstance(grades, dict) and isinstance(scopes := grades.get("scope"), list) and RESULTS in scopes:
        found["results"] = found["column"]
    return {name: url for name, url in found.items() if url}


def _section(custom: Mapping[str, str]) -> str:
    """The sections of a course that somebody is in. A platform that does not know the variable sends its name."""
    told = custom.get("section", "")
    if told.startswith("$"):
        return ""
    return ", ".join(str(each) for each in json.loads(told)) if _is_list(told) else told[:200]


def _is_list(told: str) -> bool:
    try:
        return isinstance(json.loads(told), list)
    except ValueError:
        return False
