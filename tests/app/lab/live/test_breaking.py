"""The "Find a break" search: its progress, cancellation, and the branch that shows its result."""

from __future__ import annotations

import asyncio
from typing import TYPE_CHECKING, Any

import pytest

from app.common.wire.server import Error
from app.lab.live.counterexample_search import CounterexampleSearch
from app.learning.explain.rulebook import generic_question, rulebook
from app.learning.explain.sheet import sheet_document
from raft_core.rules import RAFT
from raft_core.variant import VARIANTS
from tests.app.round_player import story
from tests.app.watching import ask, room_of

if TYPE_CHECKING:
    from tests.app.browser import Browser
    from tests.app.conftest import MakeSettings, Serve
    from tests.app.line import Line

CLASSROOM = "cluster S1 S2 S3 S4 S5 timing=classroom seed=42"


def ends(frame: dict[str, Any]) -> bool:
    return bool(frame["state"] != "running")


def find(line: Line, variant: str, seed: int = 1) -> dict[str, Any]:
    """Start a search and return its final frame."""
    line.send(type="find_break", request=1, variant=variant, seed=seed)
    line.until("accepted")
    return line.until("search", ends)


@pytest.mark.slow
def test_counterexample_opens_as_a_new_branch(serve: Serve) -> None:
    served = serve()
    seat = served.open_room(script=CLASSROOM)
    line = served.join(seat)
    found = find(line, "forgets_vote")
    assert (found["state"], found["variant"], found["branch"]) == ("found", "forgets_vote", "A")
    assert found["property"] in VARIANTS["forgets_vote"].violates
    assert found["interventions"] <= 30
    assert found["says"].endswith(".")
    branches = [frame for frame in line.seen if frame["type"] == "branches"][-1]
    twig = branches["branches"][-1]
    assert (branches["branch"], twig["name"], twig["fork_position"]) == ("A", "Forgets its vote in a crash", 0)
    assert found["position"] <= twig["last_position"]
    line.send(type="seek", request=2, branch="A", position=found["position"])
    state = line.until("keyframe", lambda frame: frame["position"] == found["position"])["state"]
    assert found["property"] in {violation["property"] for violation in state["violations"]}


@pytest.mark.slow
def test_only_a_client_that_accepts_any_cluster_gets_a_script(serve: Serve) -> None:
    served = serve()
    line = served.join(served.open_room(script=CLASSROOM))
    line.send(type="find_break", request=2, variant="votes_before_fsync", any_cluster=True)
    prepared = line.until("search", ends)
    assert (prepared["branch"], prepared["property"], list(prepared["culprits"])) == (None, "election_safety", ["S2"])
    assert "variant=votes_before_fsync" in prepared["script"]
    searched = find(line, "votes_before_fsync")
    assert (searched["branch"], searched["script"], len(searched["culprits"])) == ("A", None, 1)


@pytest.mark.slow
def test_search_is_deterministic_for_a_seed(serve: Serve) -> None:
    served = serve()
    keys = ("property", "interventions", "position", "says")
    first, second = (find(served.join(served.open_room(script=CLASSROOM)), "votes_for_any_log") for _ in range(2))
    assert [first[key] for key in keys] == [second[key] for key in keys]


@pytest.mark.slow
def test_search_can_be_cancelled_and_restarted(serve: Serve, monkeypatch: pytest.MonkeyPatch) -> None:
    served = serve()
    # Otherwise the search could end before the test has cancelled it.
    is_enough = CounterexampleSearch._is_enough
    monkeypatch.setattr(CounterexampleSearch, "_is_enough", lambda _: False)
    line = served.join(served.open_room(script=CLASSROOM))
    line.send(type="find_break", request=1, variant="refuses_repeated_request")
    line.until("search", lambda frame: frame["schedules"] > 0)
    line.send(type="find_break", request=2, variant="forgets_vote")
    assert line.until("error", lambda frame: frame["request"] == 2)["code"] == "searching"
    line.send(type="cancel_search")
    assert line.until("search", ends)["state"] == "cancelled"
    monkeypatch.setattr(CounterexampleSearch, "_is_enough", is_enough)
    assert find(line, "forgets_vote")["state"] == "found"


