"""The generators that changed after version 1."""

from collections.abc import Mapping
from dataclasses import replace
from functools import partial
from itertools import islice
from typing import Final

from raft_core.explore.seeded_random import SeededRandom
from raft_core.ids import server_name
from raft_core.practice.fields import Response
from raft_core.practice.leases import FSYNC_MS
from raft_core.practice.listings import replication
from raft_core.practice.listings.display import NO_LINE
from raft_core.practice.listings.listing import Listing
from raft_core.practice.listings.texts import HandlerTexts
from raft_core.practice.misconceptions.elections import HALF_IS_A_MAJORITY, REFUSES_REPEATED_REQUEST
from raft_core.practice.problem import Demonstration, Misconception, Problem, ProblemGenerator, select
from raft_core.practice.problems import (
    after_the_partition,
    be_the_server,
    change_members,
    choose_a_read,
    commit_index,
    find_the_bug,
    safe_to_apply,
    who_can_win,
)
from raft_core.practice.problems.be_the_server import BeTheServer
from raft_core.practice.problems.choose_a_read import ChooseARead
from raft_core.practice.problems.find_the_bug import FindTheBug, FindTheBugTexts, FindTheRestriction
from raft_core.practice.problems.who_can_win import WhoCanWin
from raft_core.practice.released.incidents.problem import generate_first

_CLOCK_RATES: Final = (80, 100, 100, 100, 110, 120, 125, 150, 200, 250)


def _after_the_partition(random: SeededRandom, number: int) -> Problem | None:
    if (split := after_the_partition.draw_split(random, number)) is None:
        return None
    return after_the_partition.create_problem(random, number, split, (1,) if random.happens(50) else ())


class _BeTheServer(BeTheServer):
    """A turn that did not ask for the fewest writes."""

    allows_needless_writes = True


def _change_members(random: SeededRandom, number: int) -> Problem | None:
    task = change_members.draw_task(random, number, change_members.CLUSTERS)
    return change_members.create_problem(random, number, task, spare_steps=1)


class _ChooseARead(ChooseARead):
    """A problem that did not state its assumptions. It accepts the answers without them."""

    def is_correct(self, response: Response) -> bool:
        everyone = [server_name(each) for each in self._cluster.followers]
        times = [self.solution["ms"], *([self._majority_ms + 2 * FSYNC_MS] if self._best == "log" else [])]
        is_early = response.get("early") in (self.solution.get("early"), everyone)
        return response["answer"] == self._best and is_early and response["ms"] in times

    def respond_with(self, misconception: Misconception) -> Response:
        """Respond wrongly wherever version 1 marked the response wrong, so that the same problems are targeted."""
        response = super().respond_with(misconception)
        was_wrong = response != self.solution and self.is_correct(response)
        return {**response, "ms": choose_a_read.MAX_MS} if was_wrong else response

    def _situation(self) -> str:
        return choose_a_read.describe_situation(self._cluster)


def _choose_a_read(random: SeededRandom, number: int) -> Problem:
    cluster, requirement = choose_a_read.draw_situation(random, number, _CLOCK_RATES, 30)
    return _ChooseARead(cluster, requirement, choose_a_read.TYPE.levels[number - 1])


class _FindTheBug(FindTheBug):
    """A handler whose fault may be harmless. Then the code is correct too."""

    def __init__(self, listing: Listing) -> None:
        super().__init__(listing)
        self.question = FindTheBugTexts.review_question(find_the_bug.LANGUAGE_NAMES[listing.language])
        self._is_harmless = self._followed in listing.handler.harmless

    def is_correct(self, response: Response) -> bool:
        return super().is_correct(response) or (self._is_harmless and response["answer"] == NO_LINE)

    def respond_with(self, misconception: Misconception) -> Response:
        """Respond wrongly wherever version 1 marked the response wrong, so that the same problems are targeted."""
        response = super().respond_with(misconception)
        was_wrong = response["answer"] not in self._answers and self._followed is not REFUSES_REPEATED_REQUEST
        if was_wrong and self.is_correct(response):
            return {
                "answer": max(n for n, line in self._lines.items() if line.step and not self.is_correct({"answer": n}))
            }
        return response

    def _explain(self) -> tuple[tuple[str, ...], tuple[Demonstration, ...]]:
        if not self._is_harmless:
            return super()._explain()
        harmless = FindTheBugTexts.harmless(first=self._answers[0], last=self._answers[-1])
        return (FindTheBugTexts.all_right(), harmless), ()


def _find_the_bug(random: SeededRandom, number: int) -> Problem | None:
    commit = replace(replication.ADVANCE_COMMIT_INDEX, note=HandlerTexts.commit_note(), harmless=(HALF_IS_A_MAJORITY,))
    shuffled = random.shuffled(find_the_bug.LEVEL_HANDLERS[number - 1])
    handlers = [commit if each.steps is commit.steps else each for each in shuffled]
    if number == 1:
        return FindTheRestriction(find_the_bug.draw_listing(random, handlers[0], None))
    return find_the_bug.draw_reviews(random, {each: each.misconceptions for each in handlers}, _FindTheBug)


def _safe_to_apply(random: SeededRandom, number: int) -> Problem | None:
    size = random.pick((3, 5, 5)) if number < 3 else 5
    trap = number == 3 and random.happens(62)
    overwritten = trap or (number > 1 and random.happens(65 if number == 2 else 50))
    on_all = number == 1 and random.happens(15)
    return safe_to_apply.search(random, number, size, trap=trap, overwritten=overwritten, on_all=on_all, disputed=False)


def _who_can_win(random: SeededRandom, number: int) -> Problem:
    level, size = who_can_win.TYPE.levels[number - 1], random.pick(who_can_win.SIZES[number - 1])
    exposed = who_can_win.choose_exposed(random, level, size)
    histories = islice(who_can_win.varied_histories(random, number, size), who_can_win.CANDIDATES)
    return WhoCanWin(select(histories, lambda each: who_can_win.count_unclear_rules(each, exposed)), level)


GENERATORS: Final[Mapping[str, ProblemGenerator]] = {
    "after-the-partition": _after_the_partition,
    "be-the-server": partial(be_the_server.generate, part=_BeTheServer),
    "change-members": _change_members,
    "choose-a-read": _choose_a_read,
    "commit-index": commit_index.draw_problem,
    "find-the-bug": _find_the_bug,
    "on-call": generate_first,
    "safe-to-apply": _safe_to_apply,
    "who-can-win": _who_can_win,
}
