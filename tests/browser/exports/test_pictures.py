"""Saving pictures of a run, of an example's notes, and of the editor's logs."""

from io import BytesIO
from xml.etree import ElementTree as ET
from zipfile import ZipFile

from PIL import Image, ImageChops
from playwright.sync_api import expect

from tests.browser.lab import Lab

SAYS = "<b>日志</b> & more"
WRITES = "".join(f"client c1 put k{number} {number}\nrun 100ms\n" for number in range(20))
EXAMPLE = f"""title "Who wins?"
cluster S1 S2 S3 timers=manual
timeout S1
run 1s
note "S1 leads." at=S1 ask="Who leads?" answers="S1 does"|"Nobody" right=1
{WRITES}note "{SAYS}" at=S2:2
"""


def save(page, *choices, button="Save this picture"):
    dialog = page.get_by_role("dialog", name="Save a picture")
    for choice in choices:
        dialog.get_by_role("button", name=choice, exact=True).click()
    with page.expect_download() as download:
        dialog.get_by_role("button", name=button).click()
    expect(dialog).to_be_hidden()
    return download.value.suggested_filename, download.value.path().read_bytes()


def open_dialog(page):
    page.get_by_role("button", name="Save or share").click()
    page.get_by_role("menuitem", name="Save a picture").click()


def texts_of(svg):
    for unportable in (b"foreignObject", b"var(", b"href", b"rgb"):
        assert unportable not in svg
    return ["".join(text.itertext()) for text in ET.fromstring(svg).iterfind(".//{*}text")]  # noqa: S314 - our own output


def test_a_dark_phone_saves_whole_logs_and_all_notes(new_context, server):
    page = new_context(390, 800, color_scheme="dark").new_page()
    Lab(page).enter(server.url, EXAMPLE)
    page.keyboard.press("End")
    open_dialog(page)
    name, content = save(page, "Logs", "Black and white")
    picture = Image.open(BytesIO(content)).convert("RGB")
    assert name == "who-wins.png"
    assert picture.getpixel((0, 0)) == (255, 255, 255)
    assert ImageChops.difference(picture, picture.convert("L").convert("RGB")).getbbox() is None

    open_dialog(page)
    expect(page.get_by_role("button", name="Black and white")).to_have_attribute("aria-pressed", "true")
    name, content = save(page, "Both", "SVG", button="Save all notes")
    with ZipFile(BytesIO(content)) as archive:
        assert [name, *archive.namelist()] == ["who-wins.zip", "who-wins-1.svg", "who-wins-2.svg", "who-wins-3.svg"]
        slides = [archive.read(each) for each in archive.namelist()]
    [(width, height)] = {(int(root.get("width")), int(root.get("height"))) for root in map(ET.fromstring, slides)}
    assert width * 9 == height * 16
    asked, answered, last = map(texts_of, slides)
    assert {"Who leads?", "Nobody"} <= set(asked)
    assert {"Leader", "S1 leads."} & set(asked) == set()
    assert {"Leader", "S1 leads."} <= set(answered)
    assert SAYS in " ".join(last)
    assert [last.count(f"k{number} = {number}") for number in (0, 10)] == [3, 3]


def test_the_editor_saves_logs_that_raft_cannot_reach(page, server):
    Lab(page).open(f"{server.url}/lab?edit=logs")
    page.get_by_role("textbox", name="Or paste").fill("1 77 55\n1\n1 1")
    page.get_by_role("button", name="Save a picture").click()
    texts = texts_of(save(page, "Logs", "SVG")[1])
    assert {"S1", "S3", "77", "55"} <= set(texts)
    assert "S4" not in texts
