"""The student decides whether a cluster can have these logs, and gives the evidence (5.2, 5.3, 5.4.1)."""

from collections.abc import Iterator
from dataclasses import dataclass
from itertools import groupby, islice
from typing import Final

from raft_core.explore.seeded_random import SeededRandom
from raft_core.ids import ServerId, server_name, server_names, server_number
from raft_core.phrase import Text, Texts, listed
from raft_core.practice import topics
from raft_core.practice.fields import (
    ChoiceField,
    EntryField,
    FieldOption,
    FieldTexts,
    IndexField,
    Response,
    as_number,
    as_object,
)
from raft_core.practice.histories import Logs, TermHistory, common_length, contested_histories, random_histories, replay
from raft_core.practice.impossibilities import Place, Proof, Rule, find_proofs, log_when_elected
from raft_core.practice.misconceptions.commitment import MAJORITY_IS_COMMITTED
from raft_core.practice.misconceptions.elections import IGNORES_LOGS
from raft_core.practice.misconceptions.logs import CHECKS_EACH_LOG_ALONE, LOGS_NEVER_CONFLICT, TERMS_ARE_CONSECUTIVE
from raft_core.practice.pictures import LogsPicture
from raft_core.practice.problem import Demonstration, Hints, Level, Mark, Misconception, Problem, ProblemType, Verdict
from raft_core.practice.recorder import PAUSE
from raft_core.practice.series import Series
from raft_core.quorum import majority


class CouldThisHappenTexts(Texts):
    """The texts of `could-this-happen`."""

    title = Text("Could this happen?")
    summary = Text("Decide whether a correct cluster can have these logs, and give the evidence.")
    level_1 = Text("Three servers: the order of terms, and Log Matching.")
    level_2 = Text("Five servers: each term has one leader.")
    level_3 = Text("Could every leader have been elected?")
    question = Text(
        "These are the logs of all {count} servers of a cluster. Its members have never changed, and its leaders need "
        "not append an entry in their term. Could a correct Raft produce these logs?"
    )
    label = Text("Could this happen?")
    yes = Text("Yes")
    no = Text("No")
    proof_label = Text("If not, select an entry that is part of the contradiction")
    elected_label = Text("If so, mark the last index that the leader of term {term} had when it won")
    possible = Text("These logs are possible. Here is one way.")
    wrote = Text("In term {term}, {leader} appends {count:entry|entries}.")
    wrote_and_sent = Text("In term {term}, {leader} appends {count:entry|entries}, and replicates to {followers}.")
    sent = Text("In term {term}, {leader} appends nothing, but replicates to {followers}.")
    up_to = Text("{servers} up to index {index}")
    elected = Text(
        "The first entry from term {term} is at index {first}. A leader only appends, so its log ended at index "
        "{index} when it was elected."
    )
    right_but = Text("These logs are possible, as you said.")
    impossible = Text("These logs are impossible.")
    other_entry = Text("These logs are impossible, but the entry you selected isn't part of the contradiction.")
    contradiction = Text("contradiction")
    marking = Text("Accept any of these entries: {entries}.")
    watch = Text("Watch it happen")
    caption = Text(
        "The cluster starts with empty logs. Each leader crashes, and the last one leaves the logs shown in the "
        "problem."
    )
    watch_neighbour = Text("Watch similar logs that are possible")
    neighbour_caption = Text(
        "This run produces the problem's logs with one difference: {server}'s entry {index} has term {term}."
    )

    hint_look = Text("Take one term at a time. Look at where its entries start in each log and what comes before them.")
    hint_rule = Text(
        "Terms never decrease along a log. Each term has one leader, so its entries start at one index and follow the "
        "same prefix everywhere. A candidate with that prefix must have been able to win a majority (§5.2 to §5.4)."
    )
    hint_step = Text(
        "Start with term {term}. In {server}'s log, it begins at index {index}, so that term's leader had just the "
        "earlier entries when it won. Check the other logs against this."
    )
    begins = Text("term {term} begins")


