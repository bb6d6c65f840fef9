"""In random runs, every explanation matches its decision, and every sentence can be formatted."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable
from pathlib import Path
from typing import Final

import pytest

from raft_core import edition, session
from raft_core.explain import Choice, Sentence, Verdict
from raft_core.explore import run_schedule
from raft_core.rules import RAFT, Rules
from raft_core.script import parse
from raft_core.script.run import run_silently
from raft_core.variant import VARIANTS, rules_for
from tests.rules.listening import AnyRule, Subject, all_rules, listening
from tests.variants.scripts import DEMONSTRATIONS

SCHEDULES: Final = 100
EXPLAINED_STEPS: Final = 100

SCENARIOS: Final = Path(__file__).parent.parent / "scenarios"

HARDLY_EVER: Final = {
    ("may_campaign", "voter", False),  # every server of these clusters is a voter
    ("counts_own_vote", "once", False),  # nothing else is written while a candidate waits for votes
    ("may_commit", "majority", False),  # false only when a listener wants the reason
    ("may_campaign", "timer_ran_out", False),  # a leader has no election timer
    ("counts_as_match", "member", True),  # evaluated only for non-members
    ("steps_down", "newer_term", False),  # evaluated only when the term is newer
    ("answers_old_leader", "always", False),  # always true; a variant omits the reply
    ("answers_pre_vote", "always", False),  # as above
    ("counts_pre_vote", "granted", False),  # a refusal of the same term would have come from a newer one
    ("gives_transfer_up", "waited_long", False),  # evaluated only when the timer expires
    ("installs_snapshot", "ahead", True),  # evaluated only for snapshots up to commitIndex
    ("obeys_timeout_now", "follows", False),  # sent only to a server that has acknowledged everything in this term
    ("sends_heartbeat_first", "term_written", False),  # a candidate asks for votes only once its term is on disk
    ("leaves_office", "removed", False),  # evaluated only for non-voting leaders, except in a variant
}
"""The outcomes that neither random runs nor scripts produce, each with the reason."""


class Ear:
    """A callback that compares each decision with its explanation, and records the outcomes."""

    def __init__(self) -> None:
        self.heard: dict[str, int] = defaultdict(int)
        self.answers: set[tuple[str, str, bool]] = set()

    def hear(self, rule: AnyRule, a: Subject, b: Subject) -> None:
        self.heard[rule.name] += 1
        names = {rule.subjects[0]: a, rule.subjects[1]: b}
        if isinstance(rule, Choice):
            picked = rule.pick(a, b)
            value, verdict = rule.explain(a, b)
            # Compare by value, since survives_restart can return a new record each time.
            assert value == picked or type(value) is type(picked)
            told = value if rule.words is None else rule.words(value)
            assert verdict.clauses[0].says in [said(sentence, names | {"value": told}) for sentence in rule.sentences]
        else:
            verdict = rule.explain(a, b)
            assert verdict.holds == rule.holds(a, b)
            for clause in rule.clauses:
                assert all(said(sentence, names) for sentence in clause.sentences)
            self.note(rule.name, verdict)
        assert verdict.title.endswith("?")

    def note(self, name: str, verdict: Verdict) -> None:
        decided = verdict.deciding
        assert decided is None or decided.holds == verdict.holds
        for clause in verdict.clauses:
            self.answers.add((name, clause.name, clause.holds))
            assert clause.question.endswith("?")
            assert "{" not in clause.says


def said(sentence: Sentence, names: dict[str, object]) -> str:
    phrase = sentence.fill(names)
    assert all(isinstance(operand, (int, str)) for operand in phrase.values.values())
    return str(phrase)


def listen(
    monkeypatch: pytest.MonkeyPatch,
    rules: Rules,
    seeds: range,
    scripts: Iterable[Path] = (),
    besides: Rules | None = None,
) -> Ear:
    ear = Ear()
    aloud = listening(rules, ear.hear, besides)
    for module in (edition, session):
        monkeypatch.setattr(module, "rules_in", lambda *_: lambda names: aloud)
    for seed in seeds:
        run_schedule(seed)
    for script in scripts:
        played = run_silently(parse(script.read_text(encoding="utf-8"), script.name)).session
        # Some rules are asked only for an explanation.
        for position in range(1, min(played.main.last_position, EXPLAINED_STEPS) + 1):
            played.timeline.explain(played.main, position)
    return ear


@pytest.mark.slow
@pytest.mark.plain
def test_explanations_match_decisions(monkeypatch: pytest.MonkeyPatch) -> None:
    scripts = sorted([*SCENARIOS.rglob("*.raft"), *DEMONSTRATIONS.values()])
    ear = listen(monkeypatch, RAFT, range(SCHEDULES), scripts)
    assert set(ear.heard) == set(all_rules())
    wanted = {
        (name, clause.name, answer)
        for name, rule in all_rules().items()
        if not isinstance(rule, Choice)
        for clause in rule.clauses
        for answer in (True, False)
    }
    assert wanted - ear.answers <= HARDLY_EVER


@pytest.mark.slow
@pytest.mark.parametrize("variant", VARIANTS)
@pytest.mark.plain
def test_explanations_match_decisions_in_variants(variant: str, monkeypatch: pytest.MonkeyPatch) -> None:
    rules, heard, seeds = rules_for((variant,)), 0, iter(range(8))
    # Some variants stop a run after a few decisions.
    while heard <= 50:
        seed = next(seeds)
        heard += sum(listen(monkeypatch, rules, range(seed, seed + 1)).heard.values())
    # Explaining is slower than deciding, so the other runs check only the rules that the variant changes.
    listen(monkeypatch, rules, range(seed + 1, 8), besides=RAFT)
