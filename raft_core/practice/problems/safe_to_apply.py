"""The student marks the last entry that no future leader can overwrite (5.4)."""

from collections import Counter
from collections.abc import Sequence
from itertools import chain, islice, takewhile
from typing import Final

from raft_core.explore.seeded_random import SeededRandom
from raft_core.ids import ServerId, server_name, server_names
from raft_core.phrase import Text, Texts
from raft_core.practice.fields import IndexField, Response, as_number
from raft_core.practice.futures import find_guards, find_loss, has_prefix, next_leaders_prefix, safe_prefix
from raft_core.practice.histories import (
    LeadersTerm,
    Logs,
    TermHistory,
    Terms,
    common_length,
    contested_histories,
    electable,
    let_clients_time_out,
    log_end,
    play_term,
    random_histories,
    replay,
)
from raft_core.practice.misconceptions.commitment import (
    MAJORITY_IS_COMMITTED,
    ONLY_THE_NEXT_LEADER,
    TRUSTS_THE_BEST_LOG,
    WAITS_FOR_ALL,
)
from raft_core.practice.pictures import LogsPicture
from raft_core.practice.problem import (
    Demonstration,
    Hints,
    Level,
    Mark,
    Misconception,
    Problem,
    ProblemType,
    Verdict,
    count_ambiguities,
    select,
)
from raft_core.practice.recorder import PAUSE, ScriptFailedError
from raft_core.quorum import majority


class SafeToApplyTexts(Texts):
    """The texts of `safe-to-apply`."""

    title = Text("What is safe to apply?")
    summary = Text("Find the last entry that no future leader can overwrite.")
    level_1 = Text("Who has an entry, and who can win without it?")
    level_2 = Text("A majority isn't always enough: who can win?")
    level_3 = Text("Look beyond the next leader.")
    question = Text(
        "All {count} servers are followers, and no message is in flight. Any number of elections and crashes may "
        "follow. Up to which index are the entries safe to apply, because every future leader will have them?"
    )
    label = Text("Mark the last safe entry, or 0 if none is safe")
    on_all = Text("Entry {index} is safe: it's on every server, so every leader has it.")
    guarded = Text(
        "Entry {index} from term {term} is safe. Every majority includes one of {servers}, and they won't vote for a "
        "candidate that lacks it. No leader can change that by repairing their logs."
    )
    at_risk = Text("Entry {index} from term {term} is on {servers} and can be lost.")
    wins_now = Text("{server} lacks it and can win now, with votes from {voters}.")
    not_yet = Text("Every server that can win now has it.")
    repair = Text("{leader} can win, repair {follower}'s log only up to {log}, and crash.")
    wins_then = Text("Then {server}, which lacks the entry, can win with votes from {voters}.")
    lacks = Text("can become leader without entry {index} from term {term}")
    watch = Text("Watch entry {index} get lost")
    caption = Text("{server} is elected and overwrites entry {index} from term {term} on every server that has it.")
    later_caption = Text(
        "A leader repairs part of a log and crashes. Then {server} wins and overwrites entry {index} from term {term}."
    )

    hint_look = Text("Don't count copies yet. Look at the last entry of each log, which determines who can be elected.")
    hint_rule = Text(
        "An entry is safe if every server that can ever win has it. A leader overwrites whatever conflicts with its "
        "log, and a repair that stops halfway can let another server win (§5.4)."
    )
    hint_step = Text("{servers} can win the next election. Find the last index where their logs agree.")
    can_win = Text("can win now")


_COMMON: Final = (TRUSTS_THE_BEST_LOG, WAITS_FOR_ALL)
# The answer is one of a few indices, so a guess is right too often for four of five.
_LEVELS: Final = (
    Level(SafeToApplyTexts.level_1(), _COMMON, needed=7, window=8, occasional=(MAJORITY_IS_COMMITTED,)),
    Level(SafeToApplyTexts.level_2(), (MAJORITY_IS_COMMITTED, *_COMMON), needed=6, window=7),
    Level(
        SafeToApplyTexts.level_3(),
        (ONLY_THE_NEXT_LEADER, *_COMMON),
        needed=6,
        window=7,
        occasional=(MAJORITY_IS_COMMITTED,),
    ),
)
_CANDIDATES: Final = 5
_SEARCHED: Final = 1_000
"""The number of histories that are searched for a rare situation before the generator starts again."""


def _majority_prefix(logs: Logs) -> Terms:
    """Return the longest prefix that a majority has."""
    needed = majority(len(logs))
    return max((log[: sorted(common_length(log, other) for other in logs)[-needed]] for log in logs), key=len)


