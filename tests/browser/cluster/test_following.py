"""The aids for following a run: the second line, the servers' values, and the cluster as one server sees it."""

import re

import pytest
from playwright.sync_api import expect

from tests.browser.conftest import Server
from tests.browser.lab import Lab
from tests.lessons.samples import with_kind_changed

WRITTEN = "cluster S1 S2 S3 S4 S5 seed=7 timing=classroom\ntimeout S1\nrun 3s\nclient c1 put x 1\nrun 3s\n"


def view_as(lab, name):
    lab.server(name).click()
    lab.page.get_by_role("menuitem", name=f"As {name} sees it").click()
    expect(lab.headline).to_have_text(f"As {name} sees it")


@pytest.mark.parametrize(
    ("faults", "says"),
    [
        ("", "Writes can commit: S1 reaches 5 of 5 and needs 3."),
        ("crash S1; run 100ms", "Writes are waiting for an election: 4 of 5 can vote, and a leader needs 3."),
        ("crash S1; crash S2; crash S3; run 9s", "Only 2 of 5 are up, and a majority is 3. No leader can be elected."),
        ("cut S2>S1; cut S3>S1; cut S4>S1; cut S5>S1", "S1 is leader but hears from only 1 of 5 and needs 3."),
        ("set loss=30%", "S1 is the leader. It reaches 5 of 5 and needs 3."),
    ],
)
def test_second_line_says_whether_writes_can_commit(page, server, faults, says):
    lab = Lab(page).enter(server.url, WRITTEN + faults.replace("; ", "\n"))
    expect(lab.situation).to_have_text(f"{says} Why no progress?" if "only" in says.lower() else says)


def test_each_server_shows_its_value_and_a_stale_leader_keeps_the_old_one(page, server):
    script = WRITTEN + "isolate S1\ntimeout S2\nrun 2s\nclient c2 put x 2 to=S2\nrun 3s\n"
    lab = Lab(page).enter(server.url, script)
    expect(lab.stage.locator(".value")).to_have_text(["x = 1", *["x = 2"] * 4])
    expect(lab.situation).to_have_text(
        "Writes can commit: S2 reaches 4 of 5 and needs 3. S1 still thinks it's the leader."
    )


def test_candidate_has_its_own_vote_at_once_and_a_refusal_is_named(page, server):
    behind = WRITTEN + "isolate S5\nclient c1 put x 2\nrun 1s\ncrash S1\nheal\ntimeout S5\n"
    lab = Lab(page).enter(server.url, behind)
    expect(lab.stage.locator('[data-server="S5"] .tag')).to_contain_text("1 of 5 votes, needs 3")
    page.goto("about:blank")
    lab.enter(server.url, behind + "run 650ms\n")
    expect(lab.stage.locator('[data-server="S2"] .tag')).to_contain_text("refused S5")


def test_a_write_and_a_read_can_be_followed_in_the_picture_alone(page, server):
    lab = Lab(page).enter(server.url, WRITTEN + "client c1 put x 2\nrun 150ms\n")
    leader, words = lab.stage.locator('[data-server="S1"] .tag'), lab.stage.locator(".msg .words")
    expect(leader).to_contain_text("S1 counts 1 of 5 copies")
    expect(lab.cell("S1", "x=2", "stored")).to_be_visible()
    assert sorted(words.all_text_contents()) == ["Store x = 2", "x = 2", "x = 2", "x = 2"]

    for faults, count in (
        ("partition S1 S2 | S3 S4 S5", "2 of 5 confirm, needs 3"),
        ("", "3 of 5 confirm: a majority"),
    ):
        page.goto("about:blank")
        lab.enter(server.url, WRITTEN + f"{faults}\nclient c1 get x read=index\nrun 900ms\n")
        expect(leader).to_contain_text(re.compile(count.replace(" confirm", "( confirm)?")))
        expect(leader.locator(".meter")).to_have_attribute("data-kind", "read")
        expect(lab.stage.locator(".loss")).to_have_text([re.compile(r"\d+ .*lost")] if faults else [])


