"""The layout of figures on a phone, where the logs and the stage have the least room."""

from playwright.sync_api import expect

from app.cli.sheets.reader import Reader
from tests.browser.lab import Lab

DRAW = """async ([run, step]) => {
  const frame = Object.assign(document.createElement("iframe"), { className: "picture-frame", src: "/picture" });
  frame.dataset.run = run;
  document.body.append(frame);
  const { detail: capture } = await new Promise((resolve) => frame.addEventListener("ready", resolve));
  await capture(step, "figure");
}"""
IS_CENTRED = """() => {
  const { left, right } = document.querySelector(".node[data-server=S1] > .hit").getBoundingClientRect();
  return document.fonts.status === "loaded" && Math.abs(left + right - innerWidth) < 4;
}"""


def test_the_picture_of_a_retry_has_both_copies_of_the_request(new_context, server):
    page = new_context(390, 844).new_page()
    page.goto(f"{server.url}/chapter/raft-in-practice")
    page.evaluate(DRAW, ["why-consensus-is-hard/two-generals", "repeat"])
    row = page.frame_locator("iframe[data-run$=two-generals]").locator(".mx-row").last
    expect(row.locator(".cell.detailed:not(.clipped) > small")).to_have_text(["#1", "#1 again"])


def test_the_servers_take_the_room_that_a_label_needed_before_its_font_arrived(new_context, server):
    page, held = new_context(360, 844).new_page(), []
    page.route("**/*.woff2", lambda route: held.append(route))
    page.goto(f"{server.url}/recap/raft-in-practice/one-server-at-a-time", wait_until="domcontentloaded")
    expect(page.locator(".rulechips")).to_be_visible()
    expect(page.locator(".node")).to_have_count(5)
    while not held:
        page.wait_for_timeout(50)
    held[0].continue_()
    page.wait_for_function(IS_CENTRED)


def test_a_question_about_votes_shows_the_end_of_every_log_and_takes_only_a_count(new_context, server):
    page = new_context(320, 640).new_page()
    lab = Lab(page).open(f"{server.url}/lab?lesson=the-raft-algorithm&scenario=the-election-restriction")
    reader = Reader(page)
    # The first step's action, Next, and the second step's action.
    for _ in range(3):
        reader.press(reader.next_input())
    field = page.get_by_role("textbox", name="Your answer")
    expect(field).to_be_visible()
    for server_name, index in (("S4", 2), ("S5", 5)):
        expect(
            page.locator(f"[data-server={server_name}] .cell[data-index='{index}']:not(.clipped)")
        ).to_be_in_viewport()
    field.fill("2")
    expect(lab.main_button("Lock in answer")).to_be_enabled()
    for typed in ("-1", "2.5"):
        field.fill(typed)
        lab.next_frame()
        expect(page.get_by_text("Enter a whole number, 0 or more.")).to_be_visible()
        expect(lab.main_button("Lock in answer")).to_be_disabled()
