"""The warnings and errors of exports for a learning platform."""

from __future__ import annotations

from collections.abc import Iterable
from typing import Literal

from app.common.errors import RequestError, as_sentence, message_of
from raft_core.phrase import Text, Texts

Need = Literal["", "gradebook", "identifiers", "column", "maximum"]


class ExportError(ValueError):
    """The grades can't be exported safely. `needs` is what the instructor has to supply, if anything."""

    def __init__(self, message: str, needs: Need = "") -> None:
        super().__init__(message)
        self.needs = needs

    def as_request_error(self, code: str, where: str) -> RequestError:
        """Return the error for a route to raise."""
        says = as_sentence(message_of(self))
        return RequestError(code, says, where=where, status=422, details={"needs": self.needs} if self.needs else None)


class ExportTexts(Texts):
    """Why a file for a learning platform is refused."""

    no_gradebook = Text(
        "without {platform}'s gradebook, the file could overwrite grades there. Add the gradebook, or allow overwriting"
    )
    would_erase = Text(
        "{title} has no score for {names}, and an empty cell would erase a grade in {platform}. "
        "Add {platform}'s gradebook, or export one assignment at a time"
    )
    no_identifiers = Text(
        "{platform} can't identify any of these students. Add its gradebook, or a roster with IDs, logins or addresses"
    )
    no_scores = Text("there are no scores to export")
    nothing_marked = Text("there are no totals to export yet. Mark the explanations first")
    not_from_moodle = Text(
        "this isn't a Moodle gradebook, which has an ID number or email address, and columns such as “Lab 1 (Real)”"
    )
    several_columns = Text(
        "“{title}” could mean any of these columns: {columns}. Enter the full name of the one that you mean"
    )
    no_grade_item = Text(
        "the gradebook has no column with the points for “{title}”. Create that grade item in Moodle and export the "
        "gradebook again, or enter the name of one of these columns: {columns}"
    )
    no_real_grades = Text("the gradebook has no points. Export it from Moodle again, with the display type “Real”")
    not_an_assignment = Text("the column “{title}” isn't an assignment in Canvas. Enter a different column name")
    same_column = Text("two assignments would go into the column “{title}”. Enter a different column name for one")
    no_maximum = Text("the gradebook doesn't give a maximum for {titles}. Enter the maximum that it has in {platform}")
    unreadable_grade = Text(
        "“{value}” in the column “{title}” on line {line} of the gradebook isn't clearly a number of points. "
        "Export the gradebook again with grades shown as points, and don't save it in a spreadsheet"
    )
    unreadable_time = Text(
        "“{value}” in the column “{title}” on line {line} of the gradebook isn't a time. "
        "Export the gradebook again, and don't save it in a spreadsheet"
    )
    different_rows = Text("the gradebook has {name} on the lines {lines}, with different values for “{title}”")


class ExportNotes(Texts):
    """Warnings about the rows and columns of an exported gradebook."""

    not_begun_left_out = Text("{title} is left out, because it hasn't started")
    open_quiz_left_out = Text("{title} is left out, because the quiz is still open")
    scores_left_out = Text("{title} is left out, although it has scores that count in the gradebook")
    dropped_left_out = Text("These students are left out, because they have dropped the course: {names}")
    open_quiz = Text("{title} is still open, so its scores are not final, and the platform may show them to students")
    extended = Text("{title}: the file has no score for {names}, because the quiz is still open for them")
    excused_in_moodle = Text(
        "{title}: the file has no grade for {names}, because Moodle can't import “excused”; mark it as “Excluded” there"
    )
    shared_correction = Text(
        "{title}: the correction for {names} applies to the whole lecture, so this lesson gets its share"
    )
    above_maximum = Text("{title}: the score for {names} is above the maximum of {possible}, which Moodle may refuse")
    empty_left_out = Text("{title} is left out, because nobody has a score")
    unidentified = Text("These students are left out, because {platform} can't identify them for certain: {names}")
    not_assigned = Text("{title}: these students get no score, because Canvas hasn't assigned it to them: {names}")
    higher_kept = Text(
        "{title}: these grades in {platform} are kept, because the file would have lowered them: {names}"
    )
    higher_replaced = Text("{title}: importing the file lowers these grades in {platform}: {names}")
    feedback_left_out = Text(
        "{title}: the feedback is left out, because it could erase feedback in Moodle. "
        "To include it, add a gradebook that was exported with feedback"
    )
    scaled = Text("{title}: the scores are scaled from {possible} points to {maximum}")


def quoted(titles: Iterable[str]) -> str:
    """Return a list of titles for a message."""
    return ", ".join(f"“{title}”" for title in titles)
