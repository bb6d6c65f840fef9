"""Names that Windows has written into an archive in its local code page."""

import io
import struct
import zipfile
import zlib

import pytest

from app.cli import main
from app.teaching.grading.sources import find
from tests.grading.sessions import session, signed

RUN = signed(session(participant=""))


def archive(encoding, files, *, adds_unicode=False, flags=0):
    class LocalEntry(zipfile.ZipInfo):
        def _encodeFilenameFlags(self):  # noqa: N802 - overrides zipfile's
            return self.filename.encode(encoding), flags

    with zipfile.ZipFile(content := io.BytesIO(), "w") as made:
        for name, each in files.items():
            entry = LocalEntry(name)
            if adds_unicode:
                checksum = zlib.crc32(name.encode(encoding))
                entry.extra = struct.pack("<HHBL", 0x7075, 5 + len(name.encode()), 1, checksum) + name.encode()
            made.writestr(entry, each)
    return content.getvalue()


def grade(path, *options):
    return main(["grade", str(path), "--names", "--unsigned", "100", "--workers", "1", *options])


@pytest.mark.parametrize(("encoding", "name"), [("gbk", "王玥"), ("cp850", "João"), ("cp932", "能村")])
def test_a_students_name_that_is_not_utf_8_needs_its_encoding(tmp_path, capsys, encoding, name):
    (path := tmp_path / "class.zip").write_bytes(archive(encoding, {f"{name}.trace.jsonl": RUN}))
    assert grade(path) == 2
    said = capsys.readouterr()
    assert (said.out, "aren't UTF-8" in said.err, "--zip-encoding" in said.err) == ("", True, True)
    assert grade(path, "--zip-encoding", encoding) == 0
    assert name in capsys.readouterr().out


def test_a_name_that_identifies_nobody_needs_no_encoding(tmp_path, capsys):
    own = archive("gbk", {"作业.trace.jsonl": RUN})
    (path := tmp_path / "class.zip").write_bytes(archive("utf-8", {"Zoë.zip": own}))
    assert grade(path, "--from", "folders") == 0
    assert "Zoë" in capsys.readouterr().out


def test_names_that_cannot_be_decoded_stay_different_files(tmp_path):
    (path := tmp_path / "class.zip").write_bytes(archive("cp850", {"é.jsonl": b"one", "è.jsonl": b"two"}))
    assert [each.read() for each in find([str(path)])] == [b"one", b"two"]


def test_an_archive_whose_names_falsely_claim_utf_8_is_refused_alone(tmp_path):
    (tmp_path / "ada.zip").write_bytes(archive("gbk", {"王玥.jsonl": RUN}, flags=0x800))
    (tmp_path / "ben.jsonl").write_bytes(RUN)
    ada, ben = find([str(tmp_path)])
    assert ("cannot be opened as an archive" in ada.problem, ben.read()) == (True, RUN)


def test_an_entrys_second_name_in_unicode_is_used(tmp_path):
    (path := tmp_path / "class.zip").write_bytes(archive("gbk", {"王玥.jsonl": RUN}, adds_unicode=True))
    assert [(each.file_name, each.read()) for each in find([str(path)])] == [("王玥.jsonl", RUN)]
