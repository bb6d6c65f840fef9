"""Programs that import what the first release offered."""

from importlib import import_module

import pytest

import app.earlier_names
import raft_core.earlier_names

MODULES = [
    (f"{package}.{earlier}", f"{package}.{today}", renamed.get(earlier, {}))
    for package, moved, renamed in (
        ("app", app.earlier_names.MOVED, app.earlier_names.RENAMED),
        ("raft_core", raft_core.earlier_names.MOVED, raft_core.earlier_names.RENAMED),
    )
    for earlier, today in moved.items()
]


@pytest.mark.parametrize(("earlier", "today", "renamed"), MODULES, ids=[earlier for earlier, *_ in MODULES])
def test_a_module_is_found_under_its_earlier_name(earlier, today, renamed):
    module, moved = import_module(earlier), import_module(today)
    # Once it is imported, a submodule that moved is a stand-in of its own, and has its own case here.
    stand_ins = {name for name, *_ in MODULES}
    offered = [name for name in vars(moved) if not name.startswith("_") and f"{earlier}.{name}" not in stand_ins]
    assert all(getattr(module, name) is getattr(moved, name) for name in offered)
    assert all(getattr(module, before) is getattr(moved, now) for before, now in renamed.items())


def test_a_module_that_never_was_is_not_found():
    with pytest.raises(ModuleNotFoundError, match="nowhere"):
        import_module("app.nowhere")
