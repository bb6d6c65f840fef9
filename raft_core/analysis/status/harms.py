"""The one judgment of what harm a run has done, from which the lab's headline, marks, goals and explanations follow."""

from collections.abc import Sequence
from typing import Final

from raft_core.analysis.status.model import HarmKind, RunHarm, Status, WrongAnswer
from raft_core.analysis.status.severity import is_unsafe
from raft_core.check import Finding
from raft_core.sim.world import World

KINDS: Final[dict[str, HarmKind]] = {
    "gone": "lost_write",
    "disputed": "lost_write",
    "stale": "stale_read",
    "contradicted": "stale_read",
    "twice": "ran_twice",
    "denied": "false_failure",
}
"""The kind of harm that each kind of wrong answer is."""
ABOUT_CLIENTS: Final = ("linearizability", "exactly_once")
"""The properties whose violation only restates a wrong answer."""


def list_harms(
    world: World, before: Status, wrong: Sequence[WrongAnswer], findings: Sequence[Finding]
) -> list[RunHarm]:
    """Return the harms up to a world, the most important first. `before` is the status at the previous position.

    A harm stays when its request is no longer recent. Only a newer harm of the same kind replaces it.
    """
    harms = {(each.kind, each.property): each for each in before.harms}
    known = {(each.client, each.serial) for each in (*before.wrong_answers, *before.doomed_writes)}
    for each in _list_subjects(wrong):
        if (each.client, each.serial) not in known:
            kind = KINDS[each.kind]
            harms[kind, ""] = RunHarm(kind, world.position, world.time_us, each.client, each.serial)
    restated = ABOUT_CLIENTS if any(each.client for each in harms.values()) else ()
    for finding in findings:
        if is_unsafe(finding) and finding.property not in restated:
            harm = RunHarm("unsafe", finding.position, finding.time_us, property=finding.property)
            harms.setdefault((harm.kind, harm.property), harm)
    # A client's harm says more than the violations around it, but must not hide that a term has two leaders.
    return sorted(
        harms.values(),
        key=lambda each: (each.property in ("", "election_safety"), each.position, not each.property),
        reverse=True,
    )


def _list_subjects(wrong: Sequence[WrongAnswer]) -> list[WrongAnswer]:
    """Return the wrong answers that are worth a headline, the best one last."""
    lost = {(each.client, each.serial): each for each in wrong if KINDS[each.kind] == "lost_write"}
    # Of two confirmed writes at one index, the one that the newest leader has will stay.
    safe = [each for each in lost.values() if each.will_stay]
    subjects = [
        each
        for each in wrong
        if not (each in safe and len(safe) < len(lost))
        # A read that misses a lost write only shows that loss.
        and not (each.missed and (each.missed.client, each.missed.serial) in lost)
    ]
    return sorted(subjects, key=lambda each: (each.indices, each.serial))