@pytest.mark.slow
@pytest.mark.parametrize(
    ("variant", "code"),
    [("forgets_everything", "unknown_variant"), ("backs_up_one_by_one", "harmless"), ("counts_old_terms", "too_small")],
)
def test_hopeless_search_is_rejected_immediately(serve: Serve, variant: str, code: str) -> None:
    served = serve()
    line = served.join(served.open_room(script="cluster S1 S2 S3"))
    line.send(type="find_break", request=1, variant=variant)
    assert line.until("error", lambda frame: frame["request"] == 1)["code"] == code


@story
async def test_closing_a_room_cancels_its_search(make_settings: MakeSettings) -> None:
    room = room_of(make_settings(), CLASSROOM)
    try:
        viewer = room.enter("control")
        await ask(room, viewer, type="find_break", request=1, variant="refuses_repeated_request")
        room.close(Error(code="idle", says="Nobody watches."))
        await asyncio.sleep(0)
        assert room.search is not None
        assert not room.search.runs
    finally:
        room.workers.close()


@pytest.mark.slow
def test_variants_are_searched_in_combination(serve: Serve) -> None:
    served = serve()
    line = served.join(served.open_room(script=CLASSROOM))
    found = find(line, "backs_up_one_by_one,votes_twice")
    assert (found["variant"], found["property"]) == ("backs_up_one_by_one,votes_twice", "election_safety")
    line.send(type="seek", request=2, branch="A", position=found["position"])
    state = line.until("keyframe", lambda frame: frame["position"] == found["position"])["state"]
    assert state["settings"]["variant"] == ["backs_up_one_by_one", "votes_twice"]


def test_every_variant_is_on_the_sheet_once() -> None:
    sheet = sheet_document()
    rules = [rule for section in sheet["sections"] for rule in section["rules"]]
    names = [name for rule in rules for group in (rule, *rule["folded"]) for name in group["variants"]]
    assert sorted(names) == sorted(VARIANTS)
    assert all(1 <= len(rule["variants"]) <= 3 for rule in rules)
    assert sheet["variants"][sheet["suggested"]]["harm"] == "lost_write"


def test_demonstration_is_served_in_the_users_language(client: Browser) -> None:
    shown = client.get("/api/demonstrations/votes_for_any_log", headers={"accept-language": "zh-CN"}).json()
    assert shown["says"].startswith("已确认的写入丢失了")
    assert (shown["property"], list(shown["culprits"])) == ("leader_completeness", ["S2"])
    assert client.post("/api/rooms", json={"script": shown["script"]}).status_code == 201
    assert client.get("/api/demonstrations/equal_timeouts").json()["property"] == "liveness"
    assert client.get("/api/demonstrations/commit_goes_back").json()["says"] is None
    assert client.get("/api/demonstrations/forgets_everything").status_code == 404


def test_rulebook_lists_every_rule_and_variant_once() -> None:
    rules = [rule for box in rulebook() for rule in box["rules"]]
    assert {rule["name"] for rule in rules} == set(RAFT.__dataclass_fields__)
    names = [variant["name"] for rule in rules for variant in rule["variants"]]
    assert sorted(names) == sorted(VARIANTS)
    assert all(rule["title"].endswith("?") and "{" not in rule["title"] for rule in rules)


@pytest.mark.parametrize(
    ("title", "asks"),
    [
        ("Does {node.name} grant its vote?", "Does a server grant its vote?"),
        ("What happens to {node.name}'s log?", "What happens to a server's log?"),
        ("May {node.name} hand over to {target.name}?", "May a server hand over to another?"),
        ("Does {node.name} win term {node.current_term}?", "Does a server win the term?"),
    ],
)
def test_rule_titles_replace_placeholders_with_generic_words(title: str, asks: str) -> None:
    assert generic_question(title) == asks
