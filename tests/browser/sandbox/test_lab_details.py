"""Small promises of the lab's page: true captions, notices that cover nothing, and presses that are not lost."""

import re

import pytest
from playwright.sync_api import expect

from tests.browser.lab import Lab
from tests.browser.stage import Stage

LEADING = "cluster S1 S2 S3 S4 S5 timing=classroom\ntimeout S1; run 6s"


def overlap(one, other):
    a, b = one.bounding_box(), other.bounding_box()
    return all(a[at] < b[at] + b[size] and b[at] < a[at] + a[size] for at, size in (("x", "width"), ("y", "height")))


def test_metrics_marks_a_crash_that_is_newer_than_its_last_sample(page, server):
    lab = Lab(page).enter(server.url, LEADING)
    metrics = lab.inspect("Metrics")
    expect(metrics).to_contain_text("leads")
    Stage(lab).act("S1", "Crash")
    expect(metrics).to_contain_text("crash S1")


def test_a_phone_has_a_metrics_tab(new_context, server):
    lab = Lab(new_context(390, 844).new_page()).enter(server.url, LEADING)
    lab.page.locator("#panels").get_by_role("button", name="Metrics").click()
    expect(lab.inspector.get_by_role("heading", name="Leader stability")).to_be_in_viewport()


@pytest.mark.parametrize("size", [(1366, 768), (1024, 768), (390, 844)])
def test_a_notice_covers_neither_the_buttons_nor_the_sentence(new_context, server, size):
    lab = Lab(new_context(*size).new_page()).enter(server.url, LEADING)
    lab.page.keyboard.press("Shift+ArrowLeft")
    lab.expect_past()
    Stage(lab).act("S2", "Crash")
    notice = lab.notices.get_by_role("listitem").filter(has_text="ranch")
    expect(notice).to_be_in_viewport(ratio=1)
    assert not overlap(notice, lab.top.locator(".tools"))
    assert not overlap(notice, lab.headline.first)


def test_sixty_writes_before_the_page_has_drawn_one_are_all_different(page, server):
    lab = Lab(page).enter(server.url, LEADING)
    write = lab.client.get_by_role("button", name=re.compile("^Write x"))
    write.evaluate("button => { for (let press = 0; press < 60; press++) button.click(); }")
    expect(write).to_have_text("Write x = 61")
    expect(lab.logs.get_by_role("gridcell", name=re.compile("^index 61, term 1, x = 60,"))).to_be_attached()


def test_a_cluster_that_is_only_set_up_is_still_the_sandbox(page, server):
    lab = Lab(page).enter(server.url, "cluster S1 S2 S3")
    expect(lab.top.get_by_role("navigation", name="Breadcrumb")).to_have_text("Sandbox")
