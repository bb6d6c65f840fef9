"""The kinds of assignment. Each implements `app.courses.kind.Kind`."""

from typing import Final

from app.courses.kind import Kind
from app.courses.kinds.homework import HomeworkKind
from app.courses.kinds.lecture import LectureKind
from app.courses.kinds.problem_sets import PracticeKind, QuizKind
from app.courses.kinds.project import ProjectKind

KINDS: Final[tuple[type[Kind], ...]] = (LectureKind, HomeworkKind, PracticeKind, QuizKind, ProjectKind)
