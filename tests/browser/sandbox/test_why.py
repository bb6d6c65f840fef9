"""Why leads back to what the learner did, and shows each moment as a figure."""

import re
from pathlib import Path

from playwright.sync_api import expect

from tests.browser.axe import violations
from tests.browser.lab import Lab
from tests.browser.lecture_hall import LectureHall
from tests.browser.legibility import illegible_at_rest
from tests.browser.page_clock import PageClock
from tests.browser.reader import read_on
from tests.catalogue import built_in_lessons

CASES = Path(__file__).parents[2] / "cases" / "why"
STUCK = """cluster S1 S2 S3 S4 S5 seed=1 timing=classroom; timeout S1; run 5s
isolate S5; client c1 put x 1; run 20s; crash S2; crash S3; client c2 put x 2; run 1s
"""


def ask_why(page, server, case):
    lab = Lab(page).enter(server.url, (CASES / case).read_text())
    page.get_by_role("button", name="Why?", exact=True).click()
    why = lab.inspector.get_by_role("tabpanel", name="Why")
    return lab, why, why.get_by_role("list", name="What led here").locator("button[aria-pressed]")


def test_each_moment_of_an_answer_is_a_figure_and_the_learner_can_go_back(page, server):
    lab, why, moments = ask_why(page, server, "discarded.raft")
    expect(why.get_by_role("heading", level=2)).to_have_text("Why did S4 delete x = 2?")
    expect(moments).to_have_count(4)
    end = lab.event()
    for moment, note in zip(
        moments.all(), ("are cut off", "Only S4 and S5", "was elected", "works again"), strict=True
    ):
        moment.focus()
        page.keyboard.press("Enter")
        expect(moment).to_have_attribute("aria-pressed", "true")
        expect(page.locator(".figure-note")).to_contain_text(note)
        assert illegible_at_rest(page) == []
    expect(why.get_by_role("heading", level=2)).to_have_text("Why did S4 delete x = 2?")
    why.get_by_role("button", name="Back to where I was").click()
    lab.expect_event(end)
    expect(page.locator(".figure-note, [data-faded]")).to_have_count(0)
    why.get_by_text("The rules that decided").click()
    expect(why.locator(".rules").first).to_be_visible()
    assert violations(page) == []


def test_a_figure_ends_when_the_learner_does_something_else(page, server):
    lab, why, moments = ask_why(page, server, "leader-crash.raft")
    note = page.locator(".figure-note")
    for leave in (lambda: lab.live.click(), lambda: lab.inspect("State")):
        lab.inspect("Why")
        moments.first.click()
        expect(note).to_have_text("S1 crashed.")
        leave()
        expect(note).to_have_count(0)
    lab.live.click()
    lab.inspect("Why")
    moments.first.click()
    lab.logs.get_by_role("rowheader", name=re.compile("^S2, ")).click()
    expect(note).to_have_count(0)
    expect(why.get_by_role("heading", level=2)).to_contain_text("S2")


def test_servers_entries_and_requests_offer_their_own_questions(page, server):
    lab = Lab(page).enter(server.url, STUCK)
    why = lab.inspector.get_by_role("tabpanel", name="Why")
    question, moments = why.get_by_role("heading", level=2), why.get_by_role("list", name="What led here")
    lab.server("S5").click()
    page.get_by_role("menuitem", name="Why?").click()
    expect(question).to_have_text("Why hasn't S5 won?")
    why.get_by_role("button", name="Why did S5 start an election?").press("Enter")
    expect(question).to_have_text("Why did S5 start an election?")
    expect(question).to_be_focused()
    lab.logs.get_by_role("gridcell").filter(has_text="x = 2").first.click()
    expect(question).to_have_text("Why isn't x = 2 committed?")
    expect(moments).to_contain_text(re.compile("S5 was cut off.*S2 crashed.*S3 crashed", re.DOTALL))
    lab.client.get_by_role("button", name="waiting for S1").click()
    expect(question).to_have_text("Why hasn't “write x = 2” been answered?")
    why.get_by_role("button", name="Why isn't x = 2 committed?").click()
    why.get_by_role("button", name="What if I hadn't? S3 crashed.").click()
    expect(lab.headline).to_have_text("The client gets OK, and x = 2 survives.")
    expect(lab.situation).to_have_text("This is how the run ends without the crash.")


def test_a_snapshot_is_asked_about_and_a_servers_menu_leaves_the_answer_free(page, server):
    lab = Lab(page).enter(
        server.url, "cluster S1 S2 S3 S4 snapshot_every=2; timeout S2; run 1s; client c1 put x 1; run 1s"
    )
    why = lab.inspector.get_by_role("tabpanel", name="Why")
    lab.logs.locator('[data-server="S3"] .snap').click()
    expect(why.locator("h2")).to_have_text("Why has S3 replaced its entries up to index 2 with a snapshot?")
    lab.server("S2").click()
    expect(why.locator("h2")).to_have_text("Why is S2 the leader?")
    menu = page.get_by_role("menu", name="S2").bounding_box()
    assert menu["x"] + menu["width"] <= why.bounding_box()["x"]


