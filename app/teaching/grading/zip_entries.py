"""Reading the names in a ZIP archive, and reading an entry without unpacking more of it than is needed.

`zipfile` can stop at a given size only with Deflate. With bzip2 and LZMA, it unpacks each block that it reads in full,
and a few kilobytes of those can hold gigabytes.
"""

from __future__ import annotations

import re
import zipfile
import zlib
from contextlib import suppress
from copy import copy
from typing import IO, Final

CHUNK_BYTES: Final = 64 * 1024
MAX_DICTIONARY_BYTES: Final = 256 * 1024 * 1024
UNKNOWN_SIZE: Final = b"\xff" * 8
UTF8_FLAG: Final = 0x800
BOX_DRAWING: Final = re.compile("[\u2500-\u259f]")


def open_archive(file: IO[bytes]) -> zipfile.ZipFile:
    """Open an archive, and correct the names that `zipfile` has decoded as CP437. Raises the errors of `zipfile`."""
    archive = zipfile.ZipFile(file)
    for entry in archive.infolist():
        if not entry.flag_bits & UTF8_FLAG and not entry.filename.isascii():
            entry.filename = _decode_name(entry.filename)
            archive.NameToInfo[entry.filename] = entry
    return archive


def _decode_name(name: str) -> str:
    """Decode a name without the UTF-8 flag. macOS writes UTF-8 nonetheless, and Chinese Windows writes GB 2312."""
    # In CP437, Chinese looks like box-drawing characters, which no real name has.
    for encoding in ("utf-8", "gb2312") if BOX_DRAWING.search(name) else ("utf-8",):
        with suppress(UnicodeError):
            return name.encode("cp437").decode(encoding)
    return name


def read_start(archive: zipfile.ZipFile, entry: zipfile.ZipInfo, size: int) -> bytes:
    """Return at most `size` bytes from the start of an entry. Raises the errors of `zipfile`."""
    if entry.compress_type not in (zipfile.ZIP_BZIP2, zipfile.ZIP_LZMA):
        with archive.open(entry) as opened:
            return opened.read(size)
    try:
        content = _unpack(archive, entry, min(size, entry.file_size))
    except ImportError as error:
        raise NotImplementedError(f"this Python lacks the module {error.name}") from None
    if size >= entry.file_size and zlib.crc32(content) != entry.CRC:
        raise zipfile.BadZipFile(f"{entry.filename} is damaged")
    return content


def _unpack(archive: zipfile.ZipFile, entry: zipfile.ZipInfo, size: int) -> bytes:
    # Python can be built without these modules.
    import bz2
    import lzma

    # Reading the entry as a stored one gives its packed bytes. Its checksum is that of the unpacked ones.
    packed = copy(entry)
    packed.compress_type, packed.file_size = zipfile.ZIP_STORED, entry.compress_size
    del packed.CRC
    with archive.open(packed) as opened:
        unpacker: bz2.BZ2Decompressor | lzma.LZMADecompressor
        if entry.compress_type == zipfile.ZIP_BZIP2:
            unpacker, chunk = bz2.BZ2Decompressor(), opened.read(CHUNK_BYTES)
        else:
            # ZIP puts four bytes before the five of the properties, and omits the size after them (APPNOTE 5.8.8).
            unpacker = lzma.LZMADecompressor(lzma.FORMAT_ALONE, MAX_DICTIONARY_BYTES)
            chunk = opened.read(9)[4:] + UNKNOWN_SIZE
        content = b""
        try:
            while chunk and len(content) < size and not unpacker.eof:
                content += unpacker.decompress(chunk, size - len(content))
                chunk = opened.read(CHUNK_BYTES)
        except (OSError, lzma.LZMAError) as error:
            raise zipfile.BadZipFile(str(error)) from None
    return content