def test_the_tally_of_a_read_goes_when_its_client_has_given_up(page, server):
    script = WRITTEN + "partition S1 S2 | S3 S4 S5\nclient c1 get x read=index\nrun 60s\n"
    leader = Lab(page).enter(server.url, script).stage.locator('[data-server="S1"] .tag')
    expect(leader).to_contain_text("Leader")
    expect(leader.locator('.meter[data-kind="read"]')).to_have_count(0)


def test_servers_that_disagree_about_the_membership_get_a_column_each(page, server):
    lab = Lab(page).enter(server.url, WRITTEN + "partition S1 S2 | S3 S4 S5\nremove S5\ntimeout S3\nrun 2s\n")
    expect(lab.situation).to_contain_text("The servers disagree about the membership.")
    expect(lab.stage.locator('[data-region="S1,S2"]')).to_have_text("No majority for S12 of its 4 voters")
    expect(lab.stage.locator('[data-region="S3,S4,S5"]')).to_have_text("Majority for S33 of its 5 voters")
    expect(lab.logs.locator(".voter-title")).to_have_text(["Initial", "−S5 index 3"])
    expect(lab.logs.locator(".voter-count")).to_have_text(["3 of 5, enough", "2 of 4, 1 short"])
    expect(page.locator(".voters-notes")).to_contain_text("S1 can't reach S3 and S4.")
    expect(lab.stage.get_by_text("not a member")).to_have_count(0)


def test_a_leader_whose_messages_arrive_is_not_said_to_reach_nobody(page, server):
    script = """cluster S1 S2 S3 S4 S5 timers=manual
    timeout S1; settle; partition S1 S2 | S3 S4 S5; remove S5; settle; timeout S3; settle
    heal; cut S3>S1; cut S4>S1"""
    Lab(page).enter(server.url, script)
    expect(page.locator(".voters-notes")).to_contain_text("S1 isn't getting replies from S3 and S4.")


def test_a_removed_server_has_a_column_with_the_voters_that_it_believes_in(page, server):
    Lab(page).enter(server.url, "cluster S1 S2 S3 timers=manual; timeout S1; settle; remove S3; settle")
    expect(page.locator(".voters-users > .voter-column")).to_have_text(["Initial: S3", "−S3: S1 S2"])


def photograph_as_s1(lab, server, script):
    """Run a script, and return the second line for the whole cluster, and a screenshot of the page as S1 sees it."""
    page = lab.page
    page.goto("about:blank")
    lab.enter(server.url, script).expect_paused()
    truth = lab.situation.text_content()
    view_as(lab, "S1")
    page.mouse.move(0, 0)
    # The clients know their own requests, and the suggestions follow the user's actions.
    page.locator("#client, .suggestion").evaluate_all("all => all.forEach((one) => one.style.opacity = 0)")
    lab.settle(page.locator("body"))
    page.evaluate("window.paint?.()")
    return truth, page.screenshot(animations="disabled")


def test_runs_in_which_a_server_gets_the_same_inputs_look_the_same_to_it(page, server):
    """In one run the others crash. In the other they are cut off, elect a leader and commit another write."""
    lab, quiet = Lab(page), WRITTEN + "settle\n"
    crashed = quiet + "crash S2\ncrash S3\ncrash S4\ncrash S5\nclient c1 put x 2\nrun 4500ms\n"
    cut_off = quiet + "isolate S1\ntimeout S2\nclient c1 put x 2\nrun 2s\nclient c2 put x 3 to=S2\nrun 2500ms\n"
    # Anything that S1 cannot know would differ in every pair of pictures. A difference in Chromium's painting does not.
    for _ in range(3):
        (truth, picture), (other_truth, other_picture) = (
            photograph_as_s1(lab, server, one) for one in (crashed, cut_off)
        )
        if picture == other_picture:
            break
    assert truth != other_truth
    assert picture == other_picture
    expect(lab.situation).to_have_text(re.compile("^S1 leads term 1, with 5 voters. It knows of 1 copy of entry 3"))
    expect(lab.stage.get_by_text("heard 4 s ago")).to_have_count(4)
    expect(page.locator("#logs").get_by_text("? matchIndex 2, nextIndex")).to_have_count(4)


