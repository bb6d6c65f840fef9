"""The lab offers cures for leaders that keep changing, and gives each leader one colour."""

from playwright.sync_api import expect

from tests.analysis.stalls.clusters import THREE
from tests.browser.lab import Lab

COLOURS = "(bars) => bars.map((bar) => getComputedStyle(bar).backgroundColor)"


def test_a_leader_has_the_colour_of_its_term_in_the_metrics_and_on_the_timeline(page, server):
    lab = Lab(page).enter(server.url, f"{THREE}; timeout S2; run 2s; transfer S3; run 2s")
    bars, bands = lab.inspect("Metrics").locator(".dash-lane .is-leader"), page.locator(".lanes .band")
    expect(bars).to_have_count(2)
    expect(bands).to_have_count(2)
    assert bars.evaluate_all(COLOURS) == bands.evaluate_all(COLOURS)


def test_the_panel_has_the_cures_for_a_removed_server_that_will_depose_the_leader(page, server):
    lab = Lab(page).enter(server.url, f"{THREE}; timeout S1; run 100ms; remove S3; run 60ms")
    lab.situation.get_by_role("button", name="Why no progress?").click()
    panel = page.get_by_role("region", name="Diagnosis")
    expect(panel).to_contain_text("Leaders don't last. S3 was removed from the cluster.")
    cures = panel.get_by_role("button", name="Try that")
    expect(cures).to_have_count(3)
    cures.first.click()
    expect(lab.situation).to_contain_text("Writes can commit: S1 reaches 2 of 2")


def test_a_committed_entry_is_dashed_on_the_stage_until_it_is_on_that_servers_disk(page, server):
    script = "cluster S1 S2 S3; timeout S1; run 100ms; disk S3 hang; client c1 put x 1; run 200ms"
    lab = Lab(page).enter(server.url, script)
    expect(lab.stage.locator(".strip-cell")).to_have_count(0)
    lab.view("Copies")
    unsaved = lab.stage.locator('.strip-cell[data-look="committed"][data-unsaved] rect')
    expect(unsaved).to_have_count(1)
    expect(unsaved).not_to_have_css("stroke-dasharray", "none")
