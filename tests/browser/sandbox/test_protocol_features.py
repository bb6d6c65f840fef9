"""Membership changes, snapshots, leadership transfer and reads, through menus, keys and the palette."""

from __future__ import annotations

import re

import pytest
from playwright.sync_api import Page, expect

from tests.browser.conftest import Server
from tests.browser.lab import Lab, Seen, open_after_election
from tests.browser.stage import Stage

ALL = ("S1", "S2", "S3", "S4", "S5")
ELECTED = "cluster S1 S2 S3 S4 S5 seed=7 timing=classroom\ntimeout S2\nrun 4s\n"


@pytest.fixture
def lab(page: Page, server: Server) -> Lab:
    """Open a paused lab that has a leader. Time passes only by `run_for`, so every action has a fixed moment."""
    return Lab(page).enter(server.url, ELECTED)


def write(lab: Lab, key: str, value: str) -> None:
    Stage(lab).open_form().get_by_role("textbox", name="Key").fill(key)
    lab.client.get_by_role("textbox", name="Value").fill(value)
    lab.client.get_by_role("button", name="Send").click()
    lab.run_for(3)
    expect(lab.outcome(rf"{key} = {value}.*index \d+")).to_be_visible()


def press_on(lab: Lab, name: str, key: str) -> None:
    lab.page.keyboard.press(name.removeprefix("S"))
    lab.page.keyboard.press(key)


def choose(lab: Lab, name: str, item: str) -> None:
    lab.right_click(name)
    lab.page.get_by_role("menuitem", name=re.compile(f"^{item}")).click()


def says(lab: Lab, name: str, words: str) -> None:
    expect(lab.server(name)).to_have_accessible_name(re.compile(rf"^{name}\b.*{words}"))


def another(leader: Seen) -> str:
    return next(name for name in ALL if name != leader.id)


def test_a_server_joins_as_a_learner_is_promoted_and_removed(lab: Lab) -> None:
    leader = lab.leader()
    press_on(lab, leader.id, "a")
    expect(lab.page.get_by_text("A voter counts immediately.")).to_be_visible()
    lab.page.get_by_role("menuitem", name="Add S6 as a learner").click()
    lab.run_for(4)
    says(lab, "S6", "learner")
    expect(lab.logs.get_by_role("row", name=re.compile("^S6, "))).to_be_attached()
    says(lab, "S6", r"applied [1-9]")

    press_on(lab, "S6", "v")
    lab.run_for(3)
    says(lab, "S6", "follower")

    choose(lab, "S6", "Remove this server…")
    lab.page.get_by_role("menuitem", name="Leave S6 running").click()
    lab.run_for(3)
    says(lab, "S6", "not a member")


def test_a_joint_configuration_needs_both_majorities(lab: Lab) -> None:
    write(lab, "x", "1")
    leader = lab.leader()
    others = [name for name in ALL if name != leader.id]
    lab.command(f"partition {leader.id} {others[0]} | {' '.join(others[1:])}")
    lab.command(f"reconfigure {leader.id} {others[0]} {others[1]}")
    for leaving in others[2:]:
        says(lab, leaving, "being removed")
    # A quorum needs three of the old five and two of the new three. Only two old servers are reachable.
    expect(lab.logs.locator(".voter-count")).to_contain_text(["of 5", "of 3"])
    expect(lab.stage.locator(".meter")).to_have_count(0)
    expect(lab.situation).to_contain_text("Writes are waiting for an election: 3 of 5 can vote")

    lab.stage.get_by_role("button", name="Heal all").click()
    # If the partition has cut off a heartbeat in flight, a follower could time out before the next one.
    lab.command(f"heartbeat {leader.id}")
    # The removed servers run on, and would depose the leader soon afterwards.
    lab.run_for(3)
    for gone in others[2:]:
        says(lab, gone, "not a member")
    # They never received C_new, so their own configuration is still the joint one.
    lab.command(f"crash {leader.id}")
    says(lab, leader.id, "down")
    for gone in others[2:]:
        says(lab, gone, "not a member")


def test_a_snapshot_replaces_the_log_before_it(lab: Lab) -> None:
    write(lab, "x", "1")
    leader = lab.leader()
    says(lab, leader.id, r"applied [2-9]")
    press_on(lab, leader.id, "s")
    row = lab.logs.get_by_role("row", name=re.compile(rf"^{leader.id}, "))
    expect(row.get_by_label(re.compile(r"^snapshot of indices 1 to \d+, last term"))).to_be_visible()


def test_leadership_is_handed_over(lab: Lab) -> None:
    leader = lab.leader()
    successor = another(leader)
    press_on(lab, successor, "t")
    lab.run_for(3)
    says(lab, successor, "leader")
    says(lab, leader.id, "follower")


def test_every_read_mode_returns_the_value(lab: Lab) -> None:
    lab.command("set leader_stickiness=on")
    write(lab, "x", "1")
    Stage(lab).open_form().get_by_role("button", name="Read").click()
    for option, says in (
        ("index", "by read-index"),
        ("lease", "by lease"),
        ("local", "locally"),
        ("log", "by log"),
    ):
        lab.client.get_by_role("combobox", name="How to read").select_option(option)
        lab.client.get_by_role("button", name="Send").click()
        lab.run_for(2)
        expect(lab.outcome(rf"Read x {says}.* 1\s*$")).to_be_visible()


def test_a_disabled_menu_item_shows_its_reason(lab: Lab) -> None:
    leader = lab.leader()
    lab.right_click(leader.id)
    menu = lab.page.get_by_role("menu")
    handed = menu.get_by_role("menuitem", name=re.compile("^Hand leadership to it"))
    expect(handed).to_have_attribute("aria-disabled", "true")
    handed.focus()
    expect(menu.locator(".menu-script")).to_have_text(f"{leader.id} is already the leader")


def test_the_state_tab_shows_the_lease(lab: Lab) -> None:
    lab.command("set leader_stickiness=on")
    lab.run_for(2)
    leader = lab.leader()
    lab.server(leader.id).click()
    lab.page.keyboard.press("Alt+1")
    expect(lab.inspector.get_by_text("lease", exact=True)).to_be_visible()


def test_forks_start_empty_and_actions_can_be_undone(page: Page, server: Server) -> None:
    lab = open_after_election(page, server)
    at = lab.event()
    lab.page.keyboard.press("ArrowLeft")
    lab.expect_event(at - 1)
    lab.page.keyboard.press("f")
    expect(lab.picker).to_have_text("A")
    lab.expect_event(at - 1)

    press_on(lab, "S3", "c")
    expect(lab.server("S3")).to_have_accessible_name(re.compile(", down, "))
    lab.expect_event(at)
    lab.page.keyboard.press("Control+z")
    expect(lab.picker).to_have_text("main")
    lab.expect_event(at - 1)
    expect(lab.server("S3")).not_to_have_accessible_name(re.compile(", down, "))

    lab.page.keyboard.press("End")
    press_on(lab, "S2", "c")
    says(lab, "S2", "down")
    lab.page.keyboard.press("Control+z")
    expect(lab.picker).to_have_text("B")
    expect(lab.server("S2")).not_to_have_accessible_name(re.compile(", down, "))
    lab.page.keyboard.press("Control+z")
    expect(lab.notices.get_by_text("Nothing to undo")).to_be_visible()
