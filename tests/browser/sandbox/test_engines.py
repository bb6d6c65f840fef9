"""The gestures, a lesson step and a practice problem in Firefox and WebKit."""

import httpx
import pytest
from selenium.webdriver import ActionChains
from selenium.webdriver.common.by import By

from raft_core.practice import ProblemKey, pose
from tests.app.line import NO_CERTIFICATES
from tests.browser.engines import engine, wait_for  # noqa: F401 - fixture
from tests.browser.stage import AT_REST

LED = "cluster S1 S2 S3 S4 S5 timers=manual latency=100ms\ntimeout S1\nsettle\n"


def find(driver, selector):
    """Wait for an element, and return it."""
    return wait_for(driver, lambda: driver.find_elements(By.CSS_SELECTOR, selector))[0]


def expect_none(driver, selector):
    wait_for(driver, lambda: not driver.find_elements(By.CSS_SELECTOR, selector))


def centre(driver, selector):
    """Return the centre of an element on the stage, once the servers are at rest."""
    element = find(driver, selector)
    driver.execute_async_script(f"({AT_REST})(document.getElementById('stage')).then(arguments[0])")
    box = driver.execute_script("return arguments[0].getBoundingClientRect().toJSON()", element)
    return round(box["x"] + box["width"] / 2), round(box["y"] + box["height"] / 2)


def press(driver, *path):
    """Press the mouse button at the first point, and release it at the last."""
    actions = ActionChains(driver, duration=0)
    mouse = actions.w3c_actions.pointer_action
    mouse.move_to_location(*path[0]).pointer_down()
    for point in path[1:]:
        mouse.move_to_location(*point).pause(0.05)
    mouse.pointer_up()
    actions.perform()


def choose(driver, says):
    item = f"//*[@role='menuitem'][span[1]='{says}']"
    wait_for(driver, lambda: [each for each in driver.find_elements(By.XPATH, item) if each.is_displayed()])[0].click()


def node(name):
    return f'#stage [data-server="{name}"] > .hit'


@pytest.mark.ci_sample("firefox")
def test_the_gestures_of_the_sandbox(engine, server):  # noqa: F811
    headers = {"Origin": server.url}
    room = httpx.post(
        f"{server.url}/api/rooms", json={"script": LED}, headers=headers, verify=NO_CERTIFICATES, timeout=120
    ).json()
    engine.get(f"{server.url}/lab#room={room['room']}&key={room['control']}")
    body = find(engine, '.node.leader[data-server="S1"] .body')
    wait_for(engine, lambda: engine.execute_script("return arguments[0].getBBox().width", body) > 60)

    press(engine, centre(engine, '[data-link="S3-S4"] > .hit'))
    find(engine, '.link.cut[data-link="S3-S4"]')
    press(engine, centre(engine, node("S2")))
    choose(engine, "Crash")
    find(engine, '.node.down[data-server="S2"]')
    press(engine, centre(engine, '[data-link="S3-S4"] > .hit'))
    expect_none(engine, ".link.cut")

    x, y = centre(engine, node("S5"))
    press(engine, (x, y), (x - 60, y), (x - 140, y))
    find(engine, '[data-region="S5"]')
    find(engine, ".undo:not(.idle)")
    x, y = centre(engine, node("S5"))
    press(engine, (x, y), (x + 40, y), centre(engine, node("S4")))
    expect_none(engine, "[data-region]")

    find(engine, "#client .write").click()
    message = '[data-message][data-to="S3"] > .hit'
    press(engine, centre(engine, message))
    choose(engine, "Drop")
    expect_none(engine, message)

    find(engine, "#stage .seat").click()
    choose(engine, "Add S6 as a learner")
    find(engine, '.node.learner[data-server="S6"]')


@pytest.mark.ci_sample("webkit")
def test_a_lesson_step(engine, server):  # noqa: F811
    engine.get(f"{server.url}/lab?lesson=first-steps&scenario=your-first-cluster")
    find(engine, "#lesson button.act.next").click()
    find(engine, '.node.leader[data-server="S1"]')
    wait_for(engine, lambda: find(engine, "#lesson .lesson-nav .ready").is_displayed())
    # The language menu is at the right edge of the page, which it must not widen.
    assert engine.execute_script("return document.documentElement.scrollWidth <= innerWidth")


@pytest.mark.exhaustive
def test_a_practice_problem(engine, server):  # noqa: F811
    engine.get(f"{server.url}/practice/who-can-win?level=1&seed=1")
    find(engine, '.problem[data-state="open"]')
    for name in pose(ProblemKey("who-can-win", 1, 1)).solution["answer"]:
        engine.find_element(By.XPATH, f"//label[.//input[@value='{name}']]").click()
    find(engine, "[data-does=check]").click()
    assert find(engine, ".problem-verdict[data-verdict]").get_attribute("data-verdict") == "correct"
