"""Decompression of imported logs and metrics."""

from __future__ import annotations

import gzip
import zlib
from io import BytesIO

from raft_core.text import Decoding, TextError


def decompress(content: bytes, limit: int) -> bytes:
    """Return at most `limit + 1` bytes of a gzip file's content, or other content as it is. Raises TextError."""
    # A file that exceeds the limit may have been read only in part, and would seem to be damaged.
    if len(content) > limit or not content.startswith(b"\x1f\x8b"):
        return content
    try:
        with gzip.GzipFile(fileobj=BytesIO(content)) as file:
            return file.read(limit + 1)
    except OSError, EOFError, zlib.error:
        raise TextError(1, 1, Decoding.damaged_gzip(), Decoding.copy_again()) from None
