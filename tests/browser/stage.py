"""The page object for the stage: gestures with a mouse or a finger, and the cards that they open."""

from __future__ import annotations

import math
import re

from playwright.sync_api import Locator, expect

from tests.browser.lab import Lab

Point = tuple[float, float]

AT_REST = """async (stage) => {
  const look = () => [...stage.querySelectorAll(".node")].map((node) => node.getAttribute("transform")).join();
  for (let before, frames = 0; frames < 3; frames++) {
    await new Promise(requestAnimationFrame);
    if (look() !== before) [before, frames] = [look(), 0];
  }
}"""
FREE_POINT = """(line) => {
  const ends = ["x1", "y1", "x2", "y2"].map((name) => Number(line.getAttribute(name)));
  const at = (part) => new DOMPoint(ends[0] + (ends[2] - ends[0]) * part, ends[1] + (ends[3] - ends[1]) * part);
  const points = [0.5, 0.25, 0.75, 0.15, 0.85].map((part) => at(part).matrixTransform(line.getScreenCTM()));
  const { x, y } = points.find(({ x, y }) => document.elementFromPoint(x, y).closest(".link")) ?? points[0];
  return [x, y];
}"""
"""A point of a link that no message covers."""


def centre(thing: Locator) -> Point:
    box = thing.bounding_box()
    assert box is not None
    return box["x"] + box["width"] / 2, box["y"] + box["height"] / 2


class Stage:
    """The stage of a lab. With `touch`, gestures are made with a finger."""

    def __init__(self, lab: Lab, *, touch: bool = False) -> None:
        self.lab, self.page, self.touch = lab, lab.page, touch
        self.root = lab.stage
        self.card = self.page.locator(".menu.context")
        self.hint = self.root.locator(".stage-hint")
        self.seat = self.root.locator(".seat")
        self.one_way = self.root.get_by_role("button", name="One way…")
        self.undo = lab.stage.get_by_role("button", name="Undo")
        self._finger = self.page.context.new_cdp_session(self.page) if touch else None

    def link(self, name: str) -> Locator:
        """Locate a link such as "S1-S2"."""
        return self.root.locator(f'[data-link="{name}"] > .hit')

    def thing(self, name: str) -> Locator:
        """Locate a server, or the chip of a client such as "c1"."""
        return self.root.locator(f'[data-chip="{name}"]') if name.startswith("c") else self.lab.server(name)

    def side(self, *servers: str) -> Locator:
        """Locate the caption of the side of a partition that has exactly these servers."""
        return self.root.locator(f'[data-region="{",".join(servers)}"] .region-label')

    def message(self, name: str) -> Locator:
        """Locate the oldest message whose name starts like "AppendEntries, S1 to S2"."""
        return self.root.get_by_role("button", name=re.compile(f"^{name}")).first

    def item(self, says: str) -> Locator:
        """Locate an item of the open card by its text."""
        return self.card.get_by_role("menuitem").filter(has=self.page.get_by_text(says, exact=True))

    def wait_until_at_rest(self) -> None:
        self.root.evaluate(AT_REST)

    def press(self, thing: Locator | Point) -> None:
        """Click or tap once, whichever element is on top there."""
        at = thing if isinstance(thing, tuple) else centre(thing)
        (self.page.touchscreen.tap if self.touch else self.page.mouse.click)(*at)

    def choose(self, says: str) -> None:
        item = self.item(says)
        (item.tap if self.touch else item.click)()

    def act(self, server: str, says: str) -> None:
        """Press a server, and then an action in its card."""
        self.wait_until_at_rest()
        self.press(self.lab.server(server))
        self.choose(says)

    def point_on(self, link: str) -> Point:
        self.wait_until_at_rest()
        x, y = self.link(link).evaluate(FREE_POINT)
        return x, y

    def write(self) -> None:
        button = self.lab.client.get_by_role("button", name=re.compile(r"^Write \S+ = "))
        (button.tap if self.touch else button.click)()

    def open_form(self) -> Locator:
        """Open the form for other requests, unless it is open, and return it."""
        form = self.lab.client.locator("form")
        if not form.is_visible():
            self.lab.client.get_by_role("button", name="Other requests").click()
        return form

    def outside(self, server: str) -> Point:
        """Return a free place beyond a server, seen from the middle of its neighbours."""
        self.wait_until_at_rest()
        servers = [centre(each) for each in self.root.locator(".node > .hit").all()]
        box, size = self.root.bounding_box(), self.lab.server(server).bounding_box()
        assert box is not None
        assert size is not None
        x, y = centre(self.lab.server(server))
        angle = math.atan2(
            y - sum(at[1] for at in servers) / len(servers), x - sum(at[0] for at in servers) / len(servers)
        )
        x, y = x + 1.3 * size["width"] * math.cos(angle), y + 1.3 * size["width"] * math.sin(angle)
        return min(max(x, box["x"] + 2), box["x"] + box["width"] - 2), min(
            max(y, box["y"] + 2), box["y"] + box["height"] - 2
        )

    def put_down(self, at: Point) -> None:
        if self._finger:
            self._touch("touchStart", at)
        else:
            self.page.mouse.move(*at)
            self.page.mouse.down()

    def lift(self) -> None:
        if self._finger:
            self._touch("touchEnd")
        else:
            self.page.mouse.up()

    def hold(self, server: str, to: Point | str) -> None:
        """Drag a server or a client to a place or onto a server, without releasing it."""
        self.wait_until_at_rest()
        (x, y), end = centre(self.thing(server)), centre(self.lab.server(to)) if isinstance(to, str) else to
        self.put_down((x, y))
        for part in (0.3, 0.7, 1):
            at = x + (end[0] - x) * part, y + (end[1] - y) * part
            self._touch("touchMove", at) if self._finger else self.page.mouse.move(*at)
        expect(self.hint).to_be_visible()

    def drag(self, server: str, to: Point | str) -> None:
        self.hold(server, to)
        self.lift()

    def drag_away(self, server: str) -> None:
        self.drag(server, self.outside(server))

    def _touch(self, kind: str, *points: Point) -> None:
        assert self._finger is not None
        self._finger.send(
            "Input.dispatchTouchEvent", {"type": kind, "touchPoints": [{"x": x, "y": y} for x, y in points]}
        )
