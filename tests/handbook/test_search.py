"""The search finds the answers that the handbook has. deno runs the browser's code on the server's corpus."""

import json
import re
import subprocess
import sys
from pathlib import Path

import pytest
import yaml

from app.common.data import data_folder
from app.common.languages import load_languages
from app.learning.handbook.chapters import load_chapters
from app.learning.handbook.load import handbook
from app.learning.handbook.search import build_corpus
from app.learning.handbook.wordings import load_wordings
from raft_core.observe.services.line import ServiceLine
from tests.catalogue import built_in_lessons
from tests.importing.services import example_lines

HERE = Path(__file__).parent
FOLDER = data_folder("lessons") / "handbook"
QUERIES = yaml.safe_load((HERE / "queries.yaml").read_text(encoding="utf-8"))
ONCE_MISSED = {
    "why does a follower take the minimum of leaderCommit and its last new index": "figure-2",
    "the term grows all the time but there is never a leader": "nobody-wins",
    "can a learner become leader": "learner-leads",
    "how to choose the next leader": "choose-the-leader",
    "how to stop a removed server from starting elections": "removed-server",
    "leader can reach only one follower and nobody else gets elected": "disruption",
    "does the leader refuse a pre-vote": "disruption",
    "how can a server go from term 3 to term 5 without an entry of term 4": "terms",
    "任期一直在涨 就是没有 leader": "nobody-wins",
    "learner 能当 leader 吗": "learner-leads",
    "怎么指定下一个主节点": "choose-the-leader",
    "I have 8 nodes and killed the leader four times, now there are only candidates, why": "majorities",
    "we run six servers and three of them crashed, now nobody becomes leader": "majorities",
    "the coordinator died and the transaction is stuck": "why-consensus-is-hard#two-phase-commit",
    "two people booked the same seat although we write to a quorum": "why-consensus-is-hard#consensus",
    "is raft AP or CP": "why-consensus-is-hard#partitions",
    "why does the winner of an election have all committed entries, proof": "the-raft-algorithm#leader-completeness",
    "our clocks drift by 5 percent, how long can the lease be": "raft-in-practice#leases",
    "commits got slow but the leader is stable": "raft-in-practice#metrics",
    "协调者挂了 事务卡住了": "why-consensus-is-hard#two-phase-commit",
}
SHORT_ANSWERS = {
    "does a voter compare logs": "longest-log",
    "how long is a lease": "leases",
    "why does the leader need to write a separate C_new entry once C_old,new is committed": "second-entry",
    "leader crashes during joint consensus and a server with only the old configuration wins": "change-interrupted",
    "is matchIndex always nextIndex minus 1": "match-and-next",
}
"""Queries whose words a long section of a chapter repeats more often than the page that answers them."""


def search(queries, tag="en", *, explains=False):
    """Return each query's results, or its explanation as a line of a log."""
    words = load_languages().words(tag)
    corpus = build_corpus(built_in_lessons().spoken(tag).working, words)
    deno = Path(sys.executable).with_name("deno")
    command = [deno, "run", "--no-remote", "--no-npm", "--no-lock", HERE / "search.js"]
    given = json.dumps({"corpus": corpus, "queries": queries, "explains": explains})
    output = subprocess.run(command, input=given, stdout=subprocess.PIPE, encoding="utf-8", check=True).stdout
    return dict(zip(queries, json.loads(output), strict=True))


@pytest.fixture(scope="module")
def first_three():
    """Return the IDs of the first three results of each query, in the query's language."""
    queries = [*QUERIES["tuning"], *QUERIES["held_out"], *ONCE_MISSED, *SHORT_ANSWERS]
    results = search([query for query in queries if query.isascii()])
    results |= search([query for query in queries if not query.isascii()], "zh-CN")
    return {query: [re.split("[/=]", hit["path"])[-1] for hit in hits[:3]] for query, hits in results.items()}


@pytest.mark.slow
def test_most_queries_have_a_fitting_page_among_the_first_three_results(first_three):
    for half in QUERIES.values():
        missed = [query for query, fitting in half.items() if set(first_three[query]).isdisjoint(fitting)]
        assert len(half) - len(missed) >= 17, missed


@pytest.mark.slow
def test_symptoms_and_everyday_questions_find_their_answers(first_three):
    assert {query: first_three[query] for query, page in ONCE_MISSED.items() if page not in first_three[query]} == {}


@pytest.mark.slow
def test_a_short_answer_comes_before_a_long_section_with_the_same_words(first_three):
    assert {query: first_three[query][0] for query in SHORT_ANSWERS} == SHORT_ANSWERS


