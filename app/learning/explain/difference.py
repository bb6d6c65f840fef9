"""The first moment at which the same attack goes differently under two sets of rules.

The runs are compared turn by turn, by what the servers decide in each. A rule that only makes the same thing happen
later, such as one that waits for a disk, makes no difference.
"""

from __future__ import annotations

from collections.abc import Sequence

from app.common.languages import Words
from app.common.wire.server import Difference
from app.learning.explain.plain_words import describe_decision, describe_reason, describe_refusal
from app.learning.lessons.attacks import Played
from app.learning.lessons.repair_attacks import Comparison
from raft_core.phrase import Text, Texts
from raft_core.sim.intervention import Refusal


class Differences(Texts):
    """Texts about what a repair changes."""

    prevented = Text("That does not happen.")
    new = Text("The following did not happen.")


def first_difference(comparison: Comparison, words: Words) -> Difference | None:
    """Describe the first decision that is made in only one of two runs, at its position in the new one."""
    for before, now in zip(comparison.old, comparison.new, strict=False):
        was, is_now = _decisions(before), _decisions(now)
        gone = next((says for says in was if says not in is_now), None)
        added = next((says for says in is_now if says not in was), None)
        # A reason that also held before the old decision cannot be what prevents it.
        old_reasons = {None, *map(_reason, before[: before.index(was[gone])] if gone else before)}
        objecting = [each for each in now if _reason(each) not in old_reasons]
        if added is not None:
            step = is_now[added]
        elif gone is not None:
            due_us = now[0].time_us + was[gone].time_us - before[0].time_us
            step = objecting[-1] if objecting else next((each for each in now if each.time_us >= due_us), now[-1])
        else:
            continue
        # A leader that has only just taken a request always lacks copies, which explains nothing.
        why = _reason(step) if step in objecting and not (added and step.move) else None
        return Difference(
            position=step.world.position,
            before=words(gone or comparison.decision or Differences.new()),
            now=words(added or Differences.prevented()),
            why=words(why) if why is not None else comparison.change or None,
        )
    return None


def _decisions(turn: Sequence[Played]) -> dict[str, Played]:
    """Return a sentence for each decision in a turn, with the first step that makes it."""
    found: dict[str, Played] = {}
    for played in turn:
        if isinstance(played.result, Refusal):
            found[describe_refusal(played.result)] = played
            continue
        for event in played.result.events:
            if says := describe_decision(played.result, event, played.world):
                found.setdefault(says, played)
    return found


def _reason(played: Played) -> str | None:
    """Return why a rule has said no in a step, if one has."""
    return next(filter(None, map(describe_reason, reversed(played.verdicts))), None)
