"""A script gives the same history under any hash seed, and after formatting and parsing."""

import os
import subprocess
import sys
from pathlib import Path

import pytest

from raft_core.script import format_script, parse, run
from raft_core.trace.digest import Digest
from raft_core.variant import VARIANTS

ROOT = Path(__file__).parents[2]
SCRIPTS = sorted((ROOT / "tests" / "scenarios").rglob("*.raft"))
LESSONS = sorted((ROOT / "lessons").rglob("solution.raft"))


def digest_of(text: str) -> str:
    outcome = run(parse(text, "a test"))
    digest = Digest()
    for step in outcome.session.timeline.steps(outcome.branch):
        digest.update(step)
    return digest.hexdigest()


def scripts() -> dict[str, str]:
    """Return every scenario, and a script for every variant under a partition."""
    texts = {str(path.relative_to(ROOT)): path.read_text() for path in SCRIPTS}
    for path in LESSONS:
        texts[str(path.relative_to(ROOT))] = (path.parent / "setup.raft").read_text() + path.read_text()
    storm = "run 1s; client c1 put x 1; crash S1; run 1s; restart S1; partition S1 S2 | S3 S4; run 2s; heal; run 1s"
    for name in VARIANTS:
        texts[f"variant {name}"] = f"cluster S1 S2 S3 S4 seed=5 loss=5% variant={name}\n{storm}"
    return texts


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