_COMMON: Final = (LOGS_NEVER_CONFLICT, TERMS_ARE_CONSECUTIVE)
_LEVELS: Final = (
    Level(CouldThisHappenTexts.level_1(), _COMMON, needed=5, window=6, occasional=(CHECKS_EACH_LOG_ALONE,)),
    Level(
        CouldThisHappenTexts.level_2(),
        (*_COMMON, CHECKS_EACH_LOG_ALONE),
        needed=5,
        window=6,
        occasional=(MAJORITY_IS_COMMITTED,),
    ),
    Level(
        CouldThisHappenTexts.level_3(),
        (*_COMMON, IGNORES_LOGS),
        needed=5,
        window=6,
        occasional=(CHECKS_EACH_LOG_ALONE, MAJORITY_IS_COMMITTED),
    ),
)
_CLUSTERS: Final = 2
"""The clusters of one problem. The evidence for "yes" is easy, so with only one, that answer would work too often."""
_POSSIBLE_PERCENT: Final = 40
_RULES: Final = (
    (Rule.TERMS_INCREASE, Rule.LOG_MATCHING),
    (Rule.LOG_MATCHING, Rule.ONE_LEADER),
    (Rule.ELECTION_RESTRICTION,) * 9 + (Rule.ONE_LEADER,),
)
_TOPICS: Final = {Rule.LOG_MATCHING: topics.LOG_REPAIR, Rule.ELECTION_RESTRICTION: topics.ELECTION_RESTRICTION}
_SIZES: Final = ((3,), (5,), (3, 4, 5, 5))
_SEARCHED: Final = 300


@dataclass(frozen=True)
class _Change:
    """A different term for one entry."""

    server: ServerId
    index: int
    term: int

    def apply(self, logs: Logs) -> Logs:
        """Return the logs with this change."""
        log = logs[self.server - 1]
        changed = (*log[: self.index - 1], self.term, *log[self.index :])
        return (*logs[: self.server - 1], changed, *logs[self.server :])


def _suspects(logs: Logs, misconception: Misconception) -> list[Place]:
    """Return the entries that a wrong rule takes for impossible."""
    suspects: list[Place] = []
    for server, log in enumerate(logs, 1):
        for index, term in enumerate(log, 1):
            column = [other[index - 1] for other in logs if len(other) >= index]
            if misconception is LOGS_NEVER_CONFLICT:
                suspect = len(set(column)) > 1
            elif misconception is TERMS_ARE_CONSECUTIVE:
                suspect = term > (log[index - 2] if index > 1 else 0) + 1
            else:
                suspect = any(other < term and column.count(other) >= majority(len(logs)) for other in column)
            if suspect:
                suspects.append((server, index))
    return suspects


def _accusation(place: Place) -> Response:
    return {"answer": False, "entry": {"server": server_name(place[0]), "index": place[1]}}


