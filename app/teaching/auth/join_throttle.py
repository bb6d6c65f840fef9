"""Rate limiting of joining a course, a lecture or homework, per client network.

A whole class may share one address, so the limits are far above what it needs. Personal links, sign-on and learning
platforms are never limited.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from time import monotonic
from typing import Final

from app.common.errors import RequestError
from app.teaching.auth.login_throttle import LoginThrottle
from app.teaching.roster.texts import RosterErrors

SPARE_JOINS: Final = 600
"""The allowed burst of joins, in addition to one for each expected student."""
RELEASES: Final = 100
RELEASE_S: Final = 60.0
GUESSES: Final = frozenset(
    {"not_on_roster", "not_listed", "wrong_identifier", "identifier_needed", "identity_taken", "identity_reserved"}
)
"""The codes of the errors that reveal whether an identifier is on the roster."""


class JoinThrottle:
    """Counts wrong guesses, joins and released names for each `scope`, which is the ID of what is joined."""

    def __init__(self, clock: Callable[[], float] = monotonic) -> None:
        self._guesses = LoginThrottle(clock)
        self._joins = LoginThrottle(clock, burst=SPARE_JOINS, says=RosterErrors.too_many_joins())
        self._releases = LoginThrottle(clock, burst=RELEASES, each_s=RELEASE_S, says=RosterErrors.too_many_joins())

    @contextmanager
    def joining(self, scope: str, address: str, expected: int) -> Iterator[None]:
        """Count the attempt to join that the block makes. Raises TooManyTries before it, if the client must wait.

        Each success cancels one failure, so that every student of a large class may mistype once.
        """
        key = f"{scope} {address}"
        self._guesses.check(key)
        self._joins.check(key, extra=expected)
        try:
            yield
        except RequestError as error:
            if error.code in GUESSES:
                self._guesses.count(key)
            raise
        self._joins.count(key)
        self._guesses.cancel_failure(key)

    def release(self, scope: str, address: str) -> None:
        """Count that a student gives up a name or their work, or asks to. Raises TooManyTries."""
        key = f"{scope} {address}"
        self._releases.check(key)
        self._releases.count(key)