def _wrong_index(logs: Logs, misconception: Misconception) -> int:
    if misconception is MAJORITY_IS_COMMITTED:
        return len(_majority_prefix(logs))
    if misconception is ONLY_THE_NEXT_LEADER:
        return len(next_leaders_prefix(logs))
    if misconception is TRUSTS_THE_BEST_LOG:
        return len(max(logs, key=log_end))
    return min(common_length(logs[0], log) for log in logs)


def _undisputed_length(logs: Logs) -> int:
    """Return the number of indices before the first one at which two logs have different terms."""
    columns = ({log[at] for log in logs if len(log) > at} for at in range(max(map(len, logs))))
    return sum(1 for _ in takewhile(lambda terms: len(terms) == 1, columns))


def _written(log: Terms) -> str:
    return ",".join(map(str, log))


class SafeToApply(Problem):
    """The logs after a history, and the terms that lose the first entry that is not safe."""

    def __init__(self, history: TermHistory, at_risk: Terms, loss: Sequence[LeadersTerm]) -> None:
        # Counting copies often gives the same answer as looking at the next leader. The loss decides which to name.
        rules = (ONLY_THE_NEXT_LEADER, MAJORITY_IS_COMMITTED) if len(loss) > 1 else (MAJORITY_IS_COMMITTED,)
        self._misconceptions = (*rules, *_COMMON)
        self._history, self._logs, self._at_risk, self._loss = history, history.logs, at_risk, loss
        self._answer = len(at_risk) - 1
        self._demonstration = self._lose_entry()

        self.question = SafeToApplyTexts.question(len(self._logs))
        self.picture = LogsPicture.from_logs(self._logs)
        self.fields = (IndexField(label=SafeToApplyTexts.label(), highest=max(map(len, self._logs))),)
        self.solution = {"answer": self._answer}

    def hints(self) -> Hints:
        texts, winners = SafeToApplyTexts, electable(self._logs)
        marks = tuple(Mark(server_name(each), texts.can_win()) for each in winners)
        return Hints(texts.hint_look(), texts.hint_rule(), texts.hint_step(server_names(winners)), marks)

    def respond_with(self, misconception: Misconception) -> Response:
        return {"answer": _wrong_index(self._logs, misconception)}

    def is_correct(self, response: Response) -> bool:
        return response == self.solution

    def judge(self, response: Response) -> Verdict:
        given = as_number(response["answer"])
        safe = self._explain_safe() if given <= self._answer else ()
        lost = self._explain_loss() if given >= self._answer else ()
        says = SafeToApplyTexts.lacks(index=len(self._at_risk), term=self._at_risk[-1])
        marks = (Mark(server_name(self._loss[-1].leader), says),)
        if given == self._answer:
            return Verdict(True, (*safe, *lost), (self._demonstration,), marks=marks)
        return Verdict(
            False, (*safe, *lost), (self._demonstration,), self.diagnose(response, self._misconceptions), marks
        )

    def _lose_entry(self) -> Demonstration:
        """Run the terms in which the entry is lost, and let the last leader overwrite every copy."""
        run, index = replay(self._history), len(self._at_risk)
        let_clients_time_out(run)
        start, servers = run.position, range(1, len(self._logs) + 1)
        for repair in self._loss[:-1]:
            play_term(run, repair)
        leader = self._loss[-1].leader
        holders = [server for server in servers if has_prefix(run.log(server), self._at_risk)]
        play_term(
            run, LeadersTerm(leader, index - len(run.log(leader)[:index]), dict.fromkeys(holders, index)), crash=False
        )
        kept = _written(run.log(leader)[:index])
        run.do(PAUSE, *(f"expect {server_name(server)}.log = {kept}" for server in holders))
        if run.findings or any(has_prefix(run.log(server), self._at_risk) for server in servers):
            raise ScriptFailedError(f"the simulator does not confirm that entry {index} is lost:\n{run.script}")
        text = SafeToApplyTexts.later_caption if len(self._loss) > 1 else SafeToApplyTexts.caption
        caption = text(server=server_name(leader), index=index, term=self._at_risk[-1])
        return run.demonstration(SafeToApplyTexts.watch(index), caption, start)

    def _holders(self, prefix: Terms) -> list[ServerId]:
        return [server for server, log in enumerate(self._logs, 1) if has_prefix(log, prefix)]

    def _explain_safe(self) -> tuple[str, ...]:
        if not (safe := self._at_risk[:-1]):
            return ()
        if len(self._holders(safe)) == len(self._logs):
            return (SafeToApplyTexts.on_all(len(safe)),)
        guards = server_names(find_guards(self._logs, safe))
        return (SafeToApplyTexts.guarded(index=len(safe), term=safe[-1], servers=guards),)

    def _explain_loss(self) -> tuple[str, ...]:
        *repairs, last = self._loss
        holders = server_names(self._holders(self._at_risk))
        sentences = [SafeToApplyTexts.at_risk(index=len(self._at_risk), term=self._at_risk[-1], servers=holders)]
        if repairs:
            sentences.append(SafeToApplyTexts.not_yet())
        logs = self._logs
        for repair in repairs:
            logs = repair.apply(logs, 0)
            [follower] = repair.replicated
            leader, log = server_name(repair.leader), _written(logs[follower - 1])
            sentences.append(SafeToApplyTexts.repair(leader=leader, follower=server_name(follower), log=log))
        voters = [server for server, log in enumerate(logs, 1) if log_end(log) <= log_end(logs[last.leader - 1])]
        text = SafeToApplyTexts.wins_then if repairs else SafeToApplyTexts.wins_now
        return *sentences, text(server=server_name(last.leader), voters=server_names(voters))


