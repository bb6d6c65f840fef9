"""A script gives the same history under any hash seed, and after formatting and parsing."""

import os
import subprocess
import sys

import pytest

from raft_core.script import format_script, parse
from tests.trace.runs import ROOT, digest_of, scripts


def main() -> None:
    """Print the digest of every script, for comparison between processes."""
    for name, text in scripts().items():
        sys.stdout.write(f"{name} {digest_of(text)}\n")


@pytest.mark.slow
def test_history_is_the_same_across_processes_and_round_trips() -> None:
    other = subprocess.Popen(
        [sys.executable, "-m", "tests.trace.test_determinism"],
        cwd=ROOT,
        env={**os.environ, "PYTHONHASHSEED": "31337"},
        stdout=subprocess.PIPE,
        text=True,
    )
    rewritten = {name: digest_of(format_script(parse(text, name))) for name, text in scripts().items()}
    printed, _ = other.communicate()
    assert other.returncode == 0
    assert dict(line.rsplit(" ", 1) for line in printed.splitlines()) == rewritten


if __name__ == "__main__":
    main()
