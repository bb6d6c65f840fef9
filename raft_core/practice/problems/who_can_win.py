"""The student clicks every server that could win the next election (5.4.1)."""

from collections.abc import Iterator, Sequence
from itertools import islice
from typing import Final

from raft_core.explore.seeded_random import SeededRandom
from raft_core.ids import NOBODY, ServerId, server_name, server_names, server_number
from raft_core.messages import RequestVote
from raft_core.node import Node
from raft_core.phrase import Text, Texts
from raft_core.practice.fields import Response, ServersField, as_names
from raft_core.practice.histories import (
    TermHistory,
    electable,
    hold_election,
    let_clients_time_out,
    nodes_with,
    random_histories,
    replay,
)
from raft_core.practice.misconceptions.declaration import HarmTexts
from raft_core.practice.misconceptions.elections import (
    COMPARES_LAST_TERMS,
    COMPARES_LENGTHS,
    HALF_IS_A_MAJORITY,
    IGNORES_LOGS,
    ONLY_THE_BEST_WINS,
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
from raft_core.rules import RAFT, Rules
from raft_core.variant import rules_for


class WhoCanWinTexts(Texts):
    """The texts of `who-can-win`."""

    title = Text("Who can win?")
    summary = Text("Find every server that could become the next leader.")
    level_1 = Text("Five servers and short logs: compare the last entries.")
    level_2 = Text("Five servers, after several leader changes.")
    level_3 = Text("Six or seven servers, after many leader changes.")
    question = Text(
        "The leader has crashed and restarted, and all {count} servers are followers. "
        "Which of them could win the next election?"
    )
    label = Text("Select every server that could win")
    can_win = Text("can win: {votes} of {count} would vote for it")
    cannot_win = Text("can't win: only {votes} of {count} would vote for it")
    rule = Text(
        "A candidate needs {needed} of the {count} votes, including its own. Another server grants its vote unless its "
        "own log has a later last term, or the same last term and more entries."
    )
    wins = Text("{server} can win: {voters} would vote for it, and it needs {needed} votes.")
    loses = Text("{server} can't win: only {voters} would vote for it, and it needs {needed} votes.")
    refusal = Text("{server} doesn't get {voter}'s vote, because {reason}.")
    watch_win = Text("Watch {server} win")
    watch_loss = Text("Watch {server} lose")
    caption = Text("{server} times out and asks every server for its vote.")
    harm_caption = Text("These servers follow your rule. {server} wins even though it lacks a committed entry.")

    hint_look = Text("Only the last entry of each log matters: its term, and then its index.")
    hint_step = Text("Count the votes for one server at a time. {count}")


_COMMON: Final = (COMPARES_LENGTHS, COMPARES_LAST_TERMS, IGNORES_LOGS, ONLY_THE_BEST_WINS)
_LEVELS: Final = (
    Level(WhoCanWinTexts.level_1(), _COMMON),
    Level(WhoCanWinTexts.level_2(), _COMMON),
    Level(WhoCanWinTexts.level_3(), (*_COMMON, HALF_IS_A_MAJORITY)),
)
SIZES: Final = ((5,), (5,), (6, 6, 6, 7))
"""Among three servers, the winners are nearly always one of three pairs, which is too easy to guess."""
_TERMS: Final = (range(2, 4), range(4, 7), range(4, 9))
_MAX_ENTRIES: Final = (4, 6, 8)
CANDIDATES: Final = 80
_RARE_CANDIDATES: Final = (8, 16, 40)
_WRONG_RULES: Final = {each: rules_for((each.variant,)) for each in _LEVELS[2].misconceptions if each.variant}


def _request(candidate: Node) -> RequestVote:
    log = candidate.log
    return RequestVote(candidate.id, NOBODY, candidate.current_term + 1, log.last_index, log.last_term, False)


def _voters(nodes: list[Node], candidate: Node, rules: Rules = RAFT) -> list[ServerId]:
    request, grants = _request(candidate), rules.may_grant_vote.holds
    return [voter.id for voter in nodes if grants(voter, request)]


def _winners(nodes: list[Node], misconception: Misconception | None = None) -> list[ServerId]:
    """Return the servers that get enough votes under Raft's rules, or under a wrong rule."""
    if misconception is ONLY_THE_BEST_WINS:
        return [node.id for node in nodes if len(_voters(nodes, node)) == len(nodes)]
    rules = RAFT if misconception is None else _WRONG_RULES[misconception]
    needed = rules.quorum.pick(nodes[0], tuple(node.id for node in nodes))
    return [node.id for node in nodes if len(_voters(nodes, node, rules)) >= needed]


class WhoCanWin(Problem):
    """The logs after a history, and the result of an election for each candidate."""

    def __init__(self, history: TermHistory, level: Level) -> None:
        self._misconceptions = level.misconceptions
        self._nodes = nodes_with(history.logs)
        self._run = replay(history)
        let_clients_time_out(self._run)
        # Asking every server is a candidate's best case, so one election each is a complete search.
        self._elections = {node.id: self._run.fork() for node in self._nodes}
        self._winners = [server for server, run in self._elections.items() if hold_election(run, server)]
        if self._winners != _winners(self._nodes):
            raise ScriptFailedError(f"the elections do not confirm the winners of {history.logs}")
        for server, run in self._elections.items():
            run.do(PAUSE, f"expect leader = {server_name(server) if server in self._winners else 'none'}")

        self.question = WhoCanWinTexts.question(len(self._nodes))
        self.picture = LogsPicture.from_logs(history.logs)
        names = tuple(node.name for node in self._nodes)
        self.fields = (ServersField(label=WhoCanWinTexts.label(), options=names, minimum=1),)
        self.solution = {"answer": [server_name(server) for server in self._winners]}

    def hints(self) -> Hints:
        rule = WhoCanWinTexts.rule(needed=self._needed, count=len(self._nodes))
        step = WhoCanWinTexts.hint_step(self._explain(1)[0])
        return Hints(WhoCanWinTexts.hint_look(), rule, step, (self._mark(self._nodes[0]),))

    def respond_with(self, misconception: Misconception) -> Response:
        return {"answer": [server_name(server) for server in _winners(self._nodes, misconception)]}

    def is_correct(self, response: Response) -> bool:
        return response == self.solution

    def judge(self, response: Response) -> Verdict:
        chosen = {server_number(name) for name in as_names(response["answer"])}
        extra, missed = sorted(chosen.difference(self._winners)), sorted(set(self._winners) - chosen)
        marks = tuple(self._mark(node) for node in self._nodes)
        if not extra and not missed:
            closest = min(self._winners, key=lambda server: len(_voters(self._nodes, self._nodes[server - 1])))
            rule = WhoCanWinTexts.rule(needed=self._needed, count=len(self._nodes))
            return Verdict(True, (rule, *self._explain(closest)), (self._show(closest),), marks=marks)
        server = (extra or missed)[0]
        misconception = self.diagnose(response, self._misconceptions)
        demonstrations = (self._show(server), *self._show_harm(misconception, extra))
        return Verdict(False, self._explain(server, misconception), demonstrations, misconception, marks)

    @property
    def _needed(self) -> int:
        return len(self._nodes) // 2 + 1

    def _mark(self, node: Node) -> Mark:
        text = WhoCanWinTexts.can_win if node.id in self._winners else WhoCanWinTexts.cannot_win
        return Mark(node.name, text(votes=len(_voters(self._nodes, node)), count=len(self._nodes)))

    def _explain(self, server: ServerId, misconception: Misconception | None = None) -> tuple[str, ...]:
        """Count a candidate's votes. If it loses, add the reason for a refusal that the student did not expect."""
        candidate = self._nodes[server - 1]
        voters = _voters(self._nodes, candidate)
        text = WhoCanWinTexts.wins if server in self._winners else WhoCanWinTexts.loses
        count = text(server=candidate.name, voters=server_names(voters), needed=self._needed)
        if server in self._winners:
            return (count,)
        refusing = [node for node in self._nodes if node.id not in voters]
        rules = _WRONG_RULES.get(misconception, RAFT) if misconception else RAFT
        expected = _voters(self._nodes, candidate, rules)
        voter = min(refusing, key=lambda node: (node.id not in expected, node.log.last_term, node.log.last_index))
        reason = RAFT.may_grant_vote.explain(voter, _request(candidate)).clauses[-1].says
        return count, WhoCanWinTexts.refusal(voter=voter.name, server=candidate.name, reason=reason)

    def _show(self, server: ServerId) -> Demonstration:
        name = server_name(server)
        title = WhoCanWinTexts.watch_win if server in self._winners else WhoCanWinTexts.watch_loss
        return self._elections[server].demonstration(title(name), WhoCanWinTexts.caption(name), self._run.position)

    def _show_harm(self, misconception: Misconception | None, extra: list[ServerId]) -> tuple[Demonstration, ...]:
        """Elect a wrongly chosen server under the student's rule, if that loses a committed entry in these logs."""
        if misconception is None or misconception.harm is None:
            return ()
        for server in extra:
            run = self._run.fork()
            run.do(f"set variant={misconception.variant}")
            if hold_election(run, server) and run.attempt("expect violated.leader_completeness"):
                run.do(PAUSE)
                caption = WhoCanWinTexts.harm_caption(server_name(server))
                return (run.demonstration(HarmTexts.watch(), caption, self._run.position),)
        return (misconception.harm,)


def _sums_mislead(history: TermHistory) -> bool:
    """Return whether some server that cannot win has a higher sum of terms than one that can."""
    winners = electable(history.logs)
    sums = dict(enumerate(map(sum, history.logs), 1))
    return any(total > min(sums[each] for each in winners) for server, total in sums.items() if server not in winners)


def choose_exposed(random: SeededRandom, level: Level, size: int) -> list[Misconception]:
    """Choose the wrong rules that must fail in a problem."""
    # Each wrong rule is sometimes allowed to work, so that choosing the surprising answer is no strategy either.
    exposed = [each for each in level.misconceptions if random.happens(75)]
    return [each for each in exposed if size % 2 == 0 or each is not HALF_IS_A_MAJORITY]


def varied_histories(random: SeededRandom, number: int, size: int) -> Iterator[TermHistory]:
    """Yield histories in which most logs differ."""
    histories = random_histories(random, size, _TERMS[number - 1], _MAX_ENTRIES[number - 1])
    return (history for history in histories if len(set(history.logs)) >= min(size, 4))


def count_unclear_rules(history: TermHistory, exposed: Sequence[Misconception]) -> int:
    """Count the wrong rules that these logs do not tell apart."""
    nodes = nodes_with(history.logs)
    return count_ambiguities(tuple(electable(history.logs)), [tuple(_winners(nodes, each)) for each in exposed])


def _generate(random: SeededRandom, number: int) -> Problem:
    level, size = _LEVELS[number - 1], random.pick(SIZES[number - 1])
    exposed, histories = choose_exposed(random, level, size), varied_histories(random, number, size)

    def count_flaws(history: TermHistory) -> int:
        # Accepting half of the votes adds one winner, as a wrong comparison of the logs often does.
        pairs = [(HALF_IS_A_MAJORITY, each) for each in (COMPARES_LENGTHS, COMPARES_LAST_TERMS) if size % 2 == 0]
        return count_unclear_rules(history, exposed) + sum(count_unclear_rules(history, pair) for pair in pairs)

    if random.happens(58 if number < 3 else 40):
        candidates = islice(filter(_sums_mislead, histories), _RARE_CANDIDATES[number - 1])
    else:
        candidates = islice(histories, CANDIDATES)
    return WhoCanWin(select(candidates, count_flaws), level)


TYPE: Final = ProblemType(
    name="who-can-win",
    title=WhoCanWinTexts.title(),
    summary=WhoCanWinTexts.summary(),
    outcomes=(3,),
    scenario="the-election-restriction",
    order=20,
    levels=_LEVELS,
    generate=_generate,
)
