"""What the instructor and the students see of a homework."""

from __future__ import annotations

from app.classroom.names import shown_code
from app.homework.study import Study
from app.homework.task import Score, Student, Task
from app.lessons import Catalogue
from app.wire import homework as wire


def task_document(task: Task, catalogue: Catalogue) -> wire.Task:
    """What everybody knows of homework. A scenario that is no longer in the catalogue has its id for a title."""
    try:
        lesson = catalogue.lesson(task.lesson)
    except KeyError:
        lesson = None
    known = {scenario.id: scenario for scenario in (lesson.scenarios if lesson is not None else ())}
    return {
        "homework": task.id,
        "code": shown_code(task.code),
        "title": task.title,
        "lesson": {"id": task.lesson, "title": lesson.title if lesson is not None else task.lesson},
        "scenarios": [
            {"id": name, "title": known[name].title, "minutes": known[name].minutes}
            if name in known
            else {"id": name, "title": name, "minutes": 0}
            for name in task.scenarios
        ],
        "due": task.due,
        "asks": task.asks,
        "late_per_day": task.late_per_day,
        "unsigned": task.unsigned,
        "open": task.open,
        "in_course": task.place is not None,
    }


def own_document(study: Study, student: Student, catalogue: Catalogue) -> wire.Own:
    """Homework as one of its students sees it."""
    return {
        **task_document(study.task, catalogue),
        "you": student.identity,
        "taken": {name: {"met": taken.met, "goals": taken.goals} for name, taken in student.taken.items()},
        "handed_in": student.handed_in,
        "ahead": student.is_ahead,
        "files": student.files,
    }


def results_document(study: Study, catalogue: Catalogue, expires_at: float) -> wire.Results:
    """Homework as the instructor sees it: a row for everybody who came, and who on the class list has not."""
    task, people = study.task, study.task.people
    came = {person for student, person in people.items() if student in task.students}
    return {
        **task_document(task, catalogue),
        "students": [
            {
                "id": student.id,
                "identity": student.identity,
                "name": people[student.id].name,
                "listed": people[student.id] in task.class_list,
                "taken": {name: {"met": taken.met, "goals": taken.goals} for name, taken in student.taken.items()},
                "handed_in": student.handed_in,
                "late": task.days_late(student.handed_in) if student.handed_in is not None else 0,
                "ahead": student.is_ahead,
                "files": student.files,
                "section": student.section,
                "score": _score(student.score) if student.score is not None else None,
            }
            for student in task.students.values()
        ],
        "missing": [person.name for person in task.class_list if person not in came],
        "listed": len(task.class_list),
        "expires_at": expires_at,
    }


def _score(score: Score) -> wire.Score:
    return {
        "given": score.given,
        "possible": score.possible,
        "told_at": score.told_at,
        "trouble": score.trouble,
        "refusal": score.refusal,
    }
