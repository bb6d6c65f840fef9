"""RSA key generation and signing. The library is slow to import, so import this module only where you need it."""

from __future__ import annotations

from functools import lru_cache
from typing import Any, Final

import jwt
from cryptography.hazmat.primitives import serialization
from cryptography.hazmat.primitives.asymmetric import rsa
from jwt.algorithms import RSAAlgorithm

ALGORITHM: Final = "RS256"
BITS: Final = 2_048


def generate_key() -> str:
    """Generate a private key in PEM format."""
    private = rsa.generate_private_key(65_537, BITS)
    pem = private.private_bytes(
        serialization.Encoding.PEM, serialization.PrivateFormat.PKCS8, serialization.NoEncryption()
    )
    return pem.decode()


def public_jwk(pem: str) -> dict[str, Any]:
    """Return the public half of a private key as a JSON Web Key."""
    numbers = RSAAlgorithm.to_jwk(_load(pem).public_key(), as_dict=True)
    return {"kty": "RSA", "n": numbers["n"], "e": numbers["e"], "alg": ALGORITHM, "use": "sig"}


def sign_jwt(claims: dict[str, Any], pem: str, key_id: str) -> str:
    """Return the claims as a signed JWT."""
    return jwt.encode(claims, jwt.Key.load(_load(pem), ALGORITHM), headers={"kid": key_id})


@lru_cache(maxsize=4)
def _load(pem: str) -> rsa.RSAPrivateKey:
    """Load a private key. The result is cached, because validating a key takes longer than signing with it."""
    key = serialization.load_pem_private_key(pem.encode(), None)
    if not isinstance(key, rsa.RSAPrivateKey):
        raise TypeError("expected an RSA key")
    return key