class CouldThisHappen(Problem):
    """The logs after a history, possibly with one change that makes them impossible."""

    def __init__(self, history: TermHistory, change: _Change | None) -> None:
        self._history, self._change = history, change
        self._logs = logs = history.logs if change is None else change.apply(history.logs)
        self._proofs = find_proofs(logs)
        self._run = replay(history)
        self._run.do(PAUSE)
        for server, log in enumerate(history.logs, 1):
            name = server_name(server)
            self._run.do(f"expect {name}.log = {','.join(map(str, log))}" if log else f"expect {name}.last_index = 0")
        self._last_term = max(term for log in logs for term in log)
        self._consent: Response = {"answer": True, "elected": len(log_when_elected(logs, self._last_term))}

        texts = CouldThisHappenTexts
        lengths = {server_name(server): len(log) for server, log in enumerate(logs, 1)}
        self.question = texts.question(len(logs))
        self.picture = LogsPicture.from_logs(logs)
        self.fields = (
            ChoiceField(label=texts.label(), options=(FieldOption(True, texts.yes()), FieldOption(False, texts.no()))),
            EntryField(name="entry", label=texts.proof_label(), lengths=lengths, only_if=("answer", False)),
            IndexField(
                name="elected",
                label=texts.elected_label(self._last_term),
                highest=max(lengths.values()),
                only_if=("answer", True),
            ),
        )
        self.solution = _accusation(self._proofs[0].main) if self._proofs else self._consent
        if len(places := sorted({place for proof in self._proofs for place in proof.entries})) > 1:
            entries = [FieldTexts.entry_of(index=index, server=server_name(server)) for server, index in places]
            self.marking = texts.marking(listed(entries))

    def hints(self) -> Hints:
        texts, term = CouldThisHappenTexts, self._last_term
        server, log = next((server_name(at), log) for at, log in enumerate(self._logs, 1) if term in log)
        index = log.index(term) + 1
        step = texts.hint_step(term=term, server=server, index=index)
        return Hints(texts.hint_look(), texts.hint_rule(), step, (Mark(server, texts.begins(term), index),))

    def respond_with(self, misconception: Misconception) -> Response:
        if misconception is CHECKS_EACH_LOG_ALONE or misconception is IGNORES_LOGS:
            return self._consent if self._is_overlooked_by(misconception) else self.solution
        suspects = _suspects(self._logs, misconception)
        return _accusation(min(suspects, key=self._index_and_term)) if suspects else self.solution

    def is_correct(self, response: Response) -> bool:
        return self._proof_with(response) is not None if self._proofs else response == self.solution

    def judge(self, response: Response) -> Verdict:
        texts, correct = CouldThisHappenTexts, self.is_correct(response)
        misconception = None if correct else self._recognise(response)
        if not self._proofs:
            index = as_number(self._consent["elected"])
            explanation: tuple[str, ...] = (texts.possible(), *self._tell_history())
            if response["answer"] and not correct:
                explanation = texts.right_but(), texts.elected(term=self._last_term, first=index + 1, index=index)
            return Verdict(correct, explanation, (self._show(),), misconception)
        proof = self._proof_with(response) or self._proofs[0]
        opening = texts.impossible() if correct or response["answer"] else texts.other_entry()
        marks = (Mark(server_name(proof.main[0]), texts.contradiction(), proof.main[1]),)
        harm = (misconception.harm,) if misconception is not None and misconception.harm is not None else ()
        return Verdict(
            correct,
            (opening, *proof.sentences),
            (self._show(), *harm),
            misconception,
            marks,
            topic=_TOPICS.get(proof.rule, ""),
        )

    def _index_and_term(self, place: Place) -> tuple[int, int]:
        server, index = place
        return index, self._logs[server - 1][index - 1]

    def _selected(self, response: Response) -> Place | None:
        if response["answer"]:
            return None
        entry = as_object(response["entry"])
        return server_number(str(entry["server"])), as_number(entry["index"])

    def _proof_with(self, response: Response) -> Proof | None:
        selected = self._selected(response)
        return next((proof for proof in self._proofs if selected in proof.entries), None)

    def _is_overlooked_by(self, misconception: Misconception) -> bool:
        rules = {proof.rule for proof in self._proofs}
        if misconception is IGNORES_LOGS:
            return rules == {Rule.ELECTION_RESTRICTION}
        return bool(rules) and Rule.TERMS_INCREASE not in rules

    def _recognise(self, response: Response) -> Misconception | None:
        """Return the wrong rule that overlooks the contradiction, or that suspects the selected entry."""
        if (selected := self._selected(response)) is None:
            return next((each for each in (IGNORES_LOGS, CHECKS_EACH_LOG_ALONE) if self._is_overlooked_by(each)), None)
        # The rule with the fewest suspects explains the selection best.
        suspects = {each: _suspects(self._logs, each) for each in (MAJORITY_IS_COMMITTED, *_COMMON)}
        matching = [each for each in suspects if selected in suspects[each]]
        return min(matching, key=lambda each: len(suspects[each]), default=None)

    def _tell_history(self) -> Iterator[str]:
        """Describe each term that changed a log."""
        texts, logs = CouldThisHappenTexts, TermHistory.empty(len(self._logs)).logs
        for term, each in enumerate(self._history.terms, 1):
            before, logs = logs, each.apply(logs, term)
            changed = [server for server in sorted(each.replicated) if logs[server - 1] != before[server - 1]]
            by_index = groupby(sorted(changed, key=each.replicated.__getitem__), each.replicated.__getitem__)
            followers = listed([texts.up_to(servers=server_names(list(some)), index=index) for index, some in by_index])
            leader = server_name(each.leader)
            if each.appended and changed:
                yield texts.wrote_and_sent(term=term, leader=leader, count=each.appended, followers=followers)
            elif each.appended:
                yield texts.wrote(term=term, leader=leader, count=each.appended)
            elif changed:
                yield texts.sent(term=term, leader=leader, followers=followers)

    def _show(self) -> Demonstration:
        texts, change = CouldThisHappenTexts, self._change
        if change is None:
            return self._run.demonstration(texts.watch(), texts.caption(), 0)
        term = self._history.logs[change.server - 1][change.index - 1]
        caption = texts.neighbour_caption(index=change.index, server=server_name(change.server), term=term)
        return self._run.demonstration(texts.watch_neighbour(), caption, 0)


