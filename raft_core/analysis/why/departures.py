"""The steps in which a changed rule decided otherwise than Raft's would have.

A step is replayed with rules that evaluate both versions on the same arguments. So a difference is found even if it
leaves no event, like the contents of a snapshot.
"""

from collections.abc import Callable, Iterator
from dataclasses import dataclass, fields, replace
from typing import Any, TypeAlias

from raft_core.analysis.reruns.run import Run
from raft_core.analysis.why.decision_texts import Rule, describe_decision, describe_raft
from raft_core.analysis.why.quorum_effects import describe_effect
from raft_core.configuration import Configuration
from raft_core.explain import Judgement, in_words
from raft_core.ids import ServerId
from raft_core.node import Node
from raft_core.phrase import Phrase
from raft_core.rules import Rules
from raft_core.sim.timeline import KEEP_EVERY
from raft_core.snapshot import Snapshot

Report: TypeAlias = Callable[[Rule, Rule, Node, Any], None]
"""A function that receives the changed rule, Raft's, and the arguments for which they differ."""


@dataclass(slots=True, frozen=True)
class Departure:
    """A decision by a `rule` of some `variants`: what the server `did`, and what Raft would have done `instead`.

    `others` did the same later, in answer to the same round of messages.
    """

    position: int
    server: ServerId
    variants: tuple[str, ...]
    rule: str
    did: Phrase
    instead: Phrase
    others: tuple[ServerId, ...] = ()


def find_departures(run: Run, first: int, last: int) -> list[int]:
    """Return the positions from `first` to `last` at which a rule decided otherwise than Raft's."""
    return _replay(run, first, last, lambda *_: None)


def list_departures(run: Run, last: int) -> Iterator[list[int]]:
    """Yield the positions of the departures up to a position in batches, the latest first."""
    changed = next((at for at in run.list_settings_changes(last) if run.world(at).settings.variant), None)
    while changed is not None and last >= max(1, changed):
        first = last - (last - 1) % KEEP_EVERY
        yield find_departures(run, first, last)[::-1]
        last = first - 1


def describe_departures(run: Run, position: int, tried: tuple[str, ...] = ()) -> list[Departure]:
    """Return the first departure of each variant in one step, or those that the `tried` variants would make there."""
    world, found = run.world(position), dict[tuple[str, ...], Departure]()
    if not (names := tried or world.settings.variant):
        return []
    plain = world.rules_for(())
    alone = {name: world.rules_for((name,)) for name in names}

    def describe(changed: Rule, raft: Rule, node: Node, subject: object) -> None:
        versions = {name: getattr(rules, raft.name) for name, rules in alone.items()}
        changers = tuple(name for name, rule in versions.items() if rule is not getattr(plain, raft.name))
        right = _comparable(_evaluate(raft, node, subject))
        sufficient = tuple(name for name in changers if _comparable(_evaluate(versions[name], node, subject)) != right)
        variants = sufficient or changers
        did = describe_decision(changed, node, subject, is_changed=True)
        instead = describe_raft(changed, raft, node, subject)
        found.setdefault(variants, Departure(position, node.id, variants, raft.name, did, instead))

    _replay(run, position, position, describe, tried)
    for variants, each in found.items() if not tried else ():
        did, instead = describe_effect(
            world, run.step(position), world.server(each.server).node, each.did, each.instead
        )
        found[variants] = replace(each, did=did, instead=instead)
    return list(found.values())


def _replay(run: Run, first: int, last: int, report: Report, tried: tuple[str, ...] = ()) -> list[int]:
    """Replay some steps, report each departure, and return the positions that have any."""
    world, positions = run.world(first - 1).copy(), list[int]()
    rules_for = world.rules_for

    def note(changed: Rule, raft: Rule, node: Node, subject: object) -> None:
        if position not in positions[-1:]:
            positions.append(position)
        report(changed, raft, node, subject)

    world.rules_for = lambda names: _compare_rules(rules_for(names), rules_for(()), note)
    world.rules = world.rules_for(tried or world.settings.variant)
    for position in range(first, last + 1):
        record = run.branch.holder(position).recorded.get(position)
        # Raft may not even have allowed the action.
        if record and record.intervention:
            record.intervention.refusal(world)
        run.session.timeline.replay(run.branch, world)
    return positions


def _compare_rules(changed: Rules, raft: Rules, report: Report) -> Rules:
    pairs = {each.name: (getattr(changed, each.name), getattr(raft, each.name)) for each in fields(changed)}
    compared: dict[str, Any] = {
        name: _compare_rule(own, right, report) for name, (own, right) in pairs.items() if own is not right
    }
    return replace(changed, **compared)


def _compare_rule(changed: Rule, raft: Rule, report: Report) -> Rule:
    """Return a rule that decides like the changed one, and reports where Raft's differs."""

    def decide(node: Node, subject: object) -> object:
        result = _evaluate(changed, node, subject)
        if _comparable(result) != _comparable(_evaluate(raft, node, subject)):
            report(changed, raft, node, subject)
        return result

    twin = changed.telling(lambda _: None)
    if isinstance(twin, Judgement):
        twin.holds = lambda node, subject: bool(decide(node, subject))
    else:
        twin.pick = decide
    return twin


def _evaluate(rule: Rule, node: Node, subject: object) -> object:
    return rule.holds(node, subject) if isinstance(rule, Judgement) else rule.pick(node, subject)


def _comparable(result: object) -> object:
    """Return a rule's result in a form that compares by value."""
    if isinstance(result, Snapshot):
        return result.index, result.values, sorted(result.sessions), result.configuration
    return result if isinstance(result, (int, tuple, Configuration)) else in_words(result)