def search(
    random: SeededRandom,
    number: int,
    size: int,
    *,
    trap: bool,
    overwritten: bool,
    on_all: bool,
    disputed: bool,
    lowest: int = 0,
) -> Problem | None:
    """Search for logs with exactly these features.

    In a `trap`, only a leader after the next one can lose an entry. `overwritten` means that an entry on a majority is
    not safe, `on_all` that all servers have every safe entry, and `disputed` that some log conflicts with a safe one.
    The answer is at least `lowest`.
    """
    exposed = [TRUSTS_THE_BEST_LOG, WAITS_FOR_ALL, *([MAJORITY_IS_COMMITTED] if overwritten else [])]

    def fits(history: TermHistory) -> bool:
        logs = history.logs
        if len(set(logs)) < min(size, number + 2, 4):
            return False
        safe = len(safe_prefix(logs))
        return (
            (len(next_leaders_prefix(logs)) > safe) == trap
            and (len(_majority_prefix(logs)) > safe) == overwritten
            and max(map(len, logs)) > max(safe, 3)
            and safe >= lowest
            and (not disputed or _undisputed_length(logs) < safe)
            and (not on_all or _wrong_index(logs, WAITS_FOR_ALL) == safe)
        )

    def count_flaws(history: TermHistory) -> int:
        return count_ambiguities(len(safe_prefix(history.logs)), [_wrong_index(history.logs, each) for each in exposed])

    if number == 3:
        histories = contested_histories(random, size, range(4, 9), agreed=random.between(0, 4))
    else:
        histories = random_histories(random, size, range(number + 1, 3 * number + 2), 5 + number)
    fitting = filter(fits, islice(histories, _SEARCHED))
    if (first := next(fitting, None)) is None:
        return None
    history = first if trap or on_all else select(chain([first], islice(fitting, _CANDIDATES)), count_flaws)
    safe = safe_prefix(history.logs)
    # At most one entry at the next index can be safe, and it would be the one with the most copies.
    following = Counter(log[: len(safe) + 1] for log in history.logs if has_prefix(log, safe) and log != safe)
    if not following:
        return None
    [(at_risk, _)] = following.most_common(1)
    loss = find_loss(history.logs, at_risk)
    return None if loss is None else SafeToApply(history, at_risk, loss)


def generate(random: SeededRandom, number: int, *, first_overwriting_level: int = 1) -> Problem:
    """Generate a problem. Below `first_overwriting_level`, no entry is meant to be overwritten."""
    # Each wrong rule is sometimes allowed to work, so that choosing the surprising answer is no strategy either.
    trap = number == 3 and random.happens(50)
    overwritten = trap or (number >= first_overwriting_level and random.happens((55, 60, 40)[number - 1]))
    # Otherwise the answer is nearly always the index before the first conflict.
    disputed = not trap and (number == 3 or random.happens(60))
    on_all = number == 1 and not disputed and not overwritten and random.happens(30)
    # Short safe prefixes are the most common, so a friend's answer would fit too often.
    lowest = random.pick((0, 0, 3, 4)) if number == 2 else 0
    # The few terms of level 1 cannot give both features.
    depth = max(number, 2) if overwritten and disputed else number
    # A failed search keeps the features, so that rare ones are as frequent as intended.
    while True:
        size = random.pick((3, 5, 5)) if number < 3 else 5
        if problem := search(
            random, depth, size, trap=trap, overwritten=overwritten, on_all=on_all, disputed=disputed, lowest=lowest
        ):
            return problem


TYPE: Final = ProblemType(
    name="safe-to-apply",
    title=SafeToApplyTexts.title(),
    summary=SafeToApplyTexts.summary(),
    outcomes=(2, 3),
    scenario="only-your-own-term",
    order=40,
    levels=_LEVELS,
    generate=generate,
)
