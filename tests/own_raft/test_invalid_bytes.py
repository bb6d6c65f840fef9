"""Bytes that aren't UTF-8 are never replaced in what is graded."""

import sys

import pytest

from app.cli import main
from app.teaching.autograders.build_files import adapt_build_files

LATIN_1_ANSWERS = """
import sys
for _ in sys.stdin:
    sys.stdout.buffer.write(b'{"write":{"name":"Ren\\xe9"}}\\n')
    sys.stdout.flush()
"""


@pytest.mark.slow
def test_an_answer_that_is_not_utf_8_fails_with_its_byte(tmp_path, capsys):
    (program := tmp_path / "program.py").write_text(LATIN_1_ANSWERS, encoding="utf-8")
    assert main(["test", "--stage", "talk", sys.executable, str(program)]) == 1
    assert "the byte 0xE9, which is not UTF-8" in " ".join(capsys.readouterr().out.split())


def test_the_grader_changes_only_the_version_in_a_build_file(tmp_path):
    (path := tmp_path / "go.mod").write_bytes(b"module m // Ren\xe9\ngo 1.26.3\n")
    adapt_build_files(tmp_path, "go version go1.19.8 linux/amd64")
    assert path.read_bytes().splitlines() == [b"module m // Ren\xe9", b"go 1.19"]
