"""The pages that `check-history` and `cluster` write."""

import json
from contextlib import closing

from playwright.sync_api import expect

from app.cli import main
from app.lab.offline import history_page
from app.local_cluster.record_page import write_page
from tests.browser.axe import violations_in_both_themes
from tests.check.test_jepsen_histories import FORMS
from tests.check.test_nemesis import DURING_A_PARTITION
from tests.local_cluster.test_record_causes import Servers, find_violations, vote_for_a_worse_log


def open_history(page, folder, lines, code):
    (folder / "history").write_text("\n".join(lines), encoding="utf-8")
    assert main(["check-history", str(folder / "history"), "--out", str(folder / "history.html")]) == code
    page.goto((folder / "history.html").as_uri())


def writes(count):
    fields = {"client": "</script>", "op": "put"}
    return [
        fields | {"key": f"k{n % 2}", "value": n, "invoke_us": 9 * n, "complete_us": 9 * n + 1} for n in range(count)
    ]


def test_a_stale_read_is_marked_inside_the_band_of_its_partition(page, tmp_path):
    open_history(page, tmp_path, FORMS["maps"](DURING_A_PARTITION), 1)
    rows = page.locator(".history-row")
    expect(rows).to_contain_text(["put register 1", "n1 is cut off", "put register 2", "get register → 1"])
    expect(rows.last).to_contain_text("2 overwrote 1 before this read began.")
    band = page.locator(".history-band").bounding_box()
    before, _, _, read = (bar.bounding_box() for bar in page.locator(".history-bar").all())
    assert before["x"] + before["width"] < band["x"] < read["x"]
    assert read["x"] + read["width"] < band["x"] + band["width"]
    assert band["y"] < read["y"] < band["y"] + band["height"]
    assert not violations_in_both_themes(page)


def test_a_long_history_opens_on_its_contradiction(page, tmp_path, monkeypatch):
    monkeypatch.setattr(history_page, "MAX_OPERATIONS", 200)
    stale = {"client": "c", "op": "get", "key": "k0", "result": 0, "invoke_us": 4_503, "complete_us": 4_504}
    page.set_viewport_size({"width": 390, "height": 844})
    open_history(page, tmp_path, map(json.dumps, [*writes(1_000), stale]), 1)
    expect(page.locator(".history-mark")).to_be_in_viewport()
    expect(page.get_by_text("operations that this page leaves out")).to_be_visible()
    page.get_by_role("button", name="All operations").click()
    expect(page.locator(".history-row")).to_have_count(24)
    expect(page.locator(".history-mark")).to_be_in_viewport()
    expect(page.get_by_text("put k0 502")).to_be_attached()


def test_a_linearizable_history_can_be_paged_through_by_key(page, tmp_path):
    open_history(page, tmp_path, map(json.dumps, writes(100)), 0)
    expect(page.get_by_text("Linearizable: ")).to_be_visible()
    expect(page.locator("[data-marked]")).to_have_count(0)
    page.get_by_role("combobox", name="Key").select_option("k1")
    page.get_by_role("button", name="Later").click()
    expect(page.get_by_role("status")).to_have_text("25 to 48 of 50")
    expect(page.locator(".history-row").first).to_contain_text("</script> put k1 49")


def test_the_page_of_real_servers_opens_at_the_entry_with_the_cause_and_the_terminals_clock(page, tmp_path):
    (program := tmp_path / "my_raft.py").write_text("if is_free:\n    self.voted_for = sender\n", encoding="utf-8")
    with closing((servers := Servers(tmp_path)).record):
        vote_for_a_worse_log(servers)
        [violation] = find_violations(servers).values()
        page.goto(write_page(servers.record, command=("python3", str(program))).url)
    expect(page.get_by_text("my_raft.py ran as real server processes")).to_be_attached()
    expect(page.get_by_role("columnheader", name="41", exact=True)).to_be_in_viewport()
    inspector = page.get_by_role("complementary", name="Inspector")
    expect(inspector.locator(".ev-h")).to_contain_text(f"{violation.time_s:.3f} s")
    expect(inspector.locator(".why-p")).to_contain_text("at 40.013 s, S2 voted for S3, whose log was less up to date")
    expect(inspector.locator(".why-p")).to_contain_text("votes at my_raft.py:2 (self.voted_for = sender)")
    expect(inspector.get_by_text('{"node":"S3"')).to_be_hidden()
    inspector.get_by_text("The line in the record").click()
    expect(inspector.get_by_text('{"node":"S3"')).to_be_visible()
    # The timeline begins with the first line, and not at 0 s.
    page.get_by_role("slider", name="Time").click(position={"x": 1, "y": 10})
    expect(page.get_by_text("3 servers, and no leader yet").first).to_be_visible()
