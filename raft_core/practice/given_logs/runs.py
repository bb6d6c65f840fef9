"""Planned terms as runs of the simulator, with a sentence for each term."""

from collections.abc import Sequence
from dataclasses import dataclass

from raft_core.ids import ServerId, server_name
from raft_core.phrase import Text, Texts, listed, span
from raft_core.practice.futures import has_prefix
from raft_core.practice.given_logs.search import Plan, UndecidedError, WantedState
from raft_core.practice.histories import SETTINGS, LeadersTerm, Logs, Terms, append_entries, replicate_together
from raft_core.practice.recorder import PAUSE, Recorder
from raft_core.script.words import MAX_DIRECTIVES
from raft_core.sim.scenario import ServerStart


class StoryTexts(Texts):
    """The sentences that describe the terms of a run."""

    passes = Text("{server} starts an election for term {term}, but no log changes in that term.")
    pass_by = Text("{server} starts elections for terms {first} to {last}, but no log changes in those terms.")
    leads = Text("{server} wins term {term} (votes: {voters}), {appends}, and {copies}.")
    appends = Text("appends {count:entry|entries} at {indices}")
    appends_nothing = Text("appends nothing")
    copies = Text("copies its log {copies}")
    copies_nothing = Text("doesn't copy its log to anyone")
    copy = Text("to {servers} up to index {index}")
    all_servers = Text("all servers")
    overwrites = Text("{copies}, which overwrites entries on {servers}")


@dataclass(frozen=True)
class Caption:
    """The sentence about a term, whose steps come after `position`."""

    term: int
    position: int
    time_us: int
    says: str


@dataclass(frozen=True)
class CaptionedRun:
    """A script that the simulator has run, its captions, and the logs at its end."""

    script: str
    story: tuple[Caption, ...]
    logs: Logs


def run_to_goal(goal: WantedState, plan: Plan) -> CaptionedRun:
    """Run a plan from empty logs. Raises ScriptFailedError unless it ends in the goal's logs and current terms."""
    player = _Player([ServerStart(server, 0) for server in range(1, len(goal.terms) + 1)])
    for term in sorted({*plan, *goal.terms} - {0}):
        servers = [server for server, last in enumerate(goal.terms, 1) if last >= term]
        if term in plan:
            player.lead(term, plan[term], servers)
        else:
            player.pass_terms(term, servers[-1], servers)
    return player.finish(goal)


def run_onwards(starts: Sequence[ServerStart], terms: Sequence[LeadersTerm]) -> CaptionedRun:
    """Run further terms from given logs. Raises ScriptFailedError unless the simulator confirms their result."""
    player, logs, term = _Player(starts), tuple(start.log for start in starts), max(start.term for start in starts)
    for leadership in terms:
        term += 1
        player.lead(term, leadership, [start.server for start in starts])
        logs = leadership.apply(logs, term)
    return player.finish(WantedState(logs, (term,) * len(starts)))


def list_servers(servers: Sequence[ServerId]) -> str:
    """Return a phrase such as "S1, S2 and S3"."""
    return listed([server_name(server) for server in servers])