def test_a_new_leader_only_learns_of_what_its_predecessor_committed(page, server):
    lab = Lab(page).enter(server.url, "cluster S1 S2 S3 seed=1; timeout S1; run 200ms; remove S1; run 1s")
    expect(lab.headline).to_contain_text("has learned that the removal of S1 is committed.")
    page.get_by_role("button", name="Why?", exact=True).click()
    expect(lab.inspector.locator(".why-answer")).to_contain_text("S1 had committed it")


def test_a_moment_is_on_the_timeline_and_has_its_own_why(page, server):
    lab, why, moments = ask_why(page, server, "discarded.raft")
    marks, end = lab.time.locator(".cause-marks b"), lab.event()
    expect(marks).to_have_text(["1", "2", "3", "4"])
    marks.nth(2).click()
    expect(moments.nth(2)).to_have_attribute("aria-pressed", "true")
    lab.inspector.get_by_role("button", name="Close the inspector").click()
    lab.expect_event(end)
    expect(marks).to_have_count(0)
    lab.inspect("Why")
    # The panels make room for the inspector over several frames, and a button that moves during a click misses it.
    lab.settle(page.locator("body"))
    why.get_by_role("button", name="And why that?").click()
    expect(why.get_by_role("heading", level=2)).to_have_text("Why is S1 the leader?")


def test_a_stall_is_traced_to_its_faults_on_a_phone(new_context, server):
    lab = Lab(new_context(390, 844, has_touch=True, is_mobile=True).new_page()).enter(server.url, STUCK)
    lab.situation.get_by_role("button", name="Why no progress?").tap()
    answer, end = lab.inspector.get_by_role("region", name="Diagnosis"), lab.event()
    answer.get_by_role("button", name="S5 was cut off from all other servers.", exact=True).tap(
        position={"x": 9, "y": 9}
    )
    expect(lab.page.locator(".figure-note")).to_be_visible()
    expect(answer).to_contain_text("can't commit a write")
    answer.get_by_role("button", name="Back to where I was").tap()
    lab.expect_event(end)
    expect(answer.get_by_role("button", name="Try that").first).to_be_visible()


def test_the_projector_and_the_class_follow_the_presenters_question_and_moment(new_context, server):
    scenario = built_in_lessons().lesson("first-steps").scenarios[0]
    with LectureHall(new_context, server, "first-steps", scenario) as hall:
        while hall.check(hall.lab)["step"] < 6 or hall.check(hall.lab)["move"] != "turn":
            hall.press(hall.lab)
        hall.lab.get_by_role("button", name="Ask why it hasn't won").click()
        why = Lab(hall.lab).inspector
        expect(why.get_by_role("list", name="What led here")).to_contain_text(
            re.compile("S1 crashed.*S. crashed", re.DOTALL)
        )
        why.get_by_role("button", name="start an election?").click()
        why.get_by_role("button", name="S1 crashed.", exact=True).click()
        for page in hall.pages:
            expect(page.locator(".why-t")).to_contain_text("start an election?")
            expect(page.locator(".figure-note")).to_have_text("S1 crashed.")
        expect(hall.projector.locator(".why-t")).to_be_in_viewport()
        why.get_by_role("button", name="What if I hadn't? S1 crashed.").click()
        for page in hall.pages:
            expect(Lab(page).headline).to_contain_text("S1 still leads")
            expect(page.get_by_role("slider", name="Time of the crash")).to_be_in_viewport(ratio=1)
        handle = hall.lab.get_by_role("slider", name="Time of the crash")
        handle.press("End")
        expect(Lab(hall.lab).situation).to_contain_text("with the crash at")
        for page in hall.pages:
            expect(Lab(page).situation).to_contain_text(f"with the crash at {handle.get_attribute('aria-valuenow')} s")
        expect(hall.lab.get_by_role("button", name="Keep it")).to_have_count(0)
        handle.press("Escape")
        for page in hall.pages:
            expect(page.locator("[data-other-run]")).to_have_count(0)


def test_the_state_tab_describes_the_run_with_rafts_rule(page, server):
    lab, why, _ = ask_why(page, server, "rule.raft")
    s3_leads = lab.stage.get_by_role("button", name=re.compile("^S3, leader, term 2"))
    expect(s3_leads).to_be_visible()
    why.get_by_role("button", name="Try it with Raft's rule").press("Enter")
    why.get_by_role("button", name="Play again").wait_for()
    state = lab.inspect("State")
    state.get_by_role("button", name="S3", exact=True).click()
    expect(state.get_by_role("button", name="S3", exact=True)).to_have_attribute("aria-pressed", "true")
    expect(state).not_to_contain_text("leader since")
    expect(s3_leads).to_have_count(0)


