"""The page object for the lab. Controls are located by their accessible names."""

from __future__ import annotations

import re
import subprocess
from dataclasses import dataclass
from pathlib import Path

from playwright.sync_api import Download, Locator, Page, expect

from app.cli.sheets.reader import NEXT_FRAME, POLL_MS, SETTLED
from tests import commands
from tests.browser.conftest import Server

SPOKEN = re.compile(r"^(S\d)\b.*?, (\w[\w-]*), term (\d+), ")
SPEEDS = (1, 2, 5, 10, 20)
PRESS_KEYS = """(keys) => {
  for (const key of keys) document.body.dispatchEvent(new KeyboardEvent("keydown", { key, bubbles: true }));
}"""
DROPPED = re.compile(r"WebSocket connection to .* failed|net::ERR_CONNECTION_REFUSED")


@dataclass(frozen=True)
class Seen:
    """The state of a server, according to its accessible name."""

    id: str
    role: str
    term: int


def read(label: str | None) -> Seen:
    """Parse the accessible name of a server."""
    found = SPOKEN.match(label or "")
    assert found is not None, f"{label!r} is no name of a server"
    return Seen(found[1], found[2], int(found[3]))


class Lab:
    """A page that shows the lab."""

    def __init__(self, page: Page) -> None:
        self.page = page
        # Panels are located by ID, because a query by role scans the whole page each time.
        self.stage = page.locator("#stage")
        self.top = page.locator("#top")
        self.headline = page.locator("#headline > p")
        self.situation = page.locator(".situation")
        self.suggestion = page.locator(".suggestion")
        self.time = page.locator("#time")
        self.client = page.locator("#client")
        self.logs = page.locator("#logs").get_by_role("grid", name="Logs of all servers")
        self.notices = self.stage.get_by_role("list", name="Notices")
        self.inspector = page.locator("#inspector")
        self.lesson = page.locator("#lesson")
        self.next_action = self.lesson.locator("button.act.next")
        self.play = self.time.get_by_role("button", name="Play", exact=True)
        self.pause = self.time.get_by_role("button", name="Pause", exact=True)
        self.live = self.time.get_by_role("button", name="Latest", exact=True, include_hidden=True)
        self._axis = self.time.get_by_role("slider", name="Time", include_hidden=True)
        self.picker = self.time.locator(".branch > button")

    def open(self, address: str) -> Lab:
        """Navigate to an address and wait for the cluster."""
        self.page.goto(address)
        self.ready()
        return self

    def enter(self, url: str, script: str) -> Lab:
        """Create a room from a script and open it."""
        asked = self.page.request.post(f"{url}/api/rooms", data={"script": script}, headers={"Origin": url}).json()
        return self.open(f"{url}/lab#room={asked['room']}&key={asked['control']}")

    def ready(self) -> None:
        """Wait until the cluster is drawn. Unlike `expect`, `wait_for` takes no page snapshot on each failed poll."""
        # A lesson step may show the logs, the inspector or a picture instead of the stage.
        drawn = ':is(.node, .mx-row)[data-server], [data-main="inspector"] .insp-f, [data-picture]'
        self.page.locator(drawn).filter(visible=True).first.wait_for()

    def unfold(self, view: str) -> None:
        """Open a panel with its button at the end of the timeline, unless it is open."""
        self._switch_on(self.page.locator("#views").get_by_role("button", name=view), "aria-expanded")

    def inspect(self, name: str) -> Locator:
        """Open a tab of the inspector, unless it is open, and return its panel."""
        self._switch_on(self.inspector.get_by_role("tab", name=name), "aria-selected")
        return self.inspector.get_by_role("tabpanel", name=name)

    def _switch_on(self, toggle: Locator, attribute: str) -> None:
        # The last input may have switched it on already, and a click would then switch it off again.
        self.next_frame()
        if toggle.get_attribute(attribute) == "false":
            toggle.click()
        expect(toggle).to_have_attribute(attribute, "true")

    def view(self, choice: str) -> None:
        """Choose an item of the View menu."""
        self.top.get_by_role("button", name="View", exact=True).click()
        self.top.get_by_role("menu", name="View").get_by_text(choice, exact=True).click()

    def main_button(self, label: str) -> Locator:
        """Locate a step's main button: its copy below a text that scrolls, or else the one in the text."""
        return self.lesson.locator("button.primary", has_text=label).filter(visible=True).last

    def next_frame(self) -> None:
        """Wait until the page has drawn the effects of the last input."""
        self.page.evaluate(NEXT_FRAME)

    def server(self, name: str) -> Locator:
        """Locate a server on the stage."""
        return self.stage.get_by_role("button", name=re.compile(rf"^{name}\b[^,]*, [a-z-]+, term "))

    def right_click(self, name: str) -> None:
        """Right-click a server. Playwright aims again if it has moved meanwhile, as it does when the logs grow."""
        self.server(name).click(button="right")

    def leaders(self, above: int = 0) -> Locator:
        """Locate the servers that are leaders in a term greater than `above`."""
        not_yet = "|".join(str(term) for term in range(above + 1))
        return self.stage.get_by_role("button", name=re.compile(rf"^S\d[^,]*, leader, term (?!(?:{not_yet}),)"))

    def leader(self, above: int = 0) -> Seen:
        """Wait for a leader in a term greater than `above`, and return it."""
        standing = self.leaders(above).first
        expect(standing).to_be_attached()
        return read(standing.get_attribute("aria-label"))

    def event(self) -> int:
        """Return the displayed position."""
        said = self.time.get_by_text(re.compile(r"^event [\d,]+$")).text_content() or ""
        return int(said.removeprefix("event ").replace(",", ""))

    def expect_event(self, position: int) -> None:
        """Wait until this position is displayed."""
        expect(self.time.get_by_text(f"event {position:,}", exact=True)).to_be_attached()

    def expect_paused(self) -> None:
        """Wait until the run is paused and its last step is displayed."""
        expect(self.play).to_be_visible()
        expect(self.live).to_have_attribute("aria-pressed", "true")
        self.settle(self.time)
        axis = self._axis.element_handle()
        self.page.wait_for_function("axis => axis.ariaValueNow === axis.ariaValueMax", arg=axis, polling=POLL_MS)

    def settle(self, panel: Locator) -> None:
        """Wait until a panel has no pending request and has stopped changing."""
        panel.evaluate(SETTLED)

    def expect_time_to_pass(self, seconds: float) -> None:
        """Wait until the clock has advanced by this much simulated time."""
        axis = self._axis.element_handle()
        until = float(axis.get_attribute("aria-valuenow") or 0) + seconds
        self.page.wait_for_function("([axis, until]) => axis.ariaValueNow >= until", arg=[axis, until])

    def expect_past(self) -> None:
        """Wait until the playhead is before the live edge."""
        expect(self.live).to_have_attribute("aria-pressed", "false")

    def rewind(self) -> None:
        """Go to the start of the run, and wait until the page is at rest."""
        self.settle(self.time)
        self.page.keyboard.press("Home")
        self.time.locator('.lanes[aria-valuenow="0.000"]').wait_for()
        self.settle(self.page.locator("body"))

    def command(self, line: str) -> None:
        """Run a line of script through the command palette."""
        self.page.keyboard.press("Control+k")
        self.page.get_by_role("combobox", name="Command palette").fill(line)
        self.page.keyboard.press("Enter")

    def run_for(self, seconds: float) -> None:
        """Advance a paused run by exactly this much simulated time. Playing would overshoot on a slow machine."""
        self.next_frame()
        axis = self._axis.element_handle()
        until = float(axis.get_attribute("aria-valuemax") or 0) + seconds - 0.001
        self.command(f"run {seconds * 1000:.0f}ms")
        self.page.wait_for_function("([axis, until]) => axis.ariaValueNow >= until", arg=[axis, until], polling=POLL_MS)

    def play_at(self, speed: int) -> None:
        """Set a speed with its keys, which also work while the timeline is hidden."""
        self.page.evaluate(PRESS_KEYS, "0" + "=" * SPEEDS.index(speed))

    def faster(self) -> None:
        """Set the speed to 5x."""
        self.set_speed("5")

    def set_speed(self, factor: str) -> None:
        label = re.compile(rf"^{re.escape(factor)}\D$")
        button = self.time.get_by_role("button", name="Speed")
        button.click()
        self.page.get_by_role("menuitemradio", name=label).click()
        expect(button).to_have_text(label)

    def cell(self, server: str, entry: str, stage: str) -> Locator:
        """Locate the log cell of a server that holds an entry at the given stage, such as "applied"."""
        # A narrow cell leaves out the spaces of "x = 1".
        entry = re.sub(r"(?<=\w)=(?=\w)", " ?= ?", entry)
        row = self.logs.get_by_role("row", name=re.compile(rf"^{server}, "))
        return row.get_by_role("gridcell", name=re.compile(rf"^index \d+, term \d+, {entry}, {stage}"))

    def outcome(self, says: str) -> Locator:
        """Locate a completed request in the client strip."""
        done = self.client.get_by_role("list", name="Latest outcomes").get_by_role("listitem")
        return done.filter(has_text=re.compile(says))

    def open_offline_page(self, folder: Path) -> Lab:
        """Export the room as an offline page, and open that in a new tab."""
        self.page.get_by_role("button", name="Save or share").click()
        self.page.get_by_role("menuitem", name="More formats").click()
        with self.page.expect_download() as coming:
            self.page.get_by_role("menuitem", name=re.compile("^Offline page")).click()
        return Lab(self.page.context.new_page()).open(self.save(coming.value, folder).as_uri())

    def save(self, download: Download, folder: Path) -> Path:
        """Save a download in a folder and return its path."""
        kept = folder / download.suggested_filename
        download.save_as(kept)
        return kept


def verify(trace: Path) -> subprocess.CompletedProcess[str]:
    """Run `orbital-raft verify` on a trace."""
    return commands.run("verify", trace)


def open_after_election(page: Page, server: Server) -> Lab:
    """Open a sandbox, play until a leader is elected, and pause."""
    lab = Lab(page).open(f"{server.url}/lab")
    page.keyboard.press("=")
    page.keyboard.press("=")
    lab.play.click()
    lab.leader()
    lab.pause.click()
    lab.expect_paused()
    return lab