def _looks_suspicious(logs: Logs, number: int) -> bool:
    """Return whether logs have enough conflicts for a level. Possible and impossible ones must pass alike."""
    tips = {log for log in logs if not any(common_length(log, other) == len(log) < len(other) for other in logs)}
    return len(tips) >= (2 if number == 1 else 3 + (number == 3 and len(logs) == 5)) and max(map(len, logs)) >= 3


def _find_change(random: SeededRandom, history: TermHistory, rule: Rule, number: int) -> _Change | None:
    """Try a few changes, and return one whose proofs all rely on this rule."""
    entries = [(server, index + 1) for server, log in enumerate(history.logs, 1) for index in range(len(log))]
    for _ in range(8):
        change = _Change(*random.pick(entries), random.between(1, len(history.terms) + 1))
        logs = change.apply(history.logs)
        if {proof.rule for proof in find_proofs(logs)} == {rule} and _looks_suspicious(logs, number):
            return change
    return None


def _draw_cluster(random: SeededRandom, number: int, possible: bool) -> Problem | None:
    size, rule = random.pick(_SIZES[number - 1]), random.pick(_RULES[number - 1])
    if number == 3 and size == 5:
        histories = contested_histories(random, size, range(4, 8), agreed=random.between(0, 3))
    else:
        histories = random_histories(random, size, range(3, 5 + number), 6)
    # After level 1, a later leader often lacks an entry that is on a majority, as in Figure 8.
    overwritten = possible and number > 1 and random.happens(65)
    for history in islice(histories, _SEARCHED):
        if overwritten:
            if _suspects(history.logs, MAJORITY_IS_COMMITTED) and max(map(len, history.logs)) >= 3:
                return CouldThisHappen(history, None)
        elif possible:
            if _looks_suspicious(history.logs, number):
                return CouldThisHappen(history, None)
        elif any(history.logs) and (change := _find_change(random, history, rule, number)) is not None:
            return CouldThisHappen(history, change)
    return None


def _generate(random: SeededRandom, number: int) -> Problem:
    clusters = []
    for _ in range(_CLUSTERS):
        # A failed search keeps its answer, so that the share of possible logs does not depend on how hard it is.
        possible = random.happens(_POSSIBLE_PERCENT)
        while (cluster := _draw_cluster(random, number, possible)) is None:
            pass
        clusters.append(cluster)
    return Series(clusters)


TYPE: Final = ProblemType(
    name="could-this-happen",
    title=CouldThisHappenTexts.title(),
    summary=CouldThisHappenTexts.summary(),
    outcomes=(2, 3),
    scenario="five-properties",
    order=50,
    levels=_LEVELS,
    generate=_generate,
)
