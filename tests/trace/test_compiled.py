"""The compiled simulator produces the same histories, for scripts and for traces of earlier editions."""

from __future__ import annotations

import os
import pickle
import shutil
import subprocess
import sys
import sysconfig
from copy import copy
from pathlib import Path

import pytest

from raft_core import log, node
from raft_core.edition import EDITION
from raft_core.explore import harm
from raft_core.messages import RequestVoteReply
from raft_core.script import parse
from raft_core.script.run import run
from raft_core.sim import chance
from raft_core.trace.delta import DeltaWriter
from raft_core.trace.digest import Digest
from raft_core.trace.read import read_trace
from raft_core.trace.verify import verify
from tests.trace.runs import ROOT, digest_of, golden, scripts

MODULES = (
    "event/",
    "log.py",
    "machine.py",
    "messages.py",
    "node.py",
    "protocol/",
    "quorum.py",
    "reaction.py",
    "role.py",
    "rules/__init__.py",
    "settings.py",
    "sim/chance.py",
    "sim/scenario.py",
    "sim/timeline.py",
    "sim/world.py",
    "trace/delta.py",
)
"""The modules to compile. The whole package would take minutes."""
EVERY = 4
"""The sampling interval for runs."""
IS_COMPILED = "tests.compiled" in sys.modules


def digest_after_a_checkpoint() -> str:
    """Pickle and restore a session as a room's checkpoint does, continue it, and return its digest."""
    outcome = run(parse("cluster S1 S2 S3 seed=7\nrun 1s\nclient c1 put x 1\nstep 3\n"))
    session = pickle.loads(pickle.dumps(outcome.session))  # noqa: S301 - made here
    digest = Digest()
    while (step := session.advance(session.main, 2_000_000)) is not None:
        digest.update(step)
    return f"{session.main.last_position} {digest.hexdigest()}"


def deltas_of_changes() -> list[dict[str, object]]:
    """Return the deltas of a run in which settings, links and clients change."""
    outcome = run(parse("cluster S1 S2 S3; run 300ms; set loss=5% pre_vote=on; isolate S2; client c1 put x 1; step 9"))
    timeline = outcome.session.timeline
    writer = DeltaWriter(timeline.start)
    return [writer.delta(world, [], None) for _, world in timeline.again(outcome.branch)]


def main() -> None:
    """Print which simulator is in use, and then a line for each run."""
    sys.stdout.write(f"{log.__file__}\n")
    # A search pickles scenarios between processes, which uses the same protocol as `copy`.
    scenario = parse("cluster S1 S2 S3 seed=7").scenario
    sys.stdout.write(f"{copy(scenario) == scenario}\n")
    # Compiled draws use machine words where the numbers fit, and long integers where they do not.
    edges = (1, 3, 10_000, 2**32, 2**61 - 1, 2**61, 2**63, 2**64)
    for seed in (0, -1, *edges):
        sys.stdout.write(f"{[chance.below(limit, seed, 2, 13, count) for limit in edges for count in edges]}\n")
    reply = RequestVoteReply(1, 2, 1, False)
    reply.objection = "voted"
    sys.stdout.write(f"{pickle.loads(pickle.dumps(reply)).objection}\n")  # noqa: S301 - made here
    sys.stdout.write(f"{digest_after_a_checkpoint()}\n{deltas_of_changes()}\n")
    for name, text in list(scripts().items())[::EVERY]:
        sys.stdout.write(f"{name} {digest_of(text)}\n")
    for number in range(1, EDITION + 1):
        for name, text in sorted(golden(number).items())[::EVERY]:
            sys.stdout.write(f"{number} {name} {verify(read_trace(text)).identical}\n")


@pytest.fixture(scope="module")
def compiled(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """Return the folder of the build under test, or else compile part of the package, without optimization."""
    assert [name for name in MODULES if not (ROOT / "raft_core" / name).exists()] == []
    if IS_COMPILED:
        return Path(log.__file__).parents[1]
    compiler = (sysconfig.get_config_var("CC") or "cc").split()[0]
    headers = Path(sysconfig.get_path("include"), "Python.h")
    if shutil.which(compiler) is None or not headers.exists():
        pytest.skip(f"compiling needs a C compiler ({compiler}) and Python's headers ({headers})")
    folder = tmp_path_factory.mktemp("compiled")
    build = [sys.executable, "-m", "tools.compilation", str(folder), "0", *MODULES]
    said = subprocess.run(build, check=False, cwd=ROOT, capture_output=True, text=True)
    assert said.returncode == 0, said.stdout + said.stderr
    return folder


def printed(*folders: Path) -> list[str]:
    """Run this module with the packages in these folders, and return its output lines."""
    variables = {"PYTHONPATH": os.pathsep.join(map(str, folders)), "PYTHONSAFEPATH": "1"}
    return subprocess.check_output(
        [sys.executable, "-m", "tests.trace.test_compiled"], cwd=ROOT, env={**os.environ, **variables}, text=True
    ).splitlines()


@pytest.mark.slow
def test_every_module_can_be_translated_to_c():
    """Find what mypyc rejects, in a fraction of the time that the C compiler needs."""
    if IS_COMPILED:
        assert not any(module.__file__.endswith(".py") for module in (node, harm))
        return
    translate = "from tools.compilation import translate_core; print(*translate_core())"
    said = subprocess.run([sys.executable, "-c", translate], check=False, cwd=ROOT, capture_output=True, text=True)
    assert said.returncode == 0, said.stdout + said.stderr
    assert {"raft_core/node.py", "raft_core/explore/harm.py"} <= set(said.stdout.split())


@pytest.mark.slow
def test_the_compiled_simulator_produces_the_same_history(compiled: Path) -> None:
    source, *expected = printed(ROOT)
    library, *found = printed(compiled, ROOT)
    assert Path(source).suffix == ".py"
    assert Path(library).is_relative_to(compiled)
    assert Path(library).suffix != ".py"
    assert found == expected
    assert expected[0] == "True"
    assert expected[-1].endswith("True")


if __name__ == "__main__":
    main()
