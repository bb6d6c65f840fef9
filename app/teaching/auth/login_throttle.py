"""Rate limiting of wrong join codes and keys, per client network."""

from __future__ import annotations

import math
from collections import OrderedDict
from collections.abc import Callable
from http import HTTPStatus
from time import monotonic
from typing import Final

from app.common.errors import RequestError
from app.common.http.rate_limits import network_of
from app.common.texts import Errors, Legal

FREE: Final = 200
"""The allowed burst of failures. Half of a full class behind one address may mistype; there are 244 million codes."""
EACH_S: Final = 6.0
"""The interval at which one more attempt is allowed after the burst."""
MAX_ADDRESSES: Final = 10_000


class TooManyTries(RequestError):  # noqa: N818 - named after what happened
    """The client must wait `seconds` before the next attempt."""

    def __init__(self, seconds: int, says: str = "") -> None:
        says = says or Errors.too_many_tries()
        legal = Legal.again_in(seconds)
        super().__init__("too_many_tries", says, legal=legal, status=HTTPStatus.TOO_MANY_REQUESTS)
        self.seconds = seconds
        self.headers["Retry-After"] = str(seconds)


class LoginThrottle:
    """A leaky bucket of failed attempts for each client network."""

    def __init__(
        self, clock: Callable[[], float] = monotonic, *, burst: int = FREE, each_s: float = EACH_S, says: str = ""
    ) -> None:
        self._clock = clock
        self._burst = burst
        self._each_s = each_s
        self._says = says
        self._wrong: OrderedDict[str, tuple[float, float]] = OrderedDict()

    @property
    def size(self) -> int:
        """The number of tracked networks."""
        return len(self._wrong)

    def check(self, address: str, extra: int = 0) -> None:
        """Raise TooManyTries if the address has used its burst and `extra` more. Call this before the comparison."""
        excess = self._now(network_of(address)) - (self._burst + extra - 1)
        if excess > 0:
            raise TooManyTries(math.ceil(excess * self._each_s), self._says)

    def count(self, address: str) -> None:
        """Record a failed attempt."""
        network = network_of(address)
        self._wrong[network] = (self._now(network) + 1, self._clock())
        self._wrong.move_to_end(network)
        if len(self._wrong) > MAX_ADDRESSES:
            self._wrong.popitem(last=False)

    def cancel_failure(self, address: str) -> None:
        """Cancel one failed attempt."""
        if (network := network_of(address)) in self._wrong:
            self._wrong[network] = (max(0.0, self._now(network) - 1), self._clock())

    def _now(self, network: str) -> float:
        wrong, at = self._wrong.get(network, (0.0, 0.0))
        return max(0.0, wrong - (self._clock() - at) / self._each_s)
