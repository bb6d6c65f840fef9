"""Logins: a platform begins one, we send the browser back to it, and it returns with a token (OpenID Connect).

Nobody can begin a login for somebody else: what the browser was given at the beginning is asked for at the end, and
every token counts once.
"""

from __future__ import annotations

import hashlib
import secrets
from collections import OrderedDict
from collections.abc import Callable, Mapping
from dataclasses import asdict, dataclass
from time import time
from typing import Any, Final
from urllib.parse import urlencode

from app.errors import RequestError
from app.lti.platforms import Platform, Platforms
from app.lti.sealed import seal, unseal
from app.security import Signer, new_token, same_token
from app.texts import Launches

LOGIN_S: Final = 600
"""How long a login may take: the platform may ask for a password."""
MAX_LENGTH: Final = 4_000
"""Of a state, which platforms carry in an address, and of what they want back unchanged."""
LAUNCH: Final = "/lti/launch"
"""Where every launch ends."""
MAX_PENDING_LOGINS: Final = 2_000
COOKIE: Final = "orbital-lti-"


@dataclass(slots=True, frozen=True)
class Begun:
    """A login that is under way. `proof` is the hash of what the browser was given."""

    platform: str
    home: str
    """Where the lab is for the platform: what it launches lies below."""
    target: str
    nonce: str
    proof: str
    storage: str = ""
    """The frame of the platform that keeps things for us, where it has one."""

    @property
    def cookie(self) -> str:
        """Each login has its own: a page of a course may open several at once."""
        return COOKIE + self.nonce[:8]


@dataclass(slots=True, frozen=True)
class Leaving:
    """Where to send the browser, and what it has to bring back."""

    platform: Platform
    begun: Begun
    state: str
    secret: str
    url: str


class Logins:
    """Begins logins, and knows those that it began. They do not outlive the process, and so no token counts twice."""

    def __init__(self, platforms: Platforms, signer: Signer, clock: Callable[[], float] = time) -> None:
        self._platforms = platforms
        self._signer = signer
        self._clock = clock
        self._purpose = f"login {secrets.token_hex(8)}"
        self._used: dict[str, int] = {}
        self._asked: OrderedDict[str, Mapping[str, str]] = OrderedDict()

    def begin(self, asked: Mapping[str, str], home: str) -> Leaving:
        """Begin a login that a platform asks for. `home` is where the lab is.

        Raises RequestError for a platform that is not registered, and for an address that is not ours.
        """
        issuer, target, hint = (asked.get(name, "") for name in ("iss", "target_link_uri", "login_hint"))
        if not issuer or not target or not hint or max(map(len, asked.values())) > MAX_LENGTH:
            raise refused("not_a_login", Launches.not_a_login())
        platform = self._platforms.of(issuer, asked.get("client_id", ""), asked.get("lti_deployment_id", ""))
        if platform is None:
            raise refused("unknown_platform", Launches.unknown_platform(issuer[:200]))
        if not (target == home or target.startswith((f"{home}/", f"{home}?"))):
            raise refused("bad_target", Launches.not_our_address(home))
        secret, nonce = new_token(), new_token()
        storage = asked.get("lti_storage_target", "")[:100]
        begun = Begun(platform.id, home, target, nonce, _hash(secret), storage)
        state = seal(self._purpose, asdict(begun), self._signer, self._clock() + LOGIN_S)
        if len(state) > MAX_LENGTH:
            raise refused("not_a_login", Launches.not_a_login())
        self._asked[nonce] = dict(asked)
        if len(self._asked) > MAX_PENDING_LOGINS:
            self._asked.popitem(last=False)
        selection = {
            "scope": "openid",
            "response_type": "id_token",
            "response_mode": "form_post",
            "prompt": "none",
            "client_id": platform.client_id,
            "redirect_uri": f"{home}{LAUNCH}",
            "login_hint": hint,
            "state": state,
            "nonce": nonce,
        }
        if "lti_message_hint" in asked:
            selection["lti_message_hint"] = asked["lti_message_hint"]
        joint = "&" if "?" in platform.login_url else "?"
        return Leaving(platform, begun, state, secret, f"{platform.login_url}{joint}{urlencode(selection)}")

    def find(self, state: str) -> tuple[Begun, Platform]:
        """The login of a state. Raises RequestError for one that is forged, too old or not of this process."""
        begun = Begun(**read_note(self._purpose, state, self._signer, self._clock()))
        platform = self._platforms.find(begun.platform)
        if platform is None:
            raise refused("login_expired", Launches.login_expired())
        return begun, platform

    def proves(self, begun: Begun, secret: str) -> bool:
        """Whether this is the browser in which the login began."""
        return same_token(_hash(secret), begun.proof)

    def use(self, begun: Begun) -> None:
        """Let this login count. Raises RequestError when it has counted before."""
        now = int(self._clock())
        self._used = {nonce: until for nonce, until in self._used.items() if until > now} if self._used else {}
        if begun.nonce in self._used:
            raise refused("launched_before", Launches.launched_before())
        # A state that is older is refused before its nonce is looked at.
        self._used[begun.nonce] = now + LOGIN_S
        self._asked.pop(begun.nonce, None)

    def again(self, begun: Begun) -> Mapping[str, str] | None:
        """What the platform asked for, to begin the same login in a window of its own."""
        return self._asked.get(begun.nonce)


def read_note(purpose: str, note: str, signer: Signer, now: float) -> dict[str, Any]:
    """What a browser brings back of ours. Raises RequestError when it is forged or too old."""
    try:
        found = unseal(purpose, note, signer, now)
    except TimeoutError:
        raise refused("login_expired", Launches.login_expired()) from None
    if found is None:
        raise refused("bad_state", Launches.bad_state())
    return found


def refused(code: str, says: str, status: int = 403) -> RequestError:
    """Why a launch does not count."""
    return RequestError(code, says, where="launch", status=status)


def _hash(secret: str) -> str:
    return hashlib.sha256(secret.encode()).hexdigest()[:40]
