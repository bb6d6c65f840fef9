"""The signature of a whole file of saved work.

Traces and attempts have signatures of their own. This one shows that nobody has added any to the file or removed any,
or changed the name in it. It doesn't show that the name is true, because the student has typed it.
"""

from __future__ import annotations

import hmac
import json
from collections.abc import Iterable
from hashlib import sha256


def digest_of_work(name: str, browser: str, traces: Iterable[bytes], attempts: bytes) -> str:
    """Return a digest of everything that a grader reads in saved work."""
    parts = [sha256(each).hexdigest() for each in (attempts, *traces)]
    return sha256(json.dumps([name, browser, *parts]).encode()).hexdigest()


def sign_work(digest: str, key: bytes) -> str:
    """Return the signature of the saved work with a digest."""
    # The prefix keeps this use of the signing key apart from the others.
    return hmac.new(key, f"saved work\n{digest}".encode(), "sha256").hexdigest()
