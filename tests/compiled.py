"""A plugin that runs the tests on the simulator of `make compile`, which the image uses: `pytest -p tests.compiled`.

It must be imported before `raft_core`. Programs that a test starts in a new interpreter use the plain simulator.
"""

import sys
from importlib.machinery import EXTENSION_SUFFIXES
from inspect import getmodule, isclass, ismodule
from pkgutil import resolve_name

from tools.environment import ROOT

FOLDER = ROOT / "build" / "compiled"


def _read_sources(folder):
    return {path.relative_to(folder): path.read_bytes() for path in (folder / "raft_core").rglob("*.py")}


def _is_compiled(target):
    file = getattr(getmodule(target), "__file__", None) or ""
    return file.startswith(str(FOLDER)) and file.endswith(tuple(EXTENSION_SUFFIXES))


def pytest_configure():
    """Fail a test that patches compiled code, which ignores the patch, so that it cannot pass without testing."""
    import pytest

    patch = pytest.MonkeyPatch.setattr

    def checked_patch(self, target, *arguments, **options):
        owner = resolve_name(target.rpartition(".")[0]) if isinstance(target, str) else target
        if (ismodule(owner) or isclass(owner)) and _is_compiled(owner):
            pytest.fail(f"{owner.__name__} is compiled: mark this test as `plain`")
        patch(self, target, *arguments, **options)

    pytest.MonkeyPatch.setattr = checked_patch


if _read_sources(FOLDER) != _read_sources(ROOT):
    sys.exit("build/compiled is missing or differs from raft_core: run `make compile`")
sys.path.insert(0, str(FOLDER))
