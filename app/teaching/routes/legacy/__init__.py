"""Routes that exist only for programs written against earlier versions. No page uses them, and they get no new fields.

Read `sessions` first: its routes change a course through one of its lectures or homework. `scores` resends scores.
"""

from typing import Final

from app.teaching.routes.legacy import scores, sessions

ROUTERS: Final = (sessions.lectures_router, sessions.homework_router, scores.scores_router)
