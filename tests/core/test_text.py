"""Decoding of text files in different encodings, and errors for other files."""

from __future__ import annotations

import pytest

from raft_core.text import TextError, printable, text_of

CLEAN = 'cluster S1 S2 S3\nclient c1 put name "Zoë 一 李"\n'
WINDOWS = CLEAN.replace("\n", "\r\n")


@pytest.mark.parametrize(
    "saved",
    [
        CLEAN.encode(),
        WINDOWS.encode(),
        CLEAN.replace("\n", "\r").encode(),
        WINDOWS.encode("utf-8-sig"),
        WINDOWS.encode("utf-16"),
        b"\xfe\xff" + CLEAN.encode("utf-16-be"),
        WINDOWS.encode("utf-16-le"),
        CLEAN.encode("utf-16-be"),
        CLEAN.encode("utf-32"),
    ],
)
def test_all_supported_encodings_give_the_same_text(saved: bytes) -> None:
    assert text_of(saved) == CLEAN


def test_boms_of_concatenated_files_are_removed() -> None:
    part = "one\r\n".encode("utf-8-sig")
    assert text_of(part + part) == "one\none\n"


def test_a_bom_inside_a_line_is_kept() -> None:
    assert text_of("a\ufeffb".encode()) == "a\ufeffb"


@pytest.mark.parametrize("content", [b"", b"\xef\xbb\xbf", b"\xff\xfe"])
def test_an_empty_file_is_an_empty_text(content: bytes) -> None:
    assert text_of(content) == ""


@pytest.mark.parametrize(
    ("content", "line", "column", "says"),
    [
        ("one\r\ntwo é".encode("cp1252"), 2, 5, "found the byte 0xE9, which is not UTF-8; save the file as UTF-8"),
        (b"\xef\xbb\xbfab\xe9", 1, 3, "found the byte 0xE9, which is not UTF-8"),
        ("姓名\n李\n".encode("utf-16-le"), 1, 1, "save the file as UTF-8"),
        ("名字\n".encode("gbk"), 1, 1, "which is not UTF-8"),
        ("ab\n".encode("utf-16")[:-1], 1, 3, "which is not UTF-16"),
        (b"one\n" + "two\n".encode("utf-16-le"), 2, 2, "as PowerShell appends it"),
        (b"PK\x03\x04\x14\x00\x06\x00", 1, 1, "found a zip archive or an Office document; save it as plain text"),
        (b"\x1f\x8b\x08\x00", 1, 1, "a gzip archive"),
    ],
)
def test_undecodable_files_report_the_location_and_cause(content: bytes, line: int, column: int, says: str) -> None:
    with pytest.raises(TextError) as caught:
        text_of(content)
    assert (caught.value.line, caught.value.column) == (line, column)
    assert says in str(caught.value)


def test_control_characters_are_escaped() -> None:
    assert printable("a\x1b[31m\nb\u202ec\udcff") == "a\\u001b[31m\\u000ab\\u202ec\\udcff"


def test_non_ascii_names_are_not_escaped() -> None:
    for name in ("Zoë O’Neil", "李 小龙", "李\u3000小龙", "שרה", "نیم\u200cروز", "👩\u200d💻"):
        assert printable(name) == name
