"""The JSON documents of the homework API."""

from __future__ import annotations

from collections.abc import Mapping

from app.common.errors import RequestError
from app.common.wire import homework as wire
from app.learning.judging.assignment import GradedLesson
from app.learning.lessons import Catalogue
from app.learning.lessons.path import reading_of
from app.teaching.auth.codes import format_code
from app.teaching.homework.gradebook import assignment_of, problem_set
from app.teaching.homework.session import HomeworkSession
from app.teaching.homework.state import HomeworkState, HomeworkStudent
from app.teaching.homework.tries import accepted_rules


def homework_document(state: HomeworkState, catalogue: Catalogue) -> wire.Task:
    """Return an assignment's public description. A scenario missing from the catalogue has its ID as its title."""
    try:
        lesson = catalogue.lesson(state.lesson)
    except KeyError:
        lesson = None
    known = {scenario.id: scenario for scenario in (lesson.scenarios if lesson is not None else ())}
    readings = {name: reading_of(lesson, each) for name, each in known.items() if lesson is not None}
    return {
        "homework": state.id,
        "code": format_code(state.code),
        "title": state.settings.title,
        "lesson": {"id": state.lesson, "title": lesson.title if lesson is not None else state.lesson},
        "scenarios": [
            {"id": name, "title": known[name].title, "minutes": known[name].minutes, "reading": readings[name]}
            if name in known
            else {"id": name, "title": name, "minutes": 0, "reading": None}
            for name in state.scenarios
        ],
        "due": state.settings.due,
        "asks": state.asks,
        "late_per_day": state.settings.late_per_day,
        "unsigned": state.settings.unsigned,
        "weights": dict(state.settings.weights),
        "has_problems": bool(state.exercises),
        "open": state.settings.open,
        "in_course": state.resource_link is not None,
        "course": state.public_course,
        "time_zone": state.settings.time_zone,
    }


def student_document(
    homework: HomeworkSession, student: HomeworkStudent, catalogue: Catalogue, points: wire.Points | None
) -> wire.Own:
    """Return an assignment with one student's progress."""
    state, now, assignment = homework.state, homework.now(), _assignment(homework)
    is_open, worth = state.is_open_for(student, now), _prediction_points(assignment)
    kept = assignment.with_extension(state.extension(student.id)).rubric.kept(now) if assignment else 1
    return {
        **homework_document(state, catalogue),
        "shares": _shares(assignment) if assignment else None,
        "exercises": problem_set(homework, assignment, student).progress() if assignment else [],
        "points": points if assignment and student.handed_in is not None else None,
        "due": state.due_for(student),
        "open": is_open,
        "you": student.identity,
        "taken": _taken(student, assignment, worth),
        "rules": accepted_rules(student, homework.rounds),
        "worth": {key: round(points * kept, 2) if is_open else 0 for key, points in worth.items()},
        "days_late": state.days_late(student, now),
        "kept": kept,
        "shows_answers": state.is_over_for(student, now),
        "handed_in": student.handed_in,
        "ahead": student.has_unsubmitted_work,
        "files": student.files,
    }


def results_document(homework: HomeworkSession, catalogue: Catalogue, expires_at: float) -> wire.Results:
    """Return the instructor's view: a row for each member. The course adds the grades, and who is missing."""
    state, roster = homework.state, homework.state.roster
    people, entries = state.people, roster.matching.entries
    assignment = _assignment(homework)
    worth = _prediction_points(assignment)
    return {
        **homework_document(state, catalogue),
        "shares": _shares(assignment) if assignment else None,
        "students": [
            {
                "id": student.id,
                "identity": student.identity,
                "name": entries[student.id].label if student.id in entries else people[student.id].name,
                "listed": student.id in entries,
                "deleted": len(state.deletions_of(student.id)),
                "asks_deletion": state.asks_deletion(student.id),
                "began_as": state.former_identities.get(student.id, []),
                "taken": _taken(student, assignment, worth),
                "handed_in": student.handed_in,
                "late": state.days_late(student, student.handed_in) if student.handed_in is not None else 0,
                "ahead": student.has_unsubmitted_work,
                "files": student.files,
                "section": student.section,
                "points": None,
                "corrected": False,
                "score": None,
            }
            for student in state.students.values()
        ],
        "missing": [],
        "listed": len(roster.listed),
        "unidentifiable": sum(not entry.value(state.asks) for entry in roster.listed) if not state.resource_link else 0,
        "deleted": len(state.deletions),
        "expires_at": expires_at,
        "same_runs": [],
    }


def _taken(
    student: HomeworkStudent, assignment: GradedLesson | None, worth: Mapping[str, float]
) -> dict[str, wire.Taken]:
    taken: dict[str, wire.Taken] = {}
    for name, work in student.attempts.items():
        scenario = assignment.scenario(name) if assignment else None
        graded = {each.id for each in scenario.questions if worth.get(f"{name}/{each.id}")} if scenario else set()
        answered = graded.intersection(work.locked_answers)
        taken[name] = {
            "met": work.met,
            "skipped": len(work.skipped_goals),
            "goals": len(scenario.goals) if scenario else work.goals,
            "answered": len(answered),
            "undecided": len(answered - work.shown_outcomes),
            "questions": len(graded),
        }
        if graded and scenario and scenario.run is not None and not any(goal.points for goal in scenario.goals):
            # These goals only mark the ends of the steps, so the answers show the progress.
            taken[name] |= {"met": 0, "skipped": 0, "goals": 0}
    return taken


def _prediction_points(assignment: GradedLesson | None) -> dict[str, float]:
    if assignment is None:
        return {}
    points = assignment.rubric.question_points
    return {
        f"{scenario.id}/{question.id}": points(scenario.id, question.id, question.points) * assignment.scale
        for scenario in assignment.scenarios
        for question in scenario.questions
        if not question.is_per_branch and assignment.rubric.answers != "best"
    }


def _assignment(homework: HomeworkSession) -> GradedLesson | None:
    try:
        return assignment_of(homework)
    except RequestError:
        # The pages still work if the lesson is gone.
        return None


def _shares(assignment: GradedLesson) -> wire.Shares:
    parts, scenarios = assignment.parts, assignment.scenarios
    return {
        "problems": round(parts["problems"], 2),
        "questions": round(parts["questions"], 2),
        "goals": round(parts["goals"], 2),
        "participation": round(parts["participation"], 2),
        "total": round(assignment.possible_score, 2),
        "question_count": sum(bool(one.points) for each in scenarios for one in each.questions),
        "round_count": sum(each.is_round for each in scenarios),
    }
