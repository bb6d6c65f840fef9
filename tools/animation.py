"""The README's animations: the repair of a log after a partition, and a round of Invent Raft."""

from __future__ import annotations

import re
from base64 import b64decode
from io import BytesIO
from itertools import pairwise
from pathlib import Path
from typing import Any, Final

from PIL import Image
from playwright.sync_api import Locator, Page

SCRIPT: Final = """cluster S1 S2 S3 S4 S5 seed=7 timing=classroom
client c1 retry=off
timeout S1
run 3s
client c1 put x 1
run 3s
"""
AWAY: Final = (45, 160)
"""A place on the stage that is far enough from the ring to cut a server off."""
ROUND: Final = "/lab?lesson=invent-raft&scenario=whose-log"
MAX_BYTES: Final = 1_500_000
FRAME_S: Final = 0.14
COLOURS: Final = 64
LAST_FRAME_MS: Final = 2_500
SHOW_POINTER: Final = """() => {
  const pointer = document.body.appendChild(document.createElement("div"));
  pointer.style.cssText = "position:fixed;z-index:99;width:22px;height:22px;margin:-11px;border-radius:50%;" +
    "border:2px solid #fff;background:#15202b;opacity:.55;pointer-events:none;left:-50px";
  addEventListener("pointermove", ({ x, y }) => Object.assign(pointer.style, { left: `${x}px`, top: `${y}px` }), true);
}"""

Point = tuple[float, float]
Frame = tuple[float, bytes]
"""A time in seconds, and a PNG image."""


def record_repair(page: Page, path: Path) -> None:
    """Drag the leader away and back in a lab that has `SCRIPT` open, move that cut in time, and save a GIF."""
    _save(_record_repair(page), path)


def record_round(page: Page, path: Path) -> None:
    """Play a round of Invent Raft, and save a GIF with a frame for each move.

    In real time, the round would take minutes.
    """
    frames: list[Frame] = []
    panel, time_s = page.locator("#lesson"), 0.0

    def keep(duration_s: float, settle_ms: int = 500) -> None:
        nonlocal time_s
        page.wait_for_timeout(settle_ms)
        frames.append((time_s, page.screenshot()))
        time_s += duration_s

    def press(name: str) -> None:
        panel.get_by_role("button", name=name, exact=True).filter(visible=True).click()

    def go_on() -> None:
        panel.locator(".btn.next.ready").click()

    def watch_until(end: Locator) -> None:
        while not end.is_visible():
            keep(0.5, settle_ms=1_200)

    page.goto(ROUND)
    for action in ("Elect S1", "Write x = 1"):
        panel.locator("button.act.next", has_text=action).filter(visible=True).click()
    go_on()
    keep(2.5)
    for move, item in (("isolate", "S3"), ("write", ""), ("reconnect", ""), ("timeout", "S3"), ("read=log", "")):
        panel.locator(f'[data-move="{move}"]:not([aria-disabled])').click()
        if item:
            page.get_by_role("menuitem", name=item).click()
        keep(0.6)
        panel.locator('[data-move="timeout"]:not([aria-disabled]), .to-figure .btn').filter(
            visible=True
        ).first.wait_for()
        keep(1.1)
    keep(2)
    go_on()
    keep(2)
    # The usual mistake: only a shorter log is refused.
    for case in panel.locator("td:first-of-type > [role=switch]").all():
        case.click()
        keep(0.7)
    press("Test this rule")
    watch_until(panel.locator(".marked"))
    keep(3.5)
    press("Go on")
    watch_until(panel.locator(".predict.wrong"))
    keep(0)
    _save(frames, path)


def _record_repair(page: Page) -> list[Frame]:
    page.evaluate(SHOW_POINTER)
    frames: list[Frame] = []
    screen = page.context.new_cdp_session(page)

    def keep(frame: dict[str, Any]) -> None:
        screen.send("Page.screencastFrameAck", {"sessionId": frame["sessionId"]})
        if not frames or frame["metadata"]["timestamp"] - frames[-1][0] >= FRAME_S:
            frames.append((frame["metadata"]["timestamp"], b64decode(frame["data"])))

    screen.on("Page.screencastFrame", keep)
    screen.send("Page.startScreencast", {"format": "png"})
    _play(page)
    screen.send("Page.stopScreencast")
    screen.remove_listener("Page.screencastFrame", keep)
    return frames


