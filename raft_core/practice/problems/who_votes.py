"""The student clicks every server that grants a RequestVote (Figure 2)."""

from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from itertools import islice
from typing import Final

from raft_core.explore.seeded_random import SeededRandom
from raft_core.ids import NOBODY, ServerId, server_name, server_names, server_number
from raft_core.messages import RequestVoteReply
from raft_core.phrase import Text, Texts
from raft_core.practice.fields import Response, ServersField, as_names
from raft_core.practice.histories import TermHistory, Terms, let_clients_time_out, log_end, random_histories, replay
from raft_core.practice.misconceptions.durability import FORGETS_VOTE
from raft_core.practice.misconceptions.elections import (
    COMPARES_LAST_TERMS,
    COMPARES_LENGTHS,
    GRANTS_OLD_TERM,
    IGNORES_LOGS,
    KEEPS_OLD_VOTE,
    REFUSES_REPEATED_REQUEST,
    VOTES_TWICE,
)
from raft_core.practice.pictures import Fact, LogRow, LogsPicture, MessageCard
from raft_core.practice.problem import (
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
from raft_core.practice.recorder import PAUSE, Recorder, ScriptFailedError


class WhoVotesTexts(Texts):
    """The texts of `who-votes`."""

    title = Text("Who votes?")
    summary = Text("Find every server that grants a candidate's vote request.")
    level_1 = Text("A new term: compare the logs.")
    level_2 = Text("Two candidates in one term, and requests that arrive twice.")
    level_3 = Text("Seven servers in different terms, and restarts.")
    question = Text("This RequestVote from {candidate} now reaches every other server. Which of them grant it?")
    restart_question = Text(
        "{server} crashes in the state shown, and restarts. "
        "Then this RequestVote from {candidate} reaches every other server. Which of them grant it?"
    )
    label = Text("Select every server that grants its vote, if any")
    candidate = Text("candidate")
    nobody = Text("No server grants the request.")
    granted_by = Text("The request is granted by {servers}.")
    grants = Text("{server} grants its vote, because {reason}.")
    refuses = Text("{server} refuses, because {reason}.")
    grants_mark = Text("grants: {reason}")
    refuses_mark = Text("refuses: {reason}")
    later_term = Text("it's already in term {term}")
    voted = Text("it has voted for {other} in this term")
    voted_for_itself = Text("it has voted for itself in this term")
    remembers = Text("it has voted for {other} in this term, and votedFor is on disk")
    later_entry = Text("its last entry has term {own}, which is later than lastLogTerm {theirs}")
    longer_log = Text("its log has the same last term and is longer")
    repeated = Text("it has already voted for this candidate in this term")
    new_term = Text("the new term clears its vote, and the candidate's log is at least as up to date")
    free = Text("it hasn't voted, and the candidate's log is at least as up to date")
    later_term_wins = Text(
        "The last terms are compared first: lastLogTerm {theirs} is later than {server}'s last term, {own}, "
        "so it doesn't matter which log is longer."
    )
    same_last_term = Text("Both logs end in term {term}, and the candidate's log is at least as long.")
    watch = Text("Watch the servers vote")
    caption = Text("The request from {candidate} reaches one server after another. Watch their terms and votes.")

    hint_look = Text(
        "For each server, look at currentTerm first, then at votedFor, and finally at the last entry in its log."
    )
    hint_rule = Text(
        "A server refuses an earlier term, and a later term clears its vote. It grants the request unless it has voted "
        "for someone else in that term or has a more up-to-date log (a later last term, or the same last term and "
        "more entries). See Figure 2."
    )
    hint_step = Text("Take the servers one at a time. {decision}")


_ABOUT_VOTES: Final = (COMPARES_LENGTHS, KEEPS_OLD_VOTE, VOTES_TWICE, REFUSES_REPEATED_REQUEST)
_ABOUT_LOGS: Final = (COMPARES_LAST_TERMS, IGNORES_LOGS)
_LEVELS: Final = (
    Level(WhoVotesTexts.level_1(), (COMPARES_LENGTHS, *_ABOUT_LOGS, KEEPS_OLD_VOTE)),
    Level(WhoVotesTexts.level_2(), _ABOUT_VOTES, occasional=_ABOUT_LOGS),
    Level(WhoVotesTexts.level_3(), (*_ABOUT_VOTES, GRANTS_OLD_TERM), occasional=(FORGETS_VOTE, *_ABOUT_LOGS)),
)
_SIZES: Final = (5, 5, 7)
_TERMS: Final = (range(2, 6), range(2, 6), range(3, 7))
_MAX_ENTRIES: Final = 6
_CANDIDATES: Final = 250


@dataclass(frozen=True)
class _State:
    """The persistent state of a server, and whether it restarts before the request arrives."""

    term: int
    voted_for: ServerId
    log: Terms
    restarts: bool = False


@dataclass(frozen=True)
class _Campaign:
    """A server that times out until it is in `term`, and the servers that its last request has reached."""

    candidate: ServerId
    term: int
    reached: tuple[ServerId, ...]


@dataclass(frozen=True)
class _Plan:
    """A history, followed by undecided elections. The problem is about the request of the first one."""

    history: TermHistory
    campaigns: tuple[_Campaign, ...]
    restarting: ServerId

    def states(self) -> dict[ServerId, _State]:
        """Predict the state of each server after the campaigns."""
        history = self.history
        before = TermHistory.from_terms(len(history.logs), history.terms[:-1]).logs
        leader = history.terms[-1].leader
        states = {
            server: _State(len(history.terms), leader if log_end(old) <= log_end(before[leader - 1]) else NOBODY, log)
            for server, (old, log) in enumerate(zip(before, history.logs, strict=True), 1)
        }
        for each in self.campaigns:
            asking = states[each.candidate] = _State(each.term, each.candidate, states[each.candidate].log)
            for server in each.reached:
                vote = each.candidate if _grants(states[server], asking) else NOBODY
                states[server] = _State(each.term, vote, states[server].log, server == self.restarting)
        return states


def _grants(voter: _State, candidate: _State, mistake: Misconception | None = None) -> bool:
    """Decide a request by Figure 2, or by a wrong rule."""
    if candidate.term < voter.term and mistake is not GRANTS_OLD_TERM:
        return False
    vote = NOBODY if candidate.term > voter.term and mistake is not KEEPS_OLD_VOTE else voter.voted_for
    if voter.restarts and mistake is FORGETS_VOTE:
        vote = NOBODY
    if vote == candidate.voted_for and mistake is REFUSES_REPEATED_REQUEST:
        return False
    if vote not in (NOBODY, candidate.voted_for) and mistake is not VOTES_TWICE:
        return False
    theirs, own = log_end(candidate.log), log_end(voter.log)
    if mistake is COMPARES_LENGTHS:
        return theirs[1] >= own[1]
    if mistake is COMPARES_LAST_TERMS:
        return theirs[0] >= own[0]
    return mistake is IGNORES_LOGS or theirs >= own


def _voters(
    states: Mapping[ServerId, _State], candidate: ServerId, mistake: Misconception | None = None
) -> tuple[ServerId, ...]:
    asking = states[candidate]
    return tuple(server for server, state in states.items() if server != candidate and _grants(state, asking, mistake))


def _play(plan: _Plan) -> Recorder:
    """Run a plan. Afterwards only the first candidate's request is in flight, once to each server."""
    run = replay(plan.history)
    let_clients_time_out(run)
    candidate = plan.campaigns[0].candidate
    for each in plan.campaigns:
        name = server_name(each.candidate)
        while run.node(each.candidate).current_term < each.term:
            _drop_requests(run, each.candidate)
            run.do(PAUSE, f"timeout {name}")
        for server in each.reached:
            if each.candidate == candidate:
                run.do(f"duplicate {name}>{server_name(server)}")
            run.deliver(each.candidate, server)
            run.do(f"drop {server_name(server)}>{name}")
        if each.candidate != candidate:
            _drop_requests(run, each.candidate)
    return run


def _drop_requests(run: Recorder, source: ServerId) -> None:
    for target in sorted({each.message.target for each in run.world.flights() if each.message.source == source}):
        run.do(f"drop {server_name(source)}>{server_name(target)} all")


class WhoVotes(Problem):
    """The servers in the middle of an election, and their replies to one request."""

    def __init__(self, plan: _Plan, level: Level) -> None:
        self._misconceptions = level.recognised
        self._candidate = candidate = plan.campaigns[0].candidate
        self._run = run = _play(plan)
        self._start = run.position
        nodes = [each.node for each in run.world.members()]
        self._states = {
            node.id: _State(node.current_term, node.voted_for, run.log(node.id), node.id == plan.restarting)
            for node in nodes
        }
        self._voters = _voters(self._states, candidate)
        others = [server for server in self._states if server != candidate]

        name, asking = server_name(candidate), self._states[candidate]
        last_term, last_index = log_end(asking.log)
        request = {"term": asking.term, "lastLogIndex": last_index, "lastLogTerm": last_term}
        rows = tuple(
            LogRow(
                node.name,
                run.log(node.id),
                WhoVotesTexts.candidate() if node.role_name == "candidate" else "",
                (Fact("currentTerm", node.current_term), Fact("votedFor", server_name(node.voted_for))),
            )
            for node in nodes
        )
        self.question = WhoVotesTexts.question(name)
        self.picture = LogsPicture(rows, MessageCard("RequestVote", name, tuple(map(Fact, request, request.values()))))
        self.fields = (ServersField(label=WhoVotesTexts.label(), options=tuple(map(server_name, others))),)
        self.solution = {"answer": [server_name(server) for server in self._voters]}

        if plan.restarting != NOBODY:
            restarting = server_name(plan.restarting)
            self.question = WhoVotesTexts.restart_question(server=restarting, candidate=name)
            run.do(PAUSE, f"crash {restarting}", PAUSE, f"restart {restarting}")
        for server in others:
            run.do(PAUSE)
            run.deliver(candidate, server)
            voted = f"{server_name(server)}.voted_for = {name}"
            run.do(f"expect {voted}" if server in self._voters else f"expect not {voted}")
        run.do(PAUSE)
        replies = [each.message for each in run.world.flights()]
        granted = {each.source for each in replies if isinstance(each, RequestVoteReply) and each.vote_granted}
        if granted != set(self._voters) or self._states != plan.states():
            raise ScriptFailedError(f"the simulator does not confirm {plan}:\n{run.script}")

    def hints(self) -> Hints:
        server = next(each for each in self._states if each != self._candidate)
        step = WhoVotesTexts.hint_step(self._explain(server))
        return Hints(WhoVotesTexts.hint_look(), WhoVotesTexts.hint_rule(), step, (self._mark(server),))

    def respond_with(self, misconception: Misconception) -> Response:
        return {"answer": [server_name(server) for server in _voters(self._states, self._candidate, misconception)]}

    def is_correct(self, response: Response) -> bool:
        return response == self.solution

    def judge(self, response: Response) -> Verdict:
        others = [server for server in self._states if server != self._candidate]
        marks = tuple(self._mark(server) for server in others)
        caption = WhoVotesTexts.caption(server_name(self._candidate))
        shown = self._run.demonstration(WhoVotesTexts.watch(), caption, self._start)
        chosen = {server_number(name) for name in as_names(response["answer"])}
        if not (wrong := sorted(chosen.symmetric_difference(self._voters))):
            result = WhoVotesTexts.granted_by(server_names(self._voters)) if self._voters else WhoVotesTexts.nobody()
            refusals = (self._explain(server) for server in others if server not in self._voters)
            return Verdict(True, (result, *refusals), (shown,), marks=marks)
        misconception = self.diagnose(response, self._misconceptions)
        harm = (misconception.harm,) if misconception is not None and misconception.harm is not None else ()
        says = (self._explain(wrong[0]), *self._compare_logs(wrong[0]))
        return Verdict(False, says, (shown, *harm), misconception, marks)

    def _compare_logs(self, server: ServerId) -> tuple[str, ...]:
        """Explain why the candidate's log is up to date enough for a server that votes for it now."""
        voter, asking = self._states[server], self._states[self._candidate]
        if (
            server not in self._voters
            or not voter.log
            or (voter.term, voter.voted_for) == (asking.term, self._candidate)
        ):
            return ()
        own, theirs = log_end(voter.log)[0], log_end(asking.log)[0]
        if own == theirs:
            return (WhoVotesTexts.same_last_term(own),)
        return (WhoVotesTexts.later_term_wins(theirs=theirs, server=server_name(server), own=own),)

    def _mark(self, server: ServerId) -> Mark:
        text = WhoVotesTexts.grants_mark if server in self._voters else WhoVotesTexts.refuses_mark
        return Mark(server_name(server), text(self._reason(server)))

    def _explain(self, server: ServerId) -> str:
        text = WhoVotesTexts.grants if server in self._voters else WhoVotesTexts.refuses
        return text(server=server_name(server), reason=self._reason(server))

    def _reason(self, server: ServerId) -> str:
        """Describe the check of Figure 2 that decides a server's reply."""
        voter, asking = self._states[server], self._states[self._candidate]
        if voter.term > asking.term:
            return WhoVotesTexts.later_term(voter.term)
        if voter.term == asking.term and voter.voted_for != NOBODY:
            if voter.voted_for == self._candidate:
                return WhoVotesTexts.repeated()
            if voter.voted_for == server:
                return WhoVotesTexts.voted_for_itself()
            return (WhoVotesTexts.remembers if voter.restarts else WhoVotesTexts.voted)(server_name(voter.voted_for))
        if server in self._voters:
            return WhoVotesTexts.free() if voter.voted_for == NOBODY else WhoVotesTexts.new_term()
        own, theirs = log_end(voter.log)[0], log_end(asking.log)[0]
        return WhoVotesTexts.later_entry(own=own, theirs=theirs) if own > theirs else WhoVotesTexts.longer_log()


def _random_plans(random: SeededRandom, number: int, restart: bool) -> Iterator[_Plan]:
    """Yield plans with one campaign at level 1, a rival in the same term at level 2, and a later one at level 3."""
    size = _SIZES[number - 1]
    for history in random_histories(random, size, _TERMS[number - 1], _MAX_ENTRIES):
        if len(set(history.logs)) < 3:
            continue
        for _ in range(3):
            servers = random.shuffled(range(1, size + 1))
            # Each of the other servers has received the request of at most one candidate.
            heard = {server: random.below(number + 1) for server in servers[number:]} if number > 1 else {}
            terms = [len(history.terms) + step for step in (1, 1, 2)[:number]]
            campaigns = (
                _Campaign(servers[place], term, tuple(server for server in heard if heard[server] == place))
                for place, term in enumerate(terms)
            )
            rivals_voters = (server for server in heard if heard[server] == 1)
            yield _Plan(history, tuple(campaigns), next(rivals_voters, NOBODY) if restart else NOBODY)


def _generate(random: SeededRandom, number: int) -> Problem:
    level = _LEVELS[number - 1]
    # Each wrong rule is sometimes allowed to work, so that choosing the surprising answer is no strategy either.
    exposed = [each for each in level.misconceptions if random.happens(75)]
    working = random.shuffled([each for each in level.misconceptions if each not in exposed])[:1]
    if COMPARES_LAST_TERMS in level.occasional and random.happens(65):
        exposed.append(COMPARES_LAST_TERMS)
    restart = number == 3 and random.happens(75)
    if restart:
        exposed.append(FORGETS_VOTE)

    def count_flaws(plan: _Plan) -> int:
        states, candidate = plan.states(), plan.campaigns[0].candidate
        if not states[candidate].log:
            return 100
        right = _voters(states, candidate)
        failing = sum(_voters(states, candidate, each) != right for each in working)
        return 2 * failing + count_ambiguities(right, [_voters(states, candidate, each) for each in exposed])

    return WhoVotes(select(islice(_random_plans(random, number, restart), _CANDIDATES), count_flaws), level)


TYPE: Final = ProblemType(
    name="who-votes",
    title=WhoVotesTexts.title(),
    summary=WhoVotesTexts.summary(),
    outcomes=(3,),
    scenario="an-election",
    order=10,
    levels=_LEVELS,
    generate=_generate,
)
