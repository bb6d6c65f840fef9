"""Membership changes through the menus, with their defaults, end in a working cluster."""

import re
from random import Random

import pytest
from playwright.sync_api import expect

from tests.browser.lab import Lab
from tests.browser.stage import Stage

NAMES = [f"S{number}" for number in range(1, 10)]


def run_for(lab, seconds):
    """Let time pass in the paused room, which is faster than playing it."""
    before = lab.event()
    lab.page.keyboard.press("Control+k")
    lab.page.get_by_role("combobox", name="Command palette").fill(f"run {seconds}s")
    lab.page.keyboard.press("Enter")
    expect(lab.time.get_by_text(f"event {before:,}", exact=True)).not_to_be_attached()
    lab.expect_paused()


def open_checklist(stage, toggled, item="Joint consensus: change several…"):
    stage.press(stage.seat)
    stage.choose(item)
    for name in sorted(toggled):
        stage.card.get_by_role("checkbox", name=re.compile(f"^{name}")).click()


def change_at_random(stage, random, kind, voters, unused):
    """Make one change with the defaults of its dialog, and return the new voters."""
    if kind == "add":
        stage.press(stage.seat)
        stage.choose(f"Add {unused[0]} as a voter")
        return [*voters, unused.pop(0)]
    if kind == "remove":
        removed = random.choice(voters)
        stage.act(removed, "Remove this server…")
        stage.card.get_by_role("menuitem").first.click()
        return [name for name in voters if name != removed]
    wanted = random.sample(voters, random.randint(2, len(voters) - 1))
    wanted += [unused.pop(0) for _ in range(random.randint(0, 2))]
    open_checklist(stage, set(voters) ^ set(wanted))
    stage.card.get_by_role("button", name="Change the voters").click()
    return wanted


@pytest.mark.parametrize("seed", range(4))
@pytest.mark.ci_sample("0")
def test_random_changes_with_the_defaults_end_with_a_stable_leader_that_commits_a_write(page, server, seed):
    random, voters, unused = Random(seed), NAMES[:5], NAMES[5:]  # noqa: S311 - this is a test
    lab = Lab(page).enter(server.url, f"cluster {' '.join(voters)} seed={seed} timing=classroom; run 12s")
    stage = Stage(lab)
    for kind in random.sample(["add", "remove", "joint"], 3):
        voters = change_at_random(stage, random, kind, voters, unused)
        expect(stage.seat).to_have_text("Change in progress")
        run_for(lab, 15)
        expect(stage.seat).to_have_text("Add a server")
    leader = lab.leader()
    stage.write()
    run_for(lab, 15)
    expect(lab.outcome("x = 1")).to_contain_text("OK")
    assert lab.leader() == leader
    expect(lab.situation).to_contain_text(f"Writes can commit: {leader.id} reaches {len(voters)} of {len(voters)}")
    expect(lab.logs.locator(".mx-row.down")).to_have_count(len(NAMES) - len(unused) - len(voters))


def test_undo_takes_back_a_shutdown_with_its_removal_and_running_servers_get_a_warning(new_context, server):
    lab = Lab(new_context(390, 700).new_page()).enter(
        server.url, "cluster S1 S2 S3 S4 S5 timing=classroom; timeout S1; run 3s"
    )
    stage = Stage(lab)
    stage.act("S5", "Remove this server…")
    stage.choose("Shut down S5 once the change is committed")
    run_for(lab, 2)
    expect(lab.logs.locator(".mx-row.down")).to_have_attribute("data-server", "S5")
    stage.undo.click()
    expect(lab.logs.locator(".cell.cfg, .mx-row.down")).to_have_count(0)

    open_checklist(stage, ["S4", "S5"])
    stage.card.get_by_role("checkbox", name="Shut down S4 and S5").uncheck()
    expect(stage.card.get_by_role("status")).to_contain_text(
        re.compile("keeps deposing the leader.*reconfigure S1 S2 S3$")
    )
    expect(stage.card.get_by_role("status")).to_be_in_viewport(ratio=0.97)
