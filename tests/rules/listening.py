"""Rules with a callback, so that a test sees every decision of a run and its arguments."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import fields
from typing import Any

from raft_core.explain import Choice, Judgement, Verdict
from raft_core.rules import RAFT, Rules

type AnyRule = Judgement[Any, Any] | Choice[Any, Any, Any]
type Subject = Any
"""An argument of a rule. Each rule has its own two types."""

type Listener = Callable[[AnyRule, Subject, Subject], None]


def all_rules(rules: Rules = RAFT) -> dict[str, AnyRule]:
    """Return the rules by name."""
    return {field.name: getattr(rules, field.name) for field in fields(Rules)}


def listening(rules: Rules, hear: Listener, besides: Rules | None = None) -> Rules:
    """Return rules that call `hear` before each decision, except for the rules in `besides`."""
    usual = {} if besides is None else all_rules(besides)
    return Rules(
        **{name: rule if rule is usual.get(name) else _overheard(rule, hear) for name, rule in all_rules(rules).items()}
    )


class _Aloud(Judgement[Any, Any]):
    """A judgement that also calls back from `explain`, the only method used for refused interventions."""

    __slots__ = ("_hear", "_rule")

    def __init__(self, rule: Judgement[Any, Any], hear: Listener) -> None:
        super().__init__(rule.name, rule.title, rule.source, rule.subjects, rule.clauses)
        self._rule, self._hear = rule, hear
        holds = rule.holds

        def holds_aloud(a: Subject, b: Subject) -> bool:
            hear(rule, a, b)
            return holds(a, b)

        self.holds = holds_aloud

    def explain(self, a: Subject, b: Subject) -> Verdict:
        self._hear(self._rule, a, b)
        return self._rule.explain(a, b)


def _overheard(rule: AnyRule, hear: Listener) -> Subject:
    if isinstance(rule, Judgement):
        return _Aloud(rule, hear)
    pick = rule.pick

    def pick_aloud(a: Subject, b: Subject) -> Subject:
        hear(rule, a, b)
        return pick(a, b)

    choice: Choice[Any, Any, Any] = Choice(
        rule.name, rule.title, rule.source, rule.subjects, rule.citation, pick_aloud, ""
    )
    return choice
