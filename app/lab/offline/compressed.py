"""Decompression of imported logs and metrics."""

from __future__ import annotations

import gzip
import zlib
from io import BytesIO

from raft_core.text import Decoding, TextError


def decompress(content: bytes, limit: int) -> bytes:
    """Return at most `limit + 1` bytes of a gzip file's content, or other content as it is. Raises TextError."""
    if not content.startswith(b"\x1f\x8b"):
        return content
    try:
        with gzip.GzipFile(fileobj=BytesIO(content)) as file:
            return file.read(limit + 1)
    except (OSError, EOFError, zlib.error):
        raise TextError(1, 1, Decoding.damaged_gzip(), Decoding.save_as_text()) from None
