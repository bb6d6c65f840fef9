"""The kinds of assignment. Each implements `app.teaching.courses.kind.Kind`.

Read `problem_sets` first, which has practice sets and quizzes. `homework` and `lecture` share the base class in
`session_kind`, `project` is the programming project, and `puzzle` an instructor's puzzle.
"""

from typing import Final

from app.teaching.courses.kind import Kind
from app.teaching.courses.kinds.homework import HomeworkKind
from app.teaching.courses.kinds.lecture import LectureKind
from app.teaching.courses.kinds.problem_sets import PracticeKind, QuizKind
from app.teaching.courses.kinds.project import ProjectKind
from app.teaching.courses.kinds.puzzle import PuzzleKind

KINDS: Final[tuple[type[Kind], ...]] = (LectureKind, HomeworkKind, PuzzleKind, PracticeKind, QuizKind, ProjectKind)
