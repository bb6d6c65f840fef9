"""Sending one score: the message for each platform, and the checks that protect grades which it already has."""

from __future__ import annotations

from dataclasses import dataclass
from hashlib import sha256
from time import time
from typing import Any, Final

from app.common.texts import PlatformProblems
from app.teaching.lti.client import UNAUTHORIZED, PlatformError
from app.teaching.lti.connection import Connection, Delivery, PlatformLink
from app.teaching.lti.platforms import Platform
from app.teaching.lti.services import PlatformServices, format_time

CANVAS_SUBMISSION: Final = "https://canvas.instructure.com/lti/submission"
OUT_OF_ATTEMPTS: Final = 422
CANVAS_TEMPORARY: Final = (400, 422)
"""Canvas's statuses for a timestamp that is older than its result, and for an assignment that isn't published yet."""
OVERWRITING: Final = frozenset({"edited_grade", "unreadable_grade"})
"""The refusals after which sending a score again may replace a teacher's grade. The course's page says so."""
ROUNDING: Final = 0.001
"""The fraction of the maximum by which a platform's grade may differ from the score that it was made from."""


@dataclass(slots=True, frozen=True)
class Score:
    """A student's final grade. `submitted_at` is None if it is a correction without any work."""

    subject: str
    given: float
    possible: float
    submitted_at: int | None
    is_corrected: bool
    comment: str

    @property
    def fraction(self) -> float:
        """The score as a fraction of the maximum."""
        return self.given / self.possible

    def is_same(self, delivery: Delivery) -> bool:
        """Return whether an earlier attempt had the same points."""
        return abs(self.given - delivery.given) < ROUNDING and abs(self.possible - delivery.possible) < ROUNDING

    @property
    def comment_digest(self) -> str:
        """A digest of the comment, which may contain a private link."""
        return sha256(self.comment.encode()).hexdigest()[:12]


class ScoreSender:
    """The sender of scores to one link's column. The methods raise PlatformError."""

    def __init__(
        self, services: PlatformServices, platform: Platform, connection: Connection, link: PlatformLink, overruled: str
    ) -> None:
        """`overruled` is the refusal after which staff asked to send the score again, or ""."""
        self._services = services
        self._platform = platform
        self._link = link
        self._overruled = overruled
        self._is_canvas = connection.is_canvas
        self._protects_edits = connection.is_moodle and not link.has_added_column

    async def check_not_higher(self, score: Score) -> None:
        """Refuse to replace a higher grade, which must come from work that this server does not have."""
        if not score.given and not score.is_corrected:
            raise PlatformError("the work has no points", refusal="no_points")
        grade = await self._fetch_grade(score)
        if grade is not None and grade > score.fraction + ROUNDING:
            refusal = "edited_grade" if score.is_corrected else "higher_grade"
            raise PlatformError(f"{self._platform.name} has a higher grade", refusal=refusal)

    async def check_not_edited(self, score: Score, previous: Delivery) -> None:
        """Refuse to replace a grade that a teacher entered. Moodle protects those itself, except in an added column.

        Canvas's flag `prioritize_non_tool_grade` cannot do this, because it also protects the tool's earlier score.
        An excuse shows only as a grade that has vanished, and any score would remove it.
        """
        if self._protects_edits:
            return
        grade = await self._fetch_grade(score)
        # An attempt that seemed to fail may have arrived.
        ours = [previous.accepted or 0, previous.given / previous.possible, score.fraction]
        if not self._is_canvas:
            # Moodle lowers a score with a bonus to the maximum.
            ours += [min(each, 1) for each in ours]
        if grade is None or all(abs(grade - each) > ROUNDING for each in ours):
            raise PlatformError(f"the grade was changed in {self._platform.name}", refusal="edited_grade")

    async def send(self, score: Score, previous: Delivery | None) -> None:
        """Send a score."""
        message: dict[str, Any] = {
            "userId": score.subject,
            "scoreGiven": score.given,
            "scoreMaximum": score.possible,
            "activityProgress": "Completed" if score.given >= score.possible else "Submitted",
            "gradingProgress": "FullyGraded",
        }
        if score.submitted_at is not None:
            message["submission"] = {"submittedAt": format_time(min(score.submitted_at, time()))}
        # Canvas adds every comment to the submission, whereas Moodle clears its feedback if there is none.
        is_repeated = previous is not None and previous.comment == score.comment_digest
        if score.comment and not (self._is_canvas and is_repeated):
            message["comment"] = score.comment
        if not self._is_canvas:
            await self._post(message)
            return
        # In Canvas, each new submission uses up an attempt.
        is_new = score.submitted_at is not None and not (previous is not None and previous.has_submission)
        try:
            await self._post({**message, CANVAS_SUBMISSION: {"new_submission": is_new}})
        except PlatformError as error:
            if not is_new or error.status != OUT_OF_ATTEMPTS:
                raise
            await self._post({**message, CANVAS_SUBMISSION: {"new_submission": False}})

    async def _post(self, message: dict[str, Any]) -> None:
        try:
            await self._services.send_score(self._platform, self._link.column_url, message)
        except PlatformError as error:
            if self._is_temporary(error):
                raise PlatformError(PlatformProblems.canvas_not_ready(error.status), error.status) from None
            raise

    def _is_temporary(self, error: PlatformError) -> bool:
        return self._is_canvas and error.refusal == "rejected" and error.status in CANVAS_TEMPORARY

    async def _fetch_grade(self, score: Score) -> float | None:
        """Return the platform's grade. If the platform never lets the tool read it, the score waits for staff."""
        unreadable = PlatformError(f"the grade in {self._platform.name} can't be read", refusal="unreadable_grade")
        if not self._link.may_read_results:
            raise unreadable
        try:
            return await self._services.fetch_grade(self._platform, self._link.column_url, score.subject)
        except PlatformError as error:
            # If staff have confirmed that the column exists, only its results are missing.
            is_missing = error.refusal == "no_column" and self._overruled not in ("no_column", "unreadable_grade")
            if is_missing or error.refusal in ("tool_disabled", "course_concluded", "unknown_site"):
                raise
            if error.lacks_scope or (error.refusal and error.status != UNAUTHORIZED and not self._is_temporary(error)):
                raise unreadable from None
            # After a rate limit, an expired token or an outage, the score waits until the grade can be read.
            error.refusal = ""
            raise
