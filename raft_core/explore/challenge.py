"""The challenge of a variant: a goal and the moves that reach it, both derived from its demonstration."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, replace
from functools import cache
from pathlib import Path
from typing import Final

from raft_core.analysis.reruns.run import Run
from raft_core.analysis.why.departures import find_departures
from raft_core.explore.client_harm import HARMS
from raft_core.explore.demonstration import START
from raft_core.script.directive import Action, Directive, RunFor, RunUntil, Script, Settle
from raft_core.script.error import Place
from raft_core.script.parse import parse
from raft_core.script.run import Outcome, run_silently
from raft_core.settings import SETTINGS, Settings, changed

PREPARING_VERBS: Final = ("timeout", "settle", "heartbeat")
"""The verbs with which a demonstration gets its first leader."""
PACE_SETTINGS: Final = ("seed", "timing", "heartbeat", "latency", "fsync", "timers", "variant")
"""The settings that only make a demonstration easy to follow."""
PAUSE: Final = RunFor(1_000_000)
"""The wait with which a demonstration gives its viewers time to see a move."""
LONG_WAIT_US: Final = 10_000_000
ROUNDING_US: Final = 100_000


@dataclass(slots=True, frozen=True)
class RuleChallenge:
    """The `moves` that lead from the end of the script `set_up` to a goal, which is a key of `HARMS` or "no_harm".

    `needs` names the settings without which these moves fail.
    """

    goal: str
    set_up: Script
    moves: tuple[Action, ...]
    needs: tuple[str, ...] = ()

    def play(self) -> Outcome:
        """Run the set-up and then the moves."""
        moves = (Directive(move, Place("moves", line, 1)) for line, move in enumerate(self.moves, 1))
        return run_silently(replace(self.set_up, directives=(*self.set_up.directives, *moves)))

    def is_solved(self) -> bool:
        """Return whether all moves are possible, and end at the goal."""
        outcome = self.play()
        if not outcome.passed or outcome.refused:
            return False
        if describe := HARMS.get(self.goal):
            return describe(outcome.session.world(outcome.branch)) is not None
        run = Run.judge(outcome.session, outcome.branch)
        return bool(find_departures(run, 1, outcome.branch.last_position))


@cache
def derive_challenge(path: Path) -> RuleChallenge:
    """Return the challenge for the demonstration in a file."""
    text = path.read_text(encoding="utf-8")
    script, preparation = parse(text, path.name), parse(text.partition(START)[0], path.name).doings
    verbs = [action.directive.split()[0] for action in preparation]
    count = next((at for at, verb in enumerate(verbs) if verb not in PREPARING_VERBS), len(verbs))
    set_up = replace(script, directives=script.directives[:count])
    challenge = RuleChallenge(path.parent.name, set_up, ())
    for move in script.doings[count:]:
        challenge = _add_move(challenge, move)
    challenge = _simplify_waits(challenge)
    return replace(challenge, needs=tuple(_find_needs(challenge)))


def _add_move(challenge: RuleChallenge, move: Action) -> RuleChallenge:
    """Append a move. A wait for a condition becomes a wait for the time that it takes, which needs no explanation."""
    longer = replace(challenge, moves=(*challenge.moves, move))
    if not isinstance(move, RunUntil):
        return longer
    waited_us = longer.play().branch.now_us - challenge.play().branch.now_us
    return replace(challenge, moves=(*challenge.moves, RunFor(max(1, -(-waited_us // ROUNDING_US)) * ROUNDING_US)))


def _simplify_waits(challenge: RuleChallenge) -> RuleChallenge:
    """Leave out the waits that only pace the demonstration, and avoid exact times where they do not matter."""
    unpaced = replace(challenge, moves=tuple(move for move in challenge.moves if move != PAUSE))
    challenge = unpaced if unpaced.is_solved() else challenge
    for at, move in reversed(list(enumerate(challenge.moves))):
        # A rule that keeps a client waiting, or that only wastes work, may never let the cluster come to rest.
        if isinstance(move, RunFor) and move.duration_us < LONG_WAIT_US and challenge.goal in HARMS:
            may_go = move == PAUSE or Settle() in challenge.moves[at + 1 : at + 2]
            others = [(), (Settle(),)] if may_go else [(Settle(),)]
            simpler = (_splice(challenge, at, each) for each in others)
            challenge = next(filter(RuleChallenge.is_solved, simpler), challenge)
    return challenge


def _splice(challenge: RuleChallenge, at: int, instead: Sequence[Action]) -> RuleChallenge:
    return replace(challenge, moves=(*challenge.moves[:at], *instead, *challenge.moves[at + 1 :]))


def _find_needs(challenge: RuleChallenge) -> Iterator[str]:
    scenario = challenge.set_up.scenario
    usual = changed(Settings(), (("timing", scenario.settings.timing),))
    for key in SETTINGS:
        if key not in PACE_SETTINGS and getattr(scenario.settings, key) != getattr(usual, key):
            settings: Settings = replace(scenario.settings, **{key: getattr(usual, key)})
            set_up = replace(challenge.set_up, scenario=replace(scenario, settings=settings))
            if not replace(challenge, set_up=set_up).is_solved():
                yield key
