"""Worksheets draw every type without a server, and fit on paper."""

import pytest
from playwright.sync_api import expect

from app.lab.offline.worksheet import create_worksheet
from raft_core.practice import TYPES, ProblemKey

pytestmark = pytest.mark.browser

PIXELS_PER_MM = 96 / 25.4
# A4 is narrower, and Letter is shorter. These are their sizes without the margins.
WIDTH, HEIGHT = round(180 * PIXELS_PER_MM), round(251 * PIXELS_PER_MM)


def test_every_type_fits_on_one_page_of_a4_and_letter(page, tmp_path):
    worksheet = create_worksheet([ProblemKey(name, 3, 1) for name in TYPES])
    page.set_viewport_size({"width": WIDTH, "height": HEIGHT})
    page.emulate_media(media="print")
    for state, html in (("read-only", worksheet.problems), ("judged", worksheet.answers)):
        (tmp_path / f"{state}.html").write_text(html, encoding="utf-8")
        page.goto((tmp_path / f"{state}.html").as_uri())
        sections = page.locator("section[data-part]")
        assert sections.count() >= len(TYPES)
        expect(page.locator(f'.problem[data-state="{state}"] .problem-picture')).to_have_count(sections.count())
        assert page.evaluate("document.documentElement.scrollWidth") <= WIDTH
        if state == "read-only":
            heights = sections.evaluate_all(
                "(all) => all.map((each) => [each.firstElementChild.innerText, each.offsetHeight])"
            )
            assert [(title, height) for title, height in heights if height > HEIGHT] == []
