"""Opening the user's browser at an address that contains a secret."""

from __future__ import annotations

import html
import logging
import os
import sys
import tempfile
import threading
import webbrowser
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Final

from app.common.monitoring.logging_json import LOGGER

REDIRECT: Final = """<!doctype html>
<meta charset="utf-8">
<meta http-equiv="refresh" content="0; url={url}">
<title>Orbital Raft</title>
<a href="{url}">Open Orbital Raft</a>
"""
SNAPS: Final = Path("/snap")


def open_page(url: str) -> None:
    """Open an address without waiting, because some browsers return only when the user quits them."""
    threading.Thread(target=webbrowser.open, args=(url,), daemon=True).start()


@contextmanager
def open_secret_page(url: str, fallback: str, seconds: float) -> Iterator[None]:
    """Open an address without showing it to the computer's other users, or else open `fallback`.

    On Linux, everyone can read a browser's command line. So the browser gets a private file that redirects to the
    address, as in Jupyter. The file is deleted after `seconds`, or at the end of the block. Windows hides other users'
    command lines, and macOS passes an address to its default browser without one.
    """
    if sys.platform == "win32" or (sys.platform == "darwin" and not os.environ.get("BROWSER")):
        open_page(url)
        yield
        return
    try:
        path = _write_redirect(url)
    except OSError as error:
        logging.getLogger(LOGGER).warning("the browser cannot be signed in", extra={"why": str(error)})
        path = None
    open_page(path.as_uri() if path is not None else fallback)
    if path is None:
        yield
        return
    expiry = threading.Timer(seconds, path.unlink, kwargs={"missing_ok": True})
    expiry.start()
    try:
        yield
    finally:
        expiry.cancel()
        path.unlink(missing_ok=True)


def _write_redirect(url: str) -> Path:
    # Ubuntu's browsers are snaps, which can read neither /tmp nor the hidden folders of the user's home.
    handle, name = tempfile.mkstemp(".html", "orbital-raft-sign-in-", Path.home() if SNAPS.is_dir() else None)
    with os.fdopen(handle, "w", encoding="utf-8") as file:
        file.write(REDIRECT.format(url=html.escape(url)))
    return Path(name)
