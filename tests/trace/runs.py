"""Scripts and saved traces whose histories the tests compare."""

from functools import cache
from pathlib import Path
from zipfile import ZipFile

from raft_core.script import parse
from raft_core.script.run import run_silently
from raft_core.trace.digest import Digest
from raft_core.variant import VARIANTS

GOLDEN = Path("tests/golden")
ROOT = Path(__file__).parents[2]
SCRIPTS = sorted((ROOT / "tests" / "scenarios").rglob("*.raft"))
LESSONS = sorted((ROOT / "lessons").rglob("solution.raft"))


def digest_of(text: str) -> str:
    outcome = run_silently(parse(text, "a test"))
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


@cache
def golden(number: int) -> dict[str, str]:
    with ZipFile(GOLDEN / f"edition-{number}.zip") as archive:
        return {name: archive.read(name).decode() for name in archive.namelist()}