class _Player:
    """A cluster that runs one term at a time. The messages that are in flight at the end of a term are lost."""

    def __init__(self, starts: Sequence[ServerStart]) -> None:
        self._servers = [start.server for start in starts]
        lines = [f"cluster {' '.join(map(server_name, self._servers))} {SETTINGS}"]
        for start in starts:
            if start.term:
                log = f" log={_format_log(start.log)}" if start.log else ""
                lines.append(f"server {server_name(start.server)} term={start.term}{log}")
        self._run = Recorder("\n".join(lines))
        self._story: list[Caption] = []

    def pass_terms(self, last: int, candidate: ServerId, servers: Sequence[ServerId] = ()) -> None:
        """Let a candidate time out until it is in term `last`. Only its last requests arrive, and only at `servers`."""
        run, name = self._run, server_name(candidate)
        first = run.node(candidate).current_term + 1
        if first > last:
            return
        says = StoryTexts.pass_by(server=name, first=first, last=last)
        if first == last:
            says = StoryTexts.passes(server=name, term=last)
        self._story.append(Caption(first, run.position, run.now_us, says))
        run.do(PAUSE)
        for _ in range(first, last):
            self._time_out(candidate)
        run.drop_messages()
        self._request_votes(candidate, servers)
        run.drop_messages()

    def lead(self, term: int, leadership: LeadersTerm, servers: Sequence[ServerId]) -> None:
        """Run a term in which only `servers` take part."""
        run, leader = self._run, leadership.leader
        self.pass_terms(term - 1, leader)
        position, time_us, before = run.position, run.now_us, self._logs()
        run.do(PAUSE)
        self._request_votes(leader, servers)
        run.do(PAUSE)
        for server in servers:
            if server != leader:
                run.deliver(server, leader, "RequestVoteReply")
        append_entries(run, leader, leadership.appended)
        replicate_together(run, leader, leadership.replicated)
        run.do(PAUSE)
        run.drop_messages()
        length, count = len(before[leader - 1]), leadership.appended
        appends = StoryTexts.appends(count=count, indices=span(length + 1, length + count))
        says = StoryTexts.leads(
            server=server_name(leader),
            term=term,
            voters=_name_servers([each for each in servers if run.node(each).voted_for == leader], len(before)),
            appends=appends if count else StoryTexts.appends_nothing(),
            copies=_describe_copies(leadership, before, self._logs()),
        )
        self._story.append(Caption(term, position, time_us, says))

    def finish(self, goal: WantedState) -> CaptionedRun:
        """Check the result, and return the run. Raises UndecidedError if it is too long for a script."""
        run = self._run
        # Messages arrive by themselves again, so that the learner can continue from here.
        run.do("set network=auto")
        for server, (log, term) in enumerate(zip(goal.logs, goal.terms, strict=False), 1):
            name = server_name(server)
            claim = f'{name}.log = "{_format_log(log)}"' if log else f"{name}.last_index = 0"
            run.do(f"expect {claim} and {name}.term = {term}")
        run.do("expect safety_violations = 0")
        self._check_length()
        return CaptionedRun(run.script, tuple(self._story), self._logs())

    def _check_length(self) -> None:
        if len(self._run.lines) > MAX_DIRECTIVES:
            raise UndecidedError

    def _logs(self) -> Logs:
        return tuple(map(self._run.log, self._servers))

    def _time_out(self, server: ServerId) -> None:
        self._check_length()
        name = server_name(server)
        if self._run.node(server).role_name == "leader":
            self._run.do(f"crash {name}", f"restart {name}")
        self._run.do(f"timeout {name}")

    def _request_votes(self, candidate: ServerId, servers: Sequence[ServerId]) -> None:
        self._time_out(candidate)
        self._run.do(PAUSE)
        for server in servers:
            if server != candidate:
                self._run.deliver(candidate, server, "RequestVote")


def _format_log(log: Terms) -> str:
    return ",".join(map(str, log))


def _name_servers(servers: Sequence[ServerId], maximum: int) -> str:
    return StoryTexts.all_servers() if len(servers) == maximum > 2 else list_servers(servers)


def _describe_copies(leadership: LeadersTerm, before: Logs, after: Logs) -> str:
    followers: dict[int, list[ServerId]] = {}
    for server, index in leadership.replicated.items():
        followers.setdefault(index, []).append(server)
    if not followers:
        return StoryTexts.copies_nothing()
    copies = [
        StoryTexts.copy(servers=_name_servers(servers, len(before) - 1), index=index)
        for index, servers in followers.items()
    ]
    says = StoryTexts.copies(listed(copies))
    overwritten = [server for server in leadership.replicated if not has_prefix(after[server - 1], before[server - 1])]
    return StoryTexts.overwrites(copies=says, servers=list_servers(overwritten)) if overwritten else says
