"""Labels on the stage do not overlap, for three to nine servers with any panels and partitions.

tests/js/layout.test.js checks the same for any stage size, without a browser.
"""

from __future__ import annotations

import re
from collections.abc import Iterator
from pathlib import Path
from typing import Final

import pytest
from playwright.sync_api import Page, expect

from tests.browser.conftest import Server
from tests.browser.lab import Lab
from tests.browser.overlaps import overlaps
from tests.browser.reader import read_on
from tests.browser.windows import Windows

ARRANGEMENTS: Final = ("stage terms", "logs clients timeline", "tools inspector")
"""The panels that each step adds, in the order that the lessons use."""
SERVERS: Final = range(3, 10)

LESSON: Final = """---
id: stages
title: Stages
summary: Clusters of every size.
outcomes: [1]
teaches: [nothing]
names: {S1: Svalbard, S2: Punta Arenas, S3: (b) Hartebeesthoek, S4: Hobart, S5: Troll}
---

Clusters.
"""
HEAD: Final = """---
id: of-{n}
title: Of {n}
summary: Cuts.
minutes: 1
outcomes: [1]
---
"""
STEP: Final = """
::: step number-{number}
title: With {parts}
source: §5.2
shows: {parts}

Look.

::: task
{actions}
:::
:::
"""


def cuts(n: int) -> list[str]:
    """Return actions that make every server a candidate, then isolate servers and groups."""
    ids = [f"S{i}" for i in range(1, n + 1)]
    half, rest = " ".join(ids[1 : n // 2 + 1]), " ".join([ids[0], *ids[n // 2 + 1 :]])
    stand = "; ".join(f"timeout {each}" for each in ids)
    return [f"heal; {stand}; isolate S1", f"heal; isolate {ids[n // 2]}", f"heal; partition {half} | {rest}"]


@pytest.fixture(scope="module")
def stages(chromium: Path, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Server]:
    """Start a server with one scenario for each cluster size."""
    assert chromium.exists()
    folder = tmp_path_factory.mktemp("lessons")
    lesson = folder / "01-stages"
    for n in SERVERS:
        place = lesson / f"{n:02}-of-{n}"
        place.mkdir(parents=True)
        actions = "\n".join(f"{at}. [Do {at}]{{{does}}}" for at, does in enumerate(cuts(n), 1))
        steps = "".join(
            STEP.format(number=number, parts=parts, actions=actions) for number, parts in enumerate(ARRANGEMENTS, 1)
        )
        (place / "scenario.md").write_text(HEAD.format(n=n) + steps, encoding="utf-8")
        ids = " ".join(f"S{i}" for i in range(1, n + 1))
        (place / "setup.raft").write_text(f"cluster {ids} seed=1\n", encoding="utf-8")
        (place / "solution.raft").write_text("run 1s\n", encoding="utf-8")
    (lesson / "lesson.md").write_text(LESSON, encoding="utf-8")
    running = Server(tmp_path_factory.mktemp("stages"), "--lessons-dir", folder, "--only-lessons-dir")
    yield running
    running.stop()


@pytest.mark.parametrize("n", SERVERS)
@pytest.mark.ci_sample("3", "9")
def test_nothing_on_the_stage_overlaps(n: int, stages: Server, page: Page, windows: Windows) -> None:
    sizes = windows.draw_three()
    sizes[0].apply(page)
    lab = Lab(page).open(f"{stages.url}/lab?lesson=stages&scenario=of-{n}")
    found = []
    for parts in ARRANGEMENTS:
        for does in cuts(n):
            lab.lesson.locator("button.act.next").click()
            for window in sizes:
                window.apply(page)
                found += [f"{window} with {parts}, {does}: {each}" for each in overlaps(page)]
            sizes[0].apply(page)
        if parts != ARRANGEMENTS[-1]:
            lab.lesson.get_by_role("button", name="Next", exact=True).click()
    assert found == []


CROWDED: Final = {
    "nine servers": "cluster S1 S2 S3 S4 S5 S6 S7 S8 S9 timing=classroom\ntimeout S1\nrun 3s\ncrash S4\ntimeout S6\n"
    "link S2-S7 loss=30%\nlink S3-S8 latency=2s\nclock S5 rate=1.5\nclient c1 put x 1\n",
    "joint and split": "cluster S1 S2 S3 S4 S5 timing=classroom\ntimeout S1\nrun 3s\nreconfigure S1 S2 S6 S7 S8 S9\n"
    "run 600ms\npartition S1 S2 S6 S7 | S3 S4 S5 S8 S9\ntimeout S3\nrun 100ms\n",
}


@pytest.mark.parametrize("name", CROWDED)
def test_no_label_covers_another_in_a_crowded_sandbox(name: str, server: Server, page: Page, windows: Windows) -> None:
    lab = Lab(page).enter(server.url, CROWDED[name])
    expect(lab.stage.locator(".node")).to_have_count(9)
    expect(lab.stage.locator(".lrole")).to_have_count(9)
    if name == "joint and split":
        expect(lab.situation).to_contain_text(re.compile(r"\d old and \d of \d new voters"))
        expect(lab.stage.locator(".region-label")).to_have_count(2)
    for window in windows.draw_three():
        window.apply(page)
        assert overlaps(page) == [], window


def test_the_longest_words_of_beginners_stay_on_the_stage(server: Server, page: Page, windows: Windows) -> None:
    sizes = windows.draw_three()
    sizes[0].apply(page)
    lab = Lab(page).open(f"{server.url}/lab?lesson=why-consensus-is-hard&scenario=the-november-storm")
    for _ in range(2):
        lab.lesson.locator("button.act.next").click()
    expect(lab.stage.get_by_text("Named to lead", exact=True)).to_be_visible()
    assert overlaps(page) == []

    lab.open(f"{server.url}/lab?lesson=why-consensus-is-hard&scenario=two-generals")
    read_on(lab)
    expect(lab.stage.get_by_text("list = a").first).to_be_visible()
    for window in sizes:
        window.apply(page)
        assert overlaps(page) == [], window