def _play(page: Page) -> None:
    def server(name: str) -> Locator:
        return page.locator("#stage").get_by_role("button", name=re.compile(f"^{name}"))

    page.wait_for_timeout(600)
    page.get_by_role("button", name="Play", exact=True).first.click()
    at = _centre(server("S1, "))
    _glide(page, (at[0] + 150, at[1] + 60), at)
    page.mouse.down()
    _glide(page, at, AWAY)
    page.wait_for_timeout(500)
    page.mouse.up()
    # The old leader still takes a write, which it can never commit.
    write = page.get_by_role("button", name=re.compile(r"^Write \S+ = "))
    _glide(page, AWAY, _centre(write))
    write.click()
    server("S[2-5], leader").wait_for()
    page.wait_for_timeout(2_000)
    away = _centre(server("S1, "))
    _glide(page, _centre(write), away)
    page.mouse.down()
    others = [_centre(each) for each in server("S[2-5], ").all()]
    _glide(page, away, (sum(x for x, _ in others) / len(others), sum(y for _, y in others) / len(others)))
    page.wait_for_timeout(400)
    page.mouse.up()
    server("S1, follower").wait_for()
    headline = page.locator("#headline")
    headline.get_by_text("discard").wait_for()
    page.keyboard.press("Space")
    page.wait_for_timeout(1_200)
    _move_the_cut(page, _centre(server("S1, ")))


def _move_the_cut(page: Page, pointer: Point) -> None:
    """Open *Earlier or later?* for the cut, and drag it through the write."""
    line = page.locator("#events li", has_text="cut off").first
    line.scroll_into_view_if_needed()
    _glide(page, pointer, _centre(line))
    line.click()
    link = line.get_by_role("button", name="Earlier or later?")
    _glide(page, _centre(line), at := _centre(link))
    link.click()
    handle = page.locator('.timing[aria-busy="false"] [role=slider]')
    handle.wait_for()
    _glide(page, at, at := _centre(handle))
    page.wait_for_timeout(900)
    page.mouse.down()
    for band in page.locator(".timing-band").all():
        if (x := _centre(band)[0]) > at[0]:
            _glide(page, at, at := (x, at[1]))
            page.wait_for_timeout(1_500)
    page.mouse.up()


def _centre(thing: Locator) -> Point:
    box = thing.bounding_box()
    if box is None:
        raise ValueError(f"{thing} is not on the screen")
    return box["x"] + box["width"] / 2, box["y"] + box["height"] / 2


def _glide(page: Page, start: Point, end: Point, steps: int = 16) -> None:
    for step in range(steps + 1):
        share = step / steps
        eased = share * share * (3 - 2 * share)
        page.mouse.move(start[0] + (end[0] - start[0]) * eased, start[1] + (end[1] - start[1]) * eased)
        page.wait_for_timeout(20)


def _save(frames: list[Frame], path: Path) -> None:
    """Save frames as a GIF. Raises ValueError if that is too large."""
    images = [Image.open(BytesIO(data)).convert("RGB") for _, data in frames]
    # With one palette and no dithering, the encoder stores only the pixels that change.
    samples = images[:: len(images) // 6]
    sheet = Image.new("RGB", (images[0].width, images[0].height * len(samples)))
    for number, image in enumerate(samples):
        sheet.paste(image, (0, number * image.height))
    palette = sheet.quantize(COLOURS, Image.Quantize.FASTOCTREE)
    first, *rest = (image.quantize(palette=palette, dither=Image.Dither.NONE) for image in images)
    durations = [round(1_000 * (later - earlier)) for (earlier, _), (later, _) in pairwise(frames)]
    first.save(path, save_all=True, append_images=rest, duration=[*durations, LAST_FRAME_MS], loop=0, optimize=True)
    if (size := path.stat().st_size) > MAX_BYTES:
        raise ValueError(f"{path.name} has {size:,} bytes, and may have {MAX_BYTES:,}")