@pytest.mark.slow
def test_wordings_are_found_but_not_shown_and_figure_2_is_listed_once_with_its_best_rule():
    results = search(["flapping", "when is votedFor cleared", "figure 2"])
    assert (results["figure 2"][0]["path"], results["figure 2"][0]["anchor"]) == ("/handbook/figure-2", "")
    assert results["flapping"][0]["path"] == "/handbook/questions/timeout-too-short"
    assert "flapping" not in json.dumps(results["flapping"])
    rules = [hit for hit in results["when is votedFor cleared"] if hit["path"] == "/handbook/figure-2"]
    assert [(hit["anchor"], hit["excerpt"]) for hit in rules] == [
        ("new-vote", "Start each new term with no vote cast.")
    ]


@pytest.mark.slow
def test_contractions_product_names_and_word_order_do_not_mislead():
    expected = {
        "my nodes won't elect anyone": "no-leader",
        "lost leader": "no-leader",
        "committed entry lost": "crash-after-commit",
        "does etcd possibly support backups": "backups",
        "etcd": "etcd-beside-the-paper",
        "downsize": "membership",
    }
    results = search(list(expected))
    assert {query: re.split("[/=]", hits[0]["path"])[-1] for query, hits in results.items()} == expected


@pytest.mark.slow
@pytest.mark.parametrize(
    ("tag", "query", "page", "answer"),
    [
        ("en", "is there a maximum term number, what happens when it overflows", "terms", "no maximum term"),
        ("en", "leader gets a delayed reply to an old AppendEntries, what should it do", "late-reply", "ignores"),
        ("zh-CN", "任期号会溢出吗", "terms", "没有上限"),
        ("zh-CN", "领导者收到旧的 AppendEntries 的延迟回复怎么办", "late-reply", "忽略"),
    ],
)
def test_the_first_result_quotes_the_answer(tag, query, page, answer):
    first = search([query], tag)[query][0]
    assert first["path"].endswith(f"/{page}")
    assert answer in first["excerpt"]


@pytest.mark.slow
def test_a_pasted_log_line_is_explained_as_by_import_and_a_question_is_not():
    lines = {text: ServiceLine.parse(1, text, "") for _, text in example_lines()}
    questions = [*QUERIES["tuning"], *QUERIES["held_out"], *ONCE_MISSED, "why is applying snapshot so slow"]
    questions.append("10:00:00 [ERROR] agent.server.rpc: failed to accept connection: error=EOF")
    asked = "failed to get previous log: log not found, did my follower lose data"
    results = search([*lines, *questions, asked], explains=True)
    for text, line in lines.items():
        assert (results[text]["rating"], results[text]["author"]) == (line.rating, line.message.name_author()), text
        assert results[text]["explanation"].split()[0] == line.explanation.split()[0]
        assert not re.search(r"[{}[\]]| [ .,]", results[text]["explanation"]), text
    assert [question for question in questions if results[question]] == []
    assert "does not by itself mean that data was lost" in results[asked]["explanation"]


@pytest.mark.parametrize("name", ["wordings.yaml", "wordings.zh-CN.yaml"])
def test_wordings_belong_to_existing_items_and_only_a_scenario_or_a_section_may_have_none(name):
    book, wordings = handbook(), yaml.safe_load((FOLDER / name).read_text(encoding="utf-8"))
    scenarios = {scenario.id for lesson in built_in_lessons().working for scenario in lesson.scenarios}
    assert set(wordings.pop("scenarios")) - scenarios == set()
    chapters = load_chapters(built_in_lessons().working, "en")
    sections = {f"{lesson}/{section.id}" for lesson, chapter in chapters.items() for section in chapter.all_sections}
    assert set(wordings.pop("chapters")) - sections == set()
    assert {group: set(items) for group, items in wordings.items()} == {
        "ideas": set(book.pages),
        "questions": set(book.questions),
        "rules": {rule.id for section in book.pages["figure-2"].sections for rule in section.items},
    }
    assert all(len(texts) >= 3 for items in wordings.values() for texts in items.values())


def test_every_wording_is_a_text():
    # YAML reads a line with a colon as a mapping.
    groups = load_wordings(FOLDER, "zh-CN").values()
    assert [text for items in groups for texts in items.values() for text in texts if not isinstance(text, str)] == []


def test_a_language_adds_its_wordings_to_the_english_ones(tmp_path):
    (tmp_path / "wordings.yaml").write_text("scenarios:\n  a: [tie]\n  b:\n")
    (tmp_path / "wordings.de.yaml").write_text("scenarios:\n  a: [Patt]\n")
    assert load_wordings(tmp_path, "de")["scenarios"] == {"a": ["tie", "Patt"], "b": []}
    assert load_wordings(tmp_path, "fr")["scenarios"] == {"a": ["tie"], "b": []}


@pytest.mark.slow
def test_a_wrong_vowel_is_corrected():
    results = search(["quorom", "quorum"])
    assert results["quorom"] == results["quorum"] != []
