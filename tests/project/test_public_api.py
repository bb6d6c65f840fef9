"""Today's code accepts every call that a release offered. `tools/public_api.py` describes the stored list."""

import pytest

from tools.public_api import add_release, breaks, describe, parse, read_released

RELEASED = read_released()

TRANSLATED = {
    "695e81e": {
        "app.lessons.Answers.close",
        "app.offline.page_of_room",
        "raft_core.explore.Case",
        "raft_core.protocol.after_commit",
        "raft_core.protocol.receive",
        "raft_core.rules.Rules",
        "raft_core.sim.timeline.Branch",
    },
    **{release: {"app.lessons.Step"} for release in ("736d5e8", "73a4cade", "24dce098")},
}
"""Callables that translate old arguments, which a signature does not show. `test_earlier_names.py` calls each."""


@pytest.fixture(scope="module")
def current():
    return describe()


@pytest.mark.parametrize("release", sorted(RELEASED))
def test_released_names_commands_and_routes_still_work(release, current):
    broken = breaks(RELEASED[release], current)
    unexpected = [f"{name} {why}" for name, why in broken.items() if name not in TRANSLATED.get(release, ())]
    assert not unexpected, "keep old names, and add parameters last and with a default:\n" + "\n".join(unexpected)


def test_the_offered_names_of_app_are_frozen():
    names = {name for api in RELEASED.values() for name in api}
    assert sum(name.startswith("app.") for name in names) == 258


def test_a_release_adds_only_its_new_lines(tmp_path):
    path = tmp_path / "api.txt"
    path.write_text("f(a)  # one\ng  # one\nh(a)  # next\n")
    add_release("two", ["h(a, b)", "g", "f(a, b=)"], path)
    assert path.read_text() == "f(a)  # one\nf(a, b=)  # two\ng  # one\nh(a, b)  # two\n"


@pytest.mark.parametrize(
    ("old", "new"),
    [
        ("f", "g"),
        ("f()", "f"),
        ("f(a)", "f(b)"),
        ("f(a, b)", "f(b, a)"),
        ("f(a, b=)", "f(a)"),
        ("f(a, b=)", "f(a, b)"),
        ("f(a, b=)", "f(a, c=, b=)"),
        ("f(a, b=)", "f(a, *, b=)"),
        ("f(a)", "f(a, b)"),
        ("run(1, *, --seed=)", "run(1)"),
        ("run(1)", "run(1, *, --seed)"),
        ("GET /api/rooms/{}", "POST /api/rooms/{}"),
    ],
)
def test_incompatible_changes_are_reported(old, new):
    assert len(breaks(parse(old), parse(new))) == 1


@pytest.mark.parametrize(
    ("old", "new"),
    [("f(a)", "f(a=)\ng"), ("f(a)", "f(a, b=, *, c=)"), ("f(*, a, b=)", "f(a, *, c=, b=)"), ("f", "f(a)")],
)
def test_compatible_changes_are_accepted(old, new):
    assert breaks(parse(old), parse(new)) == {}
