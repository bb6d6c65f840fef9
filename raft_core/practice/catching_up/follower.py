"""A follower receives an InstallSnapshot, and decides what remains of its log (Figure 13)."""

from dataclasses import replace
from typing import Final

from raft_core.messages import InstallSnapshot
from raft_core.phrase import Text, Texts
from raft_core.practice import topics
from raft_core.practice.fields import Response
from raft_core.practice.histories import Terms
from raft_core.practice.misconceptions.snapshots import (
    DROPS_MATCHING_SUFFIX,
    INSTALLS_OLD_SNAPSHOT,
    KEEPS_CONFLICTING_SUFFIX,
)
from raft_core.practice.number_field import NumberField
from raft_core.practice.pictures import Fact, LogRow, LogsPicture, MessageCard
from raft_core.practice.problem import Hints, Mark, Misconception, Problem, Verdict
from raft_core.practice.recorder import BY_HAND, Recorder
from raft_core.protocol.dispatch import receive


class InstallTexts(Texts):
    """The texts of the follower's side of `catch-up`."""

    question = Text(
        "You are the follower S3, and have applied your log up to your commitIndex. This InstallSnapshot "
        "arrives in one piece from the leader of your term. It may have been delayed. What is your state afterwards?"
    )
    index_label = Text("The last index of your log, or of the snapshot if no entry follows it")
    term_label = Text("The term at that index")
    commit_label = Text("Your commitIndex")
    stale = Text(
        "You have already applied up to index {commit}, so the snapshot up to {index} tells you nothing new. You "
        "acknowledge it, and your last index and commitIndex don't change."
    )
    matches = Text(
        "Your entry {index} has term {term}, like the snapshot's last one. So you keep the entries after it."
    )
    conflicts = Text(
        "Your entry {index} has term {own}, not {term}. So you discard your whole log and continue from the snapshot."
    )
    commits = Text("A snapshot contains only committed entries, so commitIndex becomes {index}.")
    commits_or_waits = Text(
        "A snapshot contains only committed entries, so commitIndex can become {index}. Leaving it at {commit} is "
        "right too, because Figure 13 lets you reply without loading this snapshot."
    )
    marking = Text(
        "Also accept commitIndex {commit}, because Figure 13 lets such a follower reply without loading the snapshot."
    )
    watch = Text("Watch a follower get this wrong")
    hint_look = Text(
        "Compare lastIncludedIndex with your commitIndex first. Then look at your own entry at that index."
    )
    hint_rule = Text(
        "Ignore a snapshot that covers only what you've already applied. Otherwise, keep your later entries if you "
        "have the snapshot's last entry with the same term. If you don't, discard your whole log (Figure 13)."
    )
    hint_step = Text(
        "The snapshot ends at index {index} with term {term}. Your commitIndex is {commit}, and your entry "
        "{index} has term {own}."
    )
    compared = Text("compare this entry")


_T: Final = InstallTexts
MISCONCEPTIONS: Final = (DROPS_MATCHING_SUFFIX, KEEPS_CONFLICTING_SUFFIX, INSTALLS_OLD_SNAPSHOT)
_MAX_NUMBER: Final = 12


def tested_rule(log: Terms, commit: int, covered: Terms) -> Misconception:
    """Return the wrong rule that fails when a follower with this log gets a snapshot of the entries `covered`."""
    if len(covered) <= commit:
        return INSTALLS_OLD_SNAPSHOT
    return DROPS_MATCHING_SUFFIX if log[: len(covered)] == covered else KEEPS_CONFLICTING_SUFFIX


class Install(Problem):
    """A follower whose log is longer than a snapshot of the entries `covered`. The simulator computes its reaction."""

    def __init__(self, term: int, log: Terms, commit: int, covered: Terms) -> None:
        self._rule, self._commit = tested_rule(log, commit, covered), commit
        index = len(covered)
        self._values = {"index": index, "term": covered[-1], "own": log[index - 1], "commit": commit}
        # The empty S2 makes the leader send a snapshot, which S3 then receives instead.
        self._run = run = Recorder(
            f"cluster S1 S2 S3 {BY_HAND}\nserver S1 term={term - 1} snapshot={index}@{covered[-1]} commit={index}\n"
            f"server S3 term={term} log={','.join(map(str, log))} commit={commit}"
        )
        run.do("timeout S1", *("deliver S1>S2", "deliver S2>S1") * 2)
        [self._message] = (
            replace(flight.message, target=3)
            for flight in run.world.flights()
            if isinstance(flight.message, InstallSnapshot)
        )

        card = (Fact("term", term), Fact("lastIncludedIndex", index), Fact("lastIncludedTerm", covered[-1]))
        row = LogRow("S3", log, facts=(Fact("currentTerm", term), Fact("commitIndex", commit)))
        self.question = _T.question()
        self.picture = LogsPicture((row,), MessageCard("InstallSnapshot", "S1", card))
        self.fields = (
            NumberField(label=_T.index_label(), highest=_MAX_NUMBER),
            NumberField(name="term", label=_T.term_label(), highest=_MAX_NUMBER),
            NumberField(name="commit", label=_T.commit_label(), highest=_MAX_NUMBER),
        )
        self.solution = self._react("none")
        if self._rule is DROPS_MATCHING_SUFFIX:
            self.marking = _T.marking(commit)

    def hints(self) -> Hints:
        mark = Mark("S3", _T.compared(), self._values["index"])
        return Hints(_T.hint_look(), _T.hint_rule(), _T.hint_step(**self._values), (mark,))

    def respond_with(self, misconception: Misconception) -> Response:
        return self._react(misconception.variant) if misconception is self._rule else self.solution

    def is_correct(self, response: Response) -> bool:
        is_unloaded = self._rule is DROPS_MATCHING_SUFFIX and response == {**self.solution, "commit": self._commit}
        return response == self.solution or is_unloaded

    def judge(self, response: Response) -> Verdict:
        texts = {
            INSTALLS_OLD_SNAPSHOT: (_T.stale,),
            DROPS_MATCHING_SUFFIX: (_T.matches, _T.commits_or_waits),
            KEEPS_CONFLICTING_SUFFIX: (_T.conflicts, _T.commits),
        }[self._rule]
        correct, harm = self.is_correct(response), self._rule.harm
        shown = (replace(harm, title=_T.watch()),) if harm else ()
        mistake = None if correct else self.diagnose(response, [self._rule])
        return Verdict(correct, tuple(text(**self._values) for text in texts), shown, mistake, topic=topics.SNAPSHOTS)

    def _react(self, variant: str) -> Response:
        run = self._run.fork()
        run.do(f"set variant={variant}")
        run.world.react(3, receive, self._message)
        node = run.node(3)
        return {"answer": node.log.last_index, "term": node.log.last_term, "commit": node.commit_index}
