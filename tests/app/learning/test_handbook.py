"""The routes of the handbook."""

import pytest

from app.common.workers import Workers
from app.learning.handbook.load import handbook
from app.server.application import create_app
from raft_core.script import parse
from tests.app.browser import Browser
from tests.lessons.samples import write_chapter


def test_every_page_is_listed_and_printed_with_the_others(client):
    contents, whole = client.get("/handbook").text, client.get("/handbook/all").text
    for page in handbook().pages.values():
        assert f'href="/handbook/{page.id}"' in contents
        assert f"<h1>{page.title}</h1>" in whole
        shown = client.get(f"/handbook/{page.id}").text
        assert f"scenario={page.scenarios[0]}" in shown
        assert f"/practice/{next(iter(page.practice))}?level=" in shown


def test_the_old_glossary_redirects_to_a_page_with_its_anchors(client):
    assert client.get("/words", follow_redirects=False).headers["location"] == "/handbook"
    assert '<div id="split-vote">' in client.get("/handbook").text


@pytest.mark.slow
def test_every_question_is_listed_and_linked_with_its_idea(client):
    contents, whole = client.get("/handbook").text, client.get("/handbook/all").text
    for question in handbook().questions.values():
        path = f"/handbook/questions/{question.id}"
        assert f'href="{path}"' in contents
        assert f'href="{path}"' in client.get(f"/handbook/{question.idea}").text
        assert f'href="/handbook/{question.idea}"' in client.get(path).text
        assert question.answer in whole


def test_the_query_is_escaped(client):
    assert "<i>" not in client.get("/handbook", params={"q": '"><i>'}).text


def test_the_corpus_has_every_kind_of_entry_and_quotes_only_the_summaries_of_lessons(client):
    entries = client.get("/api/handbook/corpus").json()["entries"]
    assert {entry["kind"] for entry in entries} == {"idea", "chapter", "question", "scenario", "variant"}
    assert {len(entry["passages"]) for entry in entries if entry["kind"] == "scenario"} == {1}
    assert all(parse(entry["script"]).scenario.settings.variant for entry in entries if entry["kind"] == "variant")


@pytest.mark.parametrize(
    "path",
    [
        "/handbook/no",
        "/handbook/runs/half/no",
        "/api/handbook/runs/no/with",
        "/handbook/questions/no",
        "/handbook/runs/half/answer",
    ],
)
def test_unknown_pages_and_runs_are_not_found(client, path):
    assert client.get(path).status_code == 404


@pytest.mark.slow
def test_an_experiment_is_a_public_job_that_runs_once(client, monkeypatch):
    visitors, submit = [], Workers.submit
    monkeypatch.setattr(Workers, "submit", lambda self, *job: visitors.append(self.visitor) or submit(self, *job))
    assert client.get("/api/handbook/election-times?minimum=151&spread=150").status_code == 400
    first, second = (client.get("/api/handbook/election-times?minimum=300&spread=300").json() for _ in range(2))
    assert first == second
    assert len(first["times_ms"]) == 300
    assert min(first["times_ms"]) > 150
    assert len(visitors) == 1
    assert visitors[0] is not None


@pytest.mark.slow
def test_practice_links_to_the_page_on_its_rule(client):
    assert client.get("/api/practice/retries/example").json()["scenario"]["path"] == "/handbook/retries"


@pytest.mark.parametrize(("path", "page"), [("/lessons", "/#lessons"), ("/sandbox", "/lab"), ("/teach", "/classroom")])
def test_the_words_of_the_navigation_lead_to_their_pages(client, path, page):
    assert client.get(path, follow_redirects=False).headers["location"] == page
    assert client.get(page).status_code == 200


@pytest.mark.parametrize(("old", "status"), [("", 200), ("first/", 404)])
def test_a_chapter_is_offered_unless_it_has_a_mistake(make_settings, tmp_path, old, status):
    write_chapter(tmp_path / "lessons", old, old and "frist/")
    app = create_app(make_settings(lessons_dir=tmp_path / "lessons", only_lessons_dir=True))
    home, page, recap = (Browser(app).get(path) for path in ("/", "/chapter/small", "/recap/small"))
    on_path = Browser(app).get("/chapter/small?after=first", follow_redirects=True)
    app.state.context.workers.close()
    app.state.context.practice.close()
    assert page.status_code == status
    assert on_path.url.path == ("/chapter/small" if status == 200 else "/recap/small")
    assert [each.text.count('href="/chapter/small"') for each in (home, recap)] == [status == 200] * 2
    assert "/scenario/" not in home.text
