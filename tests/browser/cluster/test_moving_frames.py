"""Texts stay legible while the sandbox plays random runs with motion on. `make legibility` plays more of them.

Each run is simulated first and then played on a `PageClock`, so its frames depend only on the seed.
"""

import itertools
import sys
from random import Random

import pytest

from tests.browser.lab import Lab
from tests.browser.page_clock import PageClock
from tests.browser.windows import LARGE, SMALL

MAX_SHARE_WITH_FAULT = 0.02
SHORT = [(3, ("phone",), "en"), (5, SMALL[1:], "zh-CN"), (9, LARGE, "en")]
LONG = list(itertools.product((3, 5, 9), (LARGE, SMALL[1:], ("phone",)), ("en", "zh-CN")))
FRAMES = 50
ACTIONS = 24
PANEL_BUTTONS = '#views [data-opens="timeline"], #inspector [role=tab]:first-child, .insp-close'


def random_script(size, random):
    """Return a script with an election, and then writes, reads, and faults that are repaired in turn."""
    servers = [f"S{number}" for number in range(1, size + 1)]
    lines = [f"cluster {' '.join(servers)} seed={random.randrange(1000)} timing=classroom", "timeout S1", "run 2s"]
    repair = None
    for number in range(1, ACTIONS):
        one, other, *rest = random.sample(servers, size)
        if number % 2:
            request = random.choice([f"put x {number}", f"put y {number}", "get x"])
            lines.append(f"client c{number % 3 + 1} {request}")
        elif repair:
            lines.append(repair)
            repair = None
        else:
            fault, repair = random.choice(
                [
                    (f"crash {one}", f"restart {one}"),
                    (f"pause {one}", f"resume {one}"),
                    (f"isolate {one}", "heal"),
                    (f"cut {one}-{other}", "heal"),
                    (f"partition {one} {other} | {' '.join(rest)}", "heal"),
                    (f"timeout {one}\ntimeout {other}", None),
                    (f"snapshot {one}", None),
                ]
            )
            lines.append(fault)
        lines.append(f"run {random.randrange(1000, 4000)}ms")
    # The room's own clock would take over at the end of the run.
    return "\n".join([*lines, "run 20s"])


def play(lab, random, frames, name):
    """Play a run from its start and check its frames. Now and then, open or close a panel."""
    page, time = lab.page, lab.time.locator(".lanes")
    lab.rewind()
    clock = PageClock(page)
    lab.time.locator(".play").dispatch_event("click")
    for _ in range(FRAMES):
        if random.random() < 0.1 and (buttons := page.locator(PANEL_BUTTONS).filter(visible=True).all()):
            random.choice(buttons).dispatch_event("click")
        clock.advance(random.randrange(200, 2400))
        frames.check_moving(page, f"{name} at {time.get_attribute('aria-valuenow')} s")
    assert float(time.get_attribute("aria-valuenow")) > 5, "the run did not play"


@pytest.mark.timeout(3600)
def test_few_moving_frames_have_an_illegible_text(new_context, server, frames, windows, pytestconfig):
    seed = pytestconfig.option.walk_seed
    for size, kinds, locale in SHORT if seed is None else LONG:
        width, height = windows.draw(*kinds)
        name = f"{size} servers {width}x{height} {locale}"
        random = Random(f"{name} {seed or 0}")  # noqa: S311 - not a secret
        options = {"locale": locale, "color_scheme": random.choice(["light", "dark"])}
        context = new_context(
            width, height, reduced_motion="no-preference", device_scale_factor=frames.scale, **options
        )
        with context.new_page() as page:
            play(Lab(page).enter(server.url, random_script(size, random)), random, frames, name)
    sys.stdout.write(f"{frames.report()}\n")
    assert frames.with_fault <= MAX_SHARE_WITH_FAULT * frames.count
