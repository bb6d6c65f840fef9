"""The repetitions of a run with one thing changed, which show what a harm depends on."""

from collections.abc import Collection
from dataclasses import replace
from itertools import chain
from typing import Final

from raft_core.analysis.facts.actions import list_actions
from raft_core.analysis.facts.events import find_event
from raft_core.analysis.reruns.other_run import OtherRun
from raft_core.analysis.reruns.run import Run
from raft_core.analysis.why.harms import has_recurred, remains
from raft_core.analysis.why.model import Harm
from raft_core.analysis.work import Work
from raft_core.event import ClientInvoked

MAX_RUN_LENGTHS: Final = 4
MIN_STEPS: Final = 10_000
"""An answer may simulate this many steps and that many times the run, so that its cost grows no faster than the run."""


class Reruns:
    """The repetitions for one answer about a run up to a position. They share a limit on their steps."""

    def __init__(self, run: Run, position: int) -> None:
        # The copy keeps the checkpoints that the forks need.
        self.run = replace(run, session=run.session.copy())
        self.records = [each for each in run.session.timeline.recorded(run.branch) if each.position <= position]
        self._position = position
        self._steps_left = MIN_STEPS + MAX_RUN_LENGTHS * position

    def has_steps(self) -> bool:
        """Return whether another repetition may start."""
        return self._steps_left > 0

    def prevents(self, harm: Harm, preparation: Work[OtherRun]) -> Work[bool]:
        """Play another run, and return whether it avoids a harm."""
        other = yield from preparation
        steps = other.repeat(harm.position, self.run.world(harm.position).time_us)
        # A violation may only have been delayed. A stall gets no extra time, in which it could end by itself.
        for _ in steps if harm.is_stall else chain(steps, other.play_on(harm.command)):
            self._steps_left -= 1
            if has_recurred(harm, other):
                return False
            yield
        return not remains(harm, other)

    def judge_actions(self, harm: Harm) -> Work[dict[int, bool]]:
        """Return whether a harm needs the action at each position, as far as the limit allows.

        The latest actions are tried first, because they cost least. An action is found at its last position.
        """
        needed, spare = dict[int, bool](), list[int]()
        actions = list_actions(self.run.session.timeline, self.run.branch, self._position)
        while actions and self.has_steps():
            action = actions.pop()
            needed[action.last] = yield from self._is_needed(harm, action.last)
            spare += [] if needed[action.last] else [action.last]
        # Some actions can replace each other, such as three writes of which any two make a log long enough.
        if len(spare) > 1 and self.has_steps() and (yield from self._is_needed(harm, *spare)):
            omitted = spare[:1]
            for position in spare[1:]:
                if not self.has_steps():
                    break
                if (yield from self._is_needed(harm, *omitted, position)):
                    needed[position] = True
                else:
                    omitted.append(position)
        return needed

    def _is_needed(self, harm: Harm, *actions: int) -> Work[bool]:
        invoked = (find_event(self.run.step(position), ClientInvoked) for position in actions)
        request = harm.command and (harm.command.client_id, harm.command.serial_number)
        is_own = (harm.finding is None or harm.is_confirmed_write) and any(
            each and (each.client, each.serial) == request for each in invoked
        )
        return is_own or (yield from self.prevents(harm, OtherRun.without(self.run, *actions)))

    def list_needed_rules(self, harm: Harm, known: Collection[str]) -> Work[list[str]]:
        """Return the variants besides the `known` ones without which a harm does not happen."""
        worlds = map(self.run.world, self.run.list_settings_changes(harm.position))
        needed = []
        for name in dict.fromkeys(name for world in worlds for name in world.settings.variant if name not in known):
            if self.has_steps() and (yield from self.prevents(harm, OtherRun.with_raft(self.run, 1, (name,)))):
                needed.append(name)
        return needed
