"""The names in a ZIP archive. Windows writes them in its local code page, and does not say which that is."""

from __future__ import annotations

import re
import zipfile
from typing import IO, Final

UTF8_FLAG: Final = 0x800
UNDECODED: Final = "\N{REPLACEMENT CHARACTER}"
"""The mark of a byte that could not be decoded. The byte follows in hexadecimal, so different names stay different."""


def open_archive(file: IO[bytes], encoding: str) -> zipfile.ZipFile:
    """Open an archive, and decode the names that don't declare their encoding. Raises the errors of `zipfile`.

    The `metadata_encoding` of `zipfile` would refuse the whole archive for one name, which may not even be needed.
    """
    archive = zipfile.ZipFile(file)
    for entry in archive.infolist():
        # `zipfile` has replaced the name if the entry has a second one in Unicode.
        is_replaced = entry.filename.replace("\\", "/") != entry.orig_filename.replace("\\", "/")
        if not (entry.flag_bits & UTF8_FLAG or is_replaced or entry.filename.isascii()):
            name = entry.orig_filename.encode("cp437").decode(encoding, "surrogateescape")
            entry.filename = re.sub("[\udc80-\udcff]", lambda byte: f"{UNDECODED}{ord(byte[0]) & 0xFF:X}", name)
            archive.NameToInfo[entry.filename] = entry
    return archive
