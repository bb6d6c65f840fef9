"""The server keeps an anonymous copy of a browser's progress."""

from time import time

import pytest

from app.common.settings import DAY_S
from app.lab.saving.progress_copies import MAX_CHARACTERS, ProgressCopies
from tests.app.classmates import person

PATH = "/api/progress"
ITEMS = {"orbital-raft.progress": '{"read": ["一"]}', "orbital-raft.work.raft/election": "runs"}


def browser_with_a_copy(served):
    browser = person(served)
    assert browser.ask("PATCH", PATH, {"items": ITEMS}) == {"keys": []}, "a browser may refuse the cookie"
    assert browser.ask("PATCH", PATH, {"items": ITEMS}) == {"keys": list(ITEMS)}
    return browser


@pytest.mark.on_two_servers
def test_only_the_cookie_gives_a_copy_and_forgetting_deletes_it(serve):
    served = serve()
    ada, ben, newcomer = browser_with_a_copy(served), browser_with_a_copy(served), person(served)
    ben.ask("PATCH", PATH, {"items": {"orbital-raft.progress": "Ben's", "orbital-raft.work.raft/election": None}})
    assert [each.ask("GET", PATH)["items"] for each in (ada, ben, newcomer)] == [
        ITEMS,
        {"orbital-raft.progress": "Ben's"},
        {},
    ]
    assert not newcomer.client.cookies, "a visitor without work gets no cookie"
    token = ada.client.cookies["orbital-progress"]

    def read_with(cookie):
        return newcomer.client.get(PATH, headers={"Cookie": f"orbital-progress={cookie}"}).json()["items"]

    assert (read_with(token), read_with(token.partition(".")[0])) == (ITEMS, {})
    assert ada.client.delete(PATH).status_code == 204
    assert (dict(ada.client.cookies), read_with(token)) == ({}, {})
    assert ben.ask("GET", PATH)["items"]


def test_a_copy_is_limited_in_size(serve):
    ada = browser_with_a_copy(serve())
    half = "x" * (MAX_CHARACTERS // 2)
    ada.ask("PATCH", PATH, {"items": {"one": half}})
    assert ada.refused("PATCH", PATH, {"items": {"other": half}}) == (413, "too_large")
    assert ada.ask("GET", PATH)["items"] == ITEMS | {"one": half}


@pytest.mark.one_server(reason="calls the server's background task")
def test_a_copy_and_its_cookie_last_as_long_as_a_room(serve, monkeypatch):
    served = serve(keep_days=3)
    ada, copies = browser_with_a_copy(served), ProgressCopies(served.context.journal, served.context.settings)
    cookie = ada.client.patch(PATH, json={"items": {}}).headers["set-cookie"]
    assert f"HttpOnly; Max-Age={3 * DAY_S}; Path={PATH};" in cookie
    for days, items in ((2.9, ITEMS), (3.1, {})):
        monkeypatch.setattr("app.lab.saving.progress_copies.time", lambda days=days: time() + days * DAY_S)
        served.run(copies.delete_expired())
        assert ada.ask("GET", PATH)["items"] == items
