"""Reading an entry of a ZIP archive without unpacking more of it than is needed.

`zipfile` can stop at a given size only with Deflate. With bzip2 and LZMA, it unpacks each block that it reads in full,
and a few kilobytes of those can hold gigabytes.
"""

from __future__ import annotations

import zipfile
import zlib
from copy import copy
from typing import Final

CHUNK_BYTES: Final = 64 * 1024
MAX_DICTIONARY_BYTES: Final = 256 * 1024 * 1024
UNKNOWN_SIZE: Final = b"\xff" * 8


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
