"""The student decides whether a change to Raft breaks its safety, only its progress, or nothing (Figure 3, 5.6)."""

from collections.abc import Sequence
from typing import Final

from raft_core.explore.seeded_random import SeededRandom
from raft_core.phrase import Text, Texts
from raft_core.practice import topics
from raft_core.practice.changes import CHANGES, EXAMPLES, NOTHING, PROGRESS, SAFETY, RuleChange
from raft_core.practice.fields import ChoiceField, FieldOption, Response
from raft_core.practice.misconceptions.properties import RARE_IS_HARMLESS, SLOWER_IS_BROKEN, STUCK_IS_UNSAFE
from raft_core.practice.pictures import TablePicture
from raft_core.practice.problem import Demonstration, Hints, Level, Misconception, Problem, ProblemType, Verdict
from raft_core.practice.proofs import proof_of
from raft_core.practice.series import Series


class WhatBreaksTexts(Texts):
    """The texts of `what-breaks`."""

    title = Text("What does it break?")
    summary = Text("Decide whether a change to Raft breaks safety, progress or nothing.")
    level_1 = Text("Changes to elections and timing.")
    level_2 = Text("Changes to replication and commitment.")
    level_3 = Text("Variables that are damaged or lost, and races between threads.")
    question = Text(
        "Someone makes this one change to Raft. The cluster may have any size, servers may crash, and messages "
        "may be lost, delayed or duplicated. What is the worst that can happen?"
    )
    change = Text("The change")
    label = Text("What does it break?")
    safety = Text("Safety: two leaders in one term, or a committed entry that is lost or differs")
    progress = Text(
        "Only progress: it can stay stuck for ever, even once a majority runs and its network is back to normal"
    )
    nothing = Text("Nothing: at worst, it is slower")
    breaks_safety = Text("This change breaks safety. One run is enough to prove that, such as this one:")
    breaks_progress = Text("This change breaks only progress.")
    breaks_nothing = Text("This change breaks nothing.")
    watch_harm = Text("Watch it cause harm")
    watch_cope = Text("Watch a cluster cope")
    hint_look = Text(
        "Ask what the change lets a server do that it couldn't do before, and what it keeps a server from doing."
    )
    hint_rule = Text(
        "Doing more can break safety, if a vote or a commit then depends on something false. Doing less can only break "
        "progress, and only if the same situation can repeat forever. If a delay or a crash could have the same "
        "effect, the change is safe, but it may still stop progress."
    )
    hint_step = Text("{trial} {question}")
    hint_safety = Text("Can a vote or a commit then depend on something that isn't true?")
    hint_other = Text(
        "In that case, no vote or commit depends on something false. Can the cluster stay in that situation forever?"
    )


_T: Final = WhatBreaksTexts
_OPTIONS: Final = (
    FieldOption(SAFETY, _T.safety()),
    FieldOption(PROGRESS, _T.progress()),
    FieldOption(NOTHING, _T.nothing()),
)
_SUMMARIES: Final = {SAFETY: _T.breaks_safety(), PROGRESS: _T.breaks_progress(), NOTHING: _T.breaks_nothing()}
_CONFUSIONS: Final = {
    STUCK_IS_UNSAFE: (PROGRESS, SAFETY),
    SLOWER_IS_BROKEN: (NOTHING, PROGRESS),
    RARE_IS_HARMLESS: (SAFETY, NOTHING),
}
"""For each misconception, the effect that it mistakes, and the one that it takes it for."""
_LEVELS: Final = (
    Level(_T.level_1(), tuple(_CONFUSIONS)),
    Level(_T.level_2(), tuple(_CONFUSIONS)),
    Level(_T.level_3(), tuple(_CONFUSIONS)),
)
_CHANGES_PER_PROBLEM: Final = 3
"""One change has only three possible answers, so a problem asks about several."""


class WhatBreaks(Problem):
    """One change."""

    def __init__(self, change: RuleChange) -> None:
        self.change = change
        self.question = _T.question()
        self.picture = TablePicture((_T.change(),), ((change.says,),))
        self.fields = (ChoiceField(label=_T.label(), options=_OPTIONS),)
        self.solution = {"answer": change.effect}

    def hints(self) -> Hints:
        question = _T.hint_safety() if self.change.effect == SAFETY else _T.hint_other()
        return Hints(_T.hint_look(), _T.hint_rule(), _T.hint_step(trial=self.change.trial.says, question=question))

    def respond_with(self, misconception: Misconception) -> Response:
        mistaken, given = _CONFUSIONS[misconception]
        return {"answer": given} if self.change.effect == mistaken else self.solution

    def judge(self, response: Response) -> Verdict:
        change, correct = self.change, response == self.solution
        title, caption = _T.watch_harm(), change.why
        if change.effect == NOTHING:
            title, caption = _T.watch_cope(), change.caption
        mistake = None if correct else self.diagnose(response, _CONFUSIONS)
        shown = (Demonstration(title, caption, change.script),)
        explanation = _SUMMARIES[change.effect], change.why
        return Verdict(correct, explanation, shown, mistake, topic=change.trial.topic, proof=proof_of(change.says))


def generate(random: SeededRandom, number: int, changes: Sequence[RuleChange] = CHANGES) -> Problem:
    """Generate a series of questions about some of `changes`."""
    pool = [each for each in changes if number in each.levels]
    chosen: list[RuleChange] = []
    while len(chosen) < _CHANGES_PER_PROBLEM:
        # Each effect is equally likely, however many changes have it.
        effect = random.pick(list(_SUMMARIES))
        left = [each for each in pool if each.effect == effect and each not in chosen]
        chosen += [random.pick(left)] if left else []
    return Series([WhatBreaks(each) for each in chosen])


TYPE: Final = ProblemType(
    name="what-breaks",
    title=_T.title(),
    summary=_T.summary(),
    outcomes=(1, 3),
    scenario=topics.PROPERTIES,
    order=85,
    levels=_LEVELS,
    generate=generate,
    example=lambda: Series([WhatBreaks(each) for each in EXAMPLES]),
)
