"""The retention period of graded work: lectures and homework, with their rooms and hand-ins."""

from __future__ import annotations

from app.common.settings import DAY_S, Settings
from app.storage.copy import restored_at


class Retention:
    """The rule by which graded work is deleted. The pages show the same dates that the server acts on."""

    def __init__(self, settings: Settings) -> None:
        self.seconds = settings.grade_retention_days * DAY_S
        self.is_set_by_operator = settings.grade_days is not None
        """Whether work is deleted on its date even if nobody has exported the grades."""
        self.restored_at = restored_at(settings.data_dir)

    def expires_at(self, last_active: int) -> int:
        """Return when work expires. Restoring a backup starts the period again."""
        return max(last_active, self.restored_at) + self.seconds
