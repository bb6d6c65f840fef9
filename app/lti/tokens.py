"""Tokens that platforms sign: who signed them, for whom, and whether they hold now (Security Framework 1.0, 5.1.3)."""

from __future__ import annotations

from typing import Any, Final

import jwt

from app.errors import RequestError, message_of
from app.lti.calls import PlatformError
from app.lti.key_sets import KeySets
from app.lti.login import refused
from app.lti.platforms import Platform
from app.texts import Launches

LEEWAY_S: Final = 60
"""How far apart the clocks of the platform and of the server may be."""


async def signed_claims(token: str, platform: Platform, keys: KeySets) -> dict[str, Any]:
    """The claims of a token that the platform signed for us, and that holds now."""
    try:
        header = jwt.get_unverified_header(token)
        if header.get("alg") != "RS256":
            raise refused("bad_signature", Launches.bad_signature(platform.name))
        key = await keys.key(platform, str(header.get("kid", "")))
        if key is None:
            raise refused("unknown_key", Launches.unknown_key(platform.name))
        options: Any = {"require": ["exp", "iat", "iss", "aud", "nonce"], "verify_sub": False}
        claims: dict[str, Any] = jwt.decode(
            token, key, ["RS256"], options, audience=platform.client_id, issuer=platform.issuer, leeway=LEEWAY_S
        )
        return claims
    except PlatformError as error:
        raise refused("platform_silent", Launches.platform_silent(reason=message_of(error)), 502) from None
    except jwt.PyJWTError as error:
        raise _of_token(error, platform) from None


def _of_token(error: jwt.PyJWTError, platform: Platform) -> RequestError:
    match error:
        case jwt.ExpiredSignatureError():
            return refused("token_expired", Launches.token_expired())
        case jwt.ImmatureSignatureError():
            return refused("token_from_the_future", Launches.token_from_the_future())
        case jwt.InvalidIssuerError():
            return refused("bad_issuer", Launches.bad_issuer(platform.name))
        case jwt.InvalidAudienceError():
            return refused("bad_audience", Launches.bad_audience())
        case jwt.InvalidSignatureError():
            return refused("bad_signature", Launches.bad_signature(platform.name))
        case jwt.MissingRequiredClaimError():
            return refused("claim_missing", Launches.claim_missing(error.claim))
        case _:
            return refused("not_a_token", Launches.not_a_token())
