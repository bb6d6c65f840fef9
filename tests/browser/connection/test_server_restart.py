"""An open lab after its server has been killed and restarted."""

from __future__ import annotations

import re
import sqlite3
from pathlib import Path

from playwright.sync_api import Page, expect

from app.common.settings import Settings
from raft_core import ENGINE_VERSION
from tests.app.waiting import wait_until
from tests.browser.conftest import NewContext, Restarted, Watch
from tests.browser.lab import DROPPED, Lab, open_after_election
from tests.several_servers.servers import two_servers


def reconnected(lab: Lab) -> None:
    """Wait until the page has reconnected."""
    expect(lab.stage.get_by_text("Everything already loaded is still here.")).to_be_hidden(timeout=300_000)


def dies_while_time_runs(lab: Lab, restarted: Restarted) -> None:
    """Kill the server during playback, and check that the page then matches a newly opened one."""
    before = lab.event()
    lab.play.click()
    lab.expect_time_to_pass(7.5)
    restarted.kill()
    expect(lab.play).to_be_visible()
    restarted.start()
    reconnected(lab)
    lab.expect_paused()
    at = lab.event()
    assert at >= before
    fresh = Lab(lab.page.context.new_page()).open(lab.page.url)
    fresh.expect_event(at)
    lab.page.bring_to_front()
    for server in ("S1", "S2", "S3", "S4", "S5"):
        name = fresh.server(server).get_attribute("aria-label") or ""
        expect(lab.server(server)).to_have_accessible_name(name)
    edges = [each.time.get_by_role("slider", name="Time").get_attribute("aria-valuemax") for each in (lab, fresh)]
    assert edges[0] == edges[1]


def test_an_open_lab_continues_after_a_restart(new_context: NewContext, restarted: Restarted, watch: Watch) -> None:
    context = new_context()
    one = open_after_election(context.new_page(), restarted.running)
    other = Lab(context.new_page()).open(one.page.url)
    leader = one.leader()
    one.page.keyboard.press(leader.id.removeprefix("S"))
    one.page.keyboard.press("c")
    down = re.compile(", down, ")
    expect(one.server(leader.id)).to_have_accessible_name(down)
    at = one.event()
    other.expect_event(at)

    restarted.kill()
    expect(one.stage.get_by_text("Everything already loaded is still here.")).to_be_visible()
    restarted.start()
    for lab in (one, other):
        reconnected(lab)
        lab.expect_event(at)
        expect(lab.server(leader.id)).to_have_accessible_name(down)

    # Background tabs do not animate.
    one.page.bring_to_front()
    one.page.keyboard.press("=")
    one.page.keyboard.press("=")
    one.play.click()
    successor = one.leader(above=leader.term)
    one.pause.click()
    one.expect_paused()
    other.expect_event(one.event())
    assert other.leader(above=leader.term) == successor

    dies_while_time_runs(one, restarted)
    watch.errors[:] = [said for said in watch.errors if not DROPPED.search(said)]


def test_an_open_lab_continues_through_a_rolling_restart(
    page: Page, database: str, tmp_path: Path, watch: Watch
) -> None:
    with two_servers(Settings(data_dir=tmp_path / "data", port=0, database=database)) as served:
        lab = Lab(page).open(f"{served.http}/lab")
        for number in range(2):
            served.restart(number)
            wait_until(lambda: any(room.viewers for each in served.contexts for room in each.rooms._rooms.values()))
            reconnected(lab)
            page.keyboard.press(str(number + 1))
            page.keyboard.press("c")
            expect(lab.server(f"S{number + 1}")).to_have_accessible_name(re.compile(", down, "))
        expect(lab.server("S1")).to_have_accessible_name(re.compile(", down, "))
        page.goto("about:blank")
    watch.errors[:] = [said for said in watch.errors if not DROPPED.search(said)]


def test_a_room_from_a_diverging_engine_is_read_only(page: Page, restarted: Restarted, watch: Watch) -> None:
    lab = open_after_election(page, restarted.running)
    page.keyboard.press("1")
    page.keyboard.press("c")
    expect(lab.server("S1")).to_have_accessible_name(re.compile(", down, "))
    restarted.kill()
    rewrite(restarted.folder / "data" / "journal.sqlite")
    restarted.start()
    reconnected(lab)
    expect(lab.stage.get_by_text("This room is read-only")).to_be_visible()
    expect(lab.stage.get_by_text(f"Recorded with engine 0.0.1; {ENGINE_VERSION} differs from event")).to_be_visible()
    # Steps after the divergence, including the crash, are not shown.
    expect(lab.server("S1")).not_to_have_accessible_name(re.compile(", down, "))
    page.keyboard.press("c")
    expect(lab.notices.get_by_text("This room is read-only.")).to_be_visible()
    watch.errors[:] = [said for said in watch.errors if not DROPPED.search(said)]


def rewrite(path: Path) -> None:
    """Rewrite the journal as if an older engine with a different history had written it."""
    from app.storage.store import checksum

    connection = sqlite3.connect(path)
    changes = {
        "opened": (rb'"engine":"[^"]*"', b'"engine":"0.0.1"'),
        "did": (rb'"at":\[(\d+),(\d+),"\w+"', rb'"at":[\1,\2,"0"'),
    }
    for identity, stream, number, kind, data in connection.execute("SELECT id, stream, number, kind, data FROM record"):
        if kind in changes:
            changed = re.sub(*changes[kind], data)
            total = checksum(stream, number, kind, changed)
            connection.execute("UPDATE record SET data = ?, sum = ? WHERE id = ?", (changed, total, identity))
    connection.commit()
    connection.close()