def test_run_continues_as_one_server_sees_it_and_one_press_returns(page, server):
    lab = Lab(page).enter(server.url, WRITTEN + "crash S1\n")
    view_as(lab, "S2")
    expect(lab.situation).to_have_text("S2 follows S1 in term 1, with 5 voters.")
    expect(lab.suggestion).to_be_hidden()
    expect(lab.stage.get_by_text("Down")).to_have_count(0)
    lab.faster()
    lab.play.click()
    expect(lab.situation).to_have_text(re.compile(r"^S2 (leads term|follows S[345] in term) [2-9]"))
    lab.stage.get_by_role("button", name="Show everything").click()
    expect(lab.stage.get_by_text("Down")).to_be_visible()
    expect(lab.inspector).to_be_visible()


def test_auto_is_the_default_and_a_second_viewer_shares_the_speed(new_context, server):
    lab = Lab(new_context().new_page()).enter(server.url, WRITTEN)
    other = Lab(new_context().new_page()).open(lab.page.url)
    speeds = [one.time.get_by_role("button", name="Speed") for one in (lab, other)]
    expect(speeds[0]).to_have_text("Auto")
    lab.faster()
    lab.play.click()
    expect(speeds[1]).to_have_text("5\N{MULTIPLICATION SIGN}")
    lab.page.keyboard.press("0")
    expect(speeds[1]).to_have_text("Auto")


def test_suggestion_fits_the_cluster_as_it_is(page, server):
    lab = Lab(page).enter(server.url, WRITTEN + "crash S2\ncrash S3\ncrash S4\n")
    expect(lab.suggestion).to_contain_text("Try: ask why there is no progress.")
    page.goto("about:blank")
    lab.enter(server.url, "cluster S1 timing=classroom\ntimeout S1\nclient c1 put x 1\nrun 6s\n")
    expect(lab.suggestion).to_contain_text("Try: add servers until there are three.")


def test_suggestion_to_heal_stays_until_the_log_is_repaired(page, server):
    lab = Lab(page).enter(server.url, WRITTEN + "isolate S1\nclient c1 put x 2\ntimeout S2\nrun 3s\nheal\n")
    expect(lab.suggestion).to_contain_text("Now press Play and watch what happens.")
    lab.faster()
    lab.play.click()
    expect(lab.suggestion).to_contain_text("Try: click the leader and crash it.")


def test_lesson_step_opens_a_servers_view(page, chromium, tmp_path):
    assert chromium.exists()
    lessons = with_kind_changed(
        tmp_path / "lessons", "pick-a-server", "title: A refusal", "title: A refusal\nviewpoint: S2"
    )
    server = Server(tmp_path, "--lessons-dir", lessons, "--only-lessons-dir")
    try:
        lab = Lab(page).open(f"{server.url}/lab?lesson=every-kind&scenario=pick-a-server")
        expect(lab.headline).to_have_text("As S2 sees it")
        page.keyboard.press("Escape")
        expect(lab.headline).not_to_have_text("As S2 sees it")
    finally:
        page.close()
        server.stop()


EARLY_ELECTION = """cluster S1 S2 S3 seed=4 heartbeat=500ms election_timeout=6s..12s leader_stickiness=on
timeout S1; run 2s
clock S2 rate=4; cut S1-S3; run 6s
isolate S1; run until leaders = 2 within 20s
"""


def test_a_long_violation_is_not_cut_off_on_a_narrow_stage(new_context, server):
    lab = Lab(new_context(390, 844).new_page()).enter(server.url, EARLY_ELECTION)
    expect(lab.headline).to_contain_text(re.compile("unlike Raft: .* still valid for"))
    lab.settle(lab.stage)
    hidden_px, size_px = lab.headline.evaluate(
        "(text) => [text.scrollHeight - text.clientHeight, parseFloat(getComputedStyle(text).fontSize)]"
    )
    assert hidden_px < size_px / 2
