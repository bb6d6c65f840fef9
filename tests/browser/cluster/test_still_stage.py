"""Servers keep their places and show their commit indices, whichever panel is open and whatever the window's size.

tests/js/layout.test.js checks the places for many more stages, without a browser.
"""

import random

import pytest
from playwright.sync_api import expect

from raft_core.script import ScriptError, parse
from raft_core.script.run import run_silently
from tests.browser.lab import Lab
from tests.browser.overlaps import overlaps
from tests.browser.stage import Stage
from tests.browser.windows import window_faults

PANELS = ("State", "Why", "Safety", "Metrics")
MOVES = 12
MAX_SERVERS_ON_A_LOW_STAGE = 7
PLACES = """(nodes) => nodes.map((node) => node.getAttribute("transform").match(/[-\\d.]+/g).map(Number))"""
WITHOUT_COMMIT = """(hits) => hits.flatMap((hit) => {
  const [id, commit] = [hit.parentElement.dataset.server, hit.ariaLabel.match(/commit \\d+/)?.[0]];
  const partsOf = (root) => [root, ...root.querySelectorAll("*")];
  const isReadable = (node) => {
    const { left, right, top, bottom } = node.getBoundingClientRect();
    if (node.textContent.trim() !== commit || !node.checkVisibility({ visibilityProperty: true })) return false;
    for (let outer = node; outer; outer = outer.parentElement) {
      const edge = outer.getBoundingClientRect();
      // A line of text has air above and below its letters.
      const hidden = Math.max(edge.left - left, right - edge.right, edge.top - top - 2, bottom - edge.bottom - 2);
      if (hidden > 1 && getComputedStyle(outer).overflow !== "visible") return false;
    }
    return node instanceof SVGElement || (right - left > 30 && node.scrollWidth <= node.clientWidth + 1);
  };
  const places = [...document.querySelectorAll(`:is(#logs, #stage) [data-server="${id}"]`)];
  return !commit || places.flatMap(partsOf).some(isReadable) ? [] : id;
})"""
"""The running servers whose commit index, as their accessible names have it, cannot be read on the screen."""


def random_move(rng, ids):
    """Return a fault, a repair, a write or a change of the membership."""
    one, other, *rest = rng.sample(ids, len(ids))
    return rng.choice(
        [
            f"crash {one}",
            f"restart {one}",
            f"isolate {one}",
            f"cut {one}-{other}",
            f"partition {one} {other} | {' '.join(rest)}",
            "heal",
            f"client c{rng.randint(1, 9)} put x {rng.randint(1, 99)}",
            f"add S{len(ids) + 1} as={rng.choice(['voter', 'learner'])}",
            f"remove {one}",
            f"reconfigure {' '.join(rest)} S{len(ids) + 1}",
        ]
    )


def random_scripts(size):
    """Yield a cluster's script after each of its random moves."""
    rng, ids = random.Random(size), [f"S{number}" for number in range(1, size + 1)]  # noqa: S311
    script = f"cluster {' '.join(ids)} seed={size} timing=classroom\ntimeout S1\nrun 3s\n"
    while True:
        move = random_move(rng, ids)
        longer = f"{script}{move}\nrun {rng.choice(['300ms', '2s', '9s'])}\n"
        try:
            run_silently(parse(longer, "walk.raft"))
        except ScriptError:
            continue
        script = longer
        ids += [f"S{len(ids) + 1}"] * move.startswith(("add", "reconfigure"))
        yield script


def places(lab):
    Stage(lab).wait_until_at_rest()
    return lab.stage.locator(".node").evaluate_all(PLACES)


def without_scale(points):
    """Return the coordinates of some points as fractions of the box around them."""
    return [(at - min(axis)) / (max(axis) - min(axis) or 1) for axis in zip(*points, strict=True) for at in axis]


def check_every_panel(lab):
    """Check the commit indices and the places with each panel, and return the places."""
    bar, before = lab.page.locator(".tabbar"), places(lab)
    for panel in (*PANELS, "Logs"):
        if bar.is_visible():
            bar.get_by_role("button", name=panel).click()
        elif panel in PANELS:
            lab.inspect(panel)
        else:
            lab.inspector.get_by_role("tab", name=PANELS[-1]).click()
        assert places(lab) == before, panel
        assert lab.stage.locator(".node > .hit").evaluate_all(WITHOUT_COMMIT) == [], panel
    return before


@pytest.mark.parametrize("size", range(3, 10))
@pytest.mark.ci_sample("4", "8")
def test_a_random_walk_hides_no_commit_index_and_moves_no_server_without_a_reason(page, server, windows, size):
    for number, script in zip(range(1, MOVES + 1), random_scripts(size), strict=False):
        if number % (MOVES // 3):
            continue
        print(script)  # noqa: T201
        page.goto("about:blank")
        lab, pictures = Lab(page).enter(server.url, script), []
        for window in windows.draw_three():
            window.apply(page)
            pictures.append(check_every_panel(lab))
            assert window_faults(page) == [], window
            # The smallest windows have a row for every server, but no room to keep this many apart on the stage.
            is_crowded = page.locator("#stage[data-low] .node").count() > MAX_SERVERS_ON_A_LOW_STAGE
            assert is_crowded or overlaps(page) == [], window
        for picture in pictures[1:]:
            assert without_scale(picture) == pytest.approx(without_scale(pictures[0]), abs=0.01)


def test_dragged_servers_move_no_other_and_stay_through_an_answer_another_run_and_a_rewind(page, server):
    lab = Lab(page).enter(server.url, "cluster S1 S2 S3 S4 S5 timing=classroom\ntimeout S1\nrun 3s\n")
    stage = Stage(lab)
    seats = places(lab)
    stage.drag_away("S5")
    expect(stage.side("S5")).to_be_visible()
    apart = places(lab)
    assert apart[:4] == seats[:4]
    stage.drag("S1", "S5")
    expect(stage.side("S1", "S5")).to_be_visible()
    assert places(lab)[1:] == apart[1:]
    stage.write()
    before = places(lab)
    lab.client.get_by_role("button", name="waiting for S1").click()
    why = lab.inspector.get_by_role("tabpanel", name="Why")
    why.get_by_role("button", name="Why isn't x = 1 committed?").click()
    assert places(lab) == before
    why.get_by_role("button", name="What if I hadn't?").first.click()
    expect(page.locator("[data-other-run]")).to_have_count(1)
    page.keyboard.press("Escape")
    expect(stage.side("S1", "S5")).to_be_visible()
    assert places(lab) == before
    page.keyboard.press("Home")
    expect(stage.root.locator(".region")).to_have_count(0)
    page.keyboard.press("End")
    expect(stage.side("S1", "S5")).to_be_visible()
    assert places(lab) == before


def test_the_mark_of_a_lost_message_leaves_the_button_of_its_link_free(page, server):
    lab = Lab(page).enter(server.url, "cluster S1 S2 S3 timing=classroom\ntimeout S1\nrun 100ms\n")
    stage = Stage(lab)
    stage.press(stage.point_on("S1-S2"))
    expect(stage.root.locator(".loss")).to_be_visible()
    expect(stage.one_way).to_be_visible()
    assert overlaps(page) == []
    stage.press(stage.point_on("S1-S2"))
    expect(stage.one_way).to_be_hidden()
