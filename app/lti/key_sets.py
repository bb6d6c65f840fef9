"""The public keys of platforms: asked for once, and again when a token names one that is not known yet."""

from __future__ import annotations

import asyncio
from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from time import monotonic
from typing import TYPE_CHECKING, Final

from app.lti.calls import PlatformError, ask
from app.lti.platforms import Platform
from app.texts import PlatformProblems

if TYPE_CHECKING:
    import jwt

AGAIN_S: Final = 10.0
"""How long a platform is not asked again: a forged token may name any key."""
KEEP_S: Final = 6 * 3_600.0
"""How long a key is believed that the platform may have withdrawn."""
SIGNS: Final = ("RSA",)


@dataclass(slots=True)
class _Known:
    keys: Mapping[str, jwt.PyJWK] = field(default_factory=dict)
    asked_at: float = float("-inf")
    trouble: PlatformError | None = None
    lock: asyncio.Lock = field(default_factory=asyncio.Lock)


class KeySets:
    """The keys of every platform by their ids."""

    def __init__(self, clock: Callable[[], float] = monotonic) -> None:
        self._clock = clock
        self._known: dict[str, _Known] = {}

    async def key(self, platform: Platform, identity: str) -> jwt.PyJWK | None:
        """The key of an id; None when the platform has no such key. Raises PlatformError when it cannot be asked."""
        known = self._known.setdefault(f"{platform.id} {platform.keys_url}", _Known())
        async with known.lock:
            age = self._clock() - known.asked_at
            if age >= KEEP_S or (identity not in known.keys and age >= AGAIN_S):
                known.trouble = None
                try:
                    known.keys = keys_in((await ask(platform, "GET", platform.keys_url)).document)
                except PlatformError as error:
                    known.trouble = error
                known.asked_at = self._clock()
        if identity not in known.keys and known.trouble is not None:
            raise known.trouble
        return known.keys.get(identity)


def keys_in(document: object) -> dict[str, jwt.PyJWK]:
    """The keys of a key set with which a token may be signed."""
    # This takes long to load, and a server without a platform never needs it.
    import jwt

    listed = document.get("keys") if isinstance(document, dict) else None
    if not isinstance(listed, list):
        raise PlatformError(PlatformProblems.no_key_set())
    keys = {}
    for each in listed:
        if isinstance(each, dict) and each.get("kty") in SIGNS and each.get("use", "sig") == "sig":
            try:
                keys[str(each.get("kid", ""))] = jwt.PyJWK(each, "RS256")
            except jwt.PyJWTError:
                continue
    return keys
