"""The game on FLP, and the words of the scenarios in which a person names the leader."""

import pytest
from playwright.sync_api import expect

from tests.browser.lab import Lab
from tests.browser.reader import read_on

LESSON = "/lab?lesson=why-consensus-is-hard&scenario="
COLLECT_VOTES = """() => {
  window.votes = new Set();
  const collect = () => {
    for (const pane of document.querySelectorAll("#stage, #headline, #logs, #picture")) {
      const labels = [...pane.querySelectorAll("[aria-label]")].map((node) => node.getAttribute("aria-label"));
      const drawn = [...pane.querySelectorAll("text")].map((node) => node.textContent);
      for (const text of [...pane.innerText.split("\\n"), ...drawn, ...labels]) {
        if (/vot(e|ing)/i.test(text)) window.votes.add(text);
      }
    }
  };
  new MutationObserver(collect).observe(document.body, { subtree: true, childList: true, characterData: true });
}"""


def test_the_game_can_be_lost_and_won_by_touch(new_context, server):
    page = new_context(390, 844, reduced_motion="reduce", has_touch=True).new_page()
    lab = Lab(page).open(f"{server.url}{LESSON}you-are-the-network")
    read_on(lab, steps=2)
    lab.lesson.locator(".btn.next.ready").tap()
    lit, moves, warning = page.locator(".lamps .lit"), page.locator(".move-list li"), page.locator(".lamps .warns")

    def move(server=None):
        made = moves.count()
        page.locator(f"[data-move={'timeout' if server else 'oldest'}]:not([aria-disabled])").tap()
        if server:
            page.get_by_role("menuitem", name=f"Time out {server}").tap()
        expect(moves).to_have_count(made + 1)

    for each in ("S3", None, None, None, None):
        move(each)
    expect(warning).to_contain_text("Delivering it now would settle it in favor of S3. It can wait for 2 more moves.")
    page.get_by_role("button", name="Show how: S1").tap()
    expect(lit).to_have_text(["S1's entry committed"])
    page.get_by_role("button", name="Back to your run").tap()
    expect(moves).to_have_count(5)

    move()
    expect(lit).to_contain_text(["on S1 and S3: decided, but nobody knows yet"])
    expect(lab.lesson).to_contain_text("Too late: only one lamp is lit.")
    lab.lesson.get_by_role("button", name="Undo").tap()
    expect(moves).to_have_count(5)
    for each in ("S1", None, "S2", *[None] * 6):
        move(each)
    page.locator("[data-move=oldest]:not([aria-disabled])").tap()
    expect(page.locator(".figure-note").last).to_contain_text("so 2 lamps are still lit")


@pytest.mark.parametrize(("scenario", "steps"), [("the-runbook", 8), ("the-november-storm", 4)])
def test_nobody_votes_where_a_person_names_the_leader(new_context, server, scenario, steps):
    page = new_context(1280, 720, reduced_motion="reduce").new_page()
    lab = Lab(page).open(f"{server.url}{LESSON}{scenario}")
    page.evaluate(COLLECT_VOTES)
    read_on(lab, steps=steps)
    assert page.evaluate("[...window.votes]") == []
    if scenario == "the-november-storm":
        # Both leaders were appointed, although Why needs only one of them to explain the harm.
        lab.lesson.get_by_role("button", name="Back", exact=True).click()
        expect(lab.stage.get_by_text("broke the rule")).to_have_count(2)