def test_a_violation_is_tried_with_rafts_rule_in_place_and_then_compared(page, server, tmp_path):
    lab, why, _ = ask_why(page, server, "rule.raft")
    expect(why.locator(".why-answer")).to_contain_text("S2, S4 and S5 voted for S3, under the changed rule")
    expect(page.locator(".node.culprit")).to_have_count(3)
    why.get_by_text("The rules that decided").click()
    expect(why.locator(".why-rule h3").first).to_contain_text("voted for S3")
    end, s3_leads = lab.event(), lab.stage.get_by_role("button", name=re.compile("^S3, leader, term 2"))

    why.get_by_role("button", name="Try it with Raft's rule").press("Enter")
    again, skip = (why.get_by_role("button", name=name) for name in ("Play again", "Skip to the end"))
    again.wait_for()
    # The refusal and the button are shown only for a part of the replay.
    with PageClock(page) as clock:
        again.press("Enter")
        clock.advance_until(skip.is_visible)
        refusal = lab.headline.filter(has_text=re.compile(r"With Raft's rule, S\d refused to vote for S3"))
        clock.advance_until(refusal.is_visible, 200)
        skip.press("Enter")
    expect(why.get_by_role("status")).to_contain_text("S3 doesn't win term 2")
    expect(s3_leads).to_have_count(0)
    assert violations(page) == []
    page.keyboard.press("Escape")
    expect(s3_leads).to_be_visible()
    lab.expect_event(end)

    offline = lab.open_offline_page(tmp_path)
    offline.page.keyboard.press("End")
    offline.expect_event(end)
    offline.page.get_by_role("button", name="Why?", exact=True).click()
    expect(offline.inspector.locator(".instead")).to_contain_text(
        re.compile("Raft would have.*S3 doesn't win", re.DOTALL)
    )
    offline.server("S3").click()
    expect(offline.inspector).to_contain_text("Why is S3 the leader?")
    offline.page.close()

    why.get_by_role("button", name="Compare").click()
    expect(lab.inspector.get_by_role("tabpanel", name="Compare").get_by_role("table")).to_be_visible()
    assert violations(page) == []


def test_a_violation_stays_in_the_first_line_and_can_be_asked_about_after_it_is_dismissed(page, server):
    lab = Lab(page).enter(server.url, (CASES / "second-leader.raft").read_text())
    expect(lab.headline).to_contain_text("Safety broken: ")
    page.locator("#headline").get_by_role("button", name="Dismiss").click()
    expect(lab.headline).to_contain_text("S3 committed")
    page.get_by_role("button", name="Why is safety broken?").click()
    expect(lab.inspector.locator(".why-t")).to_have_text("Why did one term get two leaders?")
    expect(lab.inspector.get_by_role("button", name="Try it with Raft's rule")).to_be_visible()


def test_why_beside_a_count_that_is_stuck_names_the_changed_rule(page, server):
    start = "cluster S1 S2 S3 seed=1 timing=classroom variant=waits_for_all; timeout S1; run 5s"
    lab = Lab(page).enter(server.url, f"{start}; crash S3; client c1 put x 1; run 20s")
    lab.situation.get_by_role("button", name="Why no progress?").click()
    expect(lab.inspector).to_contain_text("S1 waited for 3 of 3 voters to agree")
    expect(lab.inspector).not_to_contain_text("would get only")


def test_a_lessons_why_tab_names_the_changed_rule_at_the_end_of_its_step(page, server):
    lab = Lab(page).open(f"{server.url}/lab?lesson=the-raft-algorithm&scenario=the-election-restriction")
    read_on(lab, steps=1)
    expect(lab.inspect("Why").locator(".why-answer")).to_contain_text("voted for S4, under the changed rule")


def test_why_beside_a_count_explains_the_count(page, server):
    lost = "server S2 term=1 voted_for=S3; server S3 log=1; timeout S1; run 3s"
    lab = Lab(page).enter(server.url, f"cluster S1 S2 S3 timing=classroom timers=manual; {lost}")
    why = lab.inspector.get_by_role("tabpanel", name="Why")
    expect(lab.headline).to_contain_text("S1 has 1 of the 2 votes it needs.")
    lab.headline.locator("..").get_by_role("button", name="Why?", exact=True).click()
    expect(why.get_by_role("heading", level=2)).to_have_text("Why hasn't S1 won?")
    expect(why).to_contain_text(re.compile("S3 refused.*S2 refused.*S1 can't win term 1"))
