"""The second part of `change-members`: what happens if a removed leader steps down before C_new is committed."""

from typing import Final

from raft_core.ids import NOBODY, ServerId, server_name, server_names
from raft_core.phrase import Text, Texts
from raft_core.practice import topics
from raft_core.practice.fields import Response, ServersField
from raft_core.practice.histories import hold_election
from raft_core.practice.membership.form import MembersPicture, MembersRow
from raft_core.practice.membership.planning import Task
from raft_core.practice.misconceptions.commitment import ONLY_NEW_VOTERS_COUNT
from raft_core.practice.misconceptions.elections import IGNORES_LOGS
from raft_core.practice.misconceptions.membership import ONLY_NEW_VOTERS_LEAD
from raft_core.practice.problem import Demonstration, Hints, Misconception, Problem, Verdict
from raft_core.practice.recorder import BY_HAND, PAUSE, Recorder
from raft_core.practice.rounds import deliver_rounds
from raft_core.quorum import majority

MISCONCEPTIONS: Final = (ONLY_NEW_VOTERS_LEAD, ONLY_NEW_VOTERS_COUNT, IGNORES_LOGS)


class EarlyStepDownTexts(Texts):
    """The texts of the part about a leader that steps down too early."""

    question = Text(
        "A leader outside C_new steps down once C_new is committed. Suppose that it stepped down as soon as it "
        "appended C_new, and did not stand for election while C_new is in its log.\n"
        "{leader} has just done so in a joint change. Only {leader} has C_new. All other running servers have its log "
        "up to C_old,new, which is committed. {running} What can happen next?"
    )
    all_run = Text("This time, all servers run.")
    some_down = Text("As before, {servers} will stay down.")
    winners_label = Text("Select every server that could win the next election, if any")
    leavers_label = Text("Select those of them that would then step down in the same way, if any")
    old = Text("C_old")
    new = Text("C_new")
    has_new = Text("has C_new")
    down = Text("down")
    rule = Text(
        "The others still use C_old,new, so a candidate needs {old} old voters and {new} new ones. {leader} refuses "
        "every candidate, because its own log is longer."
    )
    stuck = Text(
        "That leaves only {count:old voter|old voters}, so nobody can be elected. If {leader} had stayed, it could "
        "have committed C_new."
    )
    anyone = Text("Enough voters remain, so any of them can win.")
    repeats = Text(
        "That includes {servers} (not in C_new). A leader outside C_new appends it and steps down too, and the cluster "
        "waits for yet another election."
    )
    finishes = Text("All of them are in C_new, so the next leader finishes the change.")
    conclusion = Text("Stepping down early is safe for committed entries, but risks availability (§6, diss. 4.2.2).")
    watch = Text("Watch {server} start an election")
    stuck_caption = Text("{server} asks for votes, and {leader} refuses. It can't get a majority of the old voters.")
    repeats_caption = Text("{server} wins, appends C_new and steps down. There's no leader again.")
    finishes_caption = Text("{server} wins and commits C_new.")

    hint_look = Text("Look at each running server's latest configuration, and check whose log is longest.")
    hint_rule = Text(
        "A candidate needs the majorities that its own latest configuration requires. A server refuses a candidate "
        "whose log is shorter than its own (§5.4.1, §6)."
    )


_TEXTS: Final = EarlyStepDownTexts


class EarlyStepDown(Problem):
    """A cluster whose leader has left too early, and the result of an election for each other running server."""

    def __init__(self, task: Task) -> None:
        self._task = task
        self._run = _step_down_early(task)
        self._others = [server for server in task.servers if server != task.leader and server not in task.down]
        # Asking every server is a candidate's best case, so one election each is a complete search.
        self._elections = {server: self._run.fork() for server in self._others}
        self._winners = [server for server, run in self._elections.items() if hold_election(run, server)]
        for run in self._elections.values():
            deliver_rounds(run)
        self._leavers = [server for server in self._winners if self._elections[server].holds("leader = none")]

        running = _TEXTS.some_down(server_names(task.down)) if task.down else _TEXTS.all_run()
        self.question = _TEXTS.question(leader=server_name(task.leader), running=running)
        names = tuple(map(server_name, task.servers))
        notes = {task.leader: _TEXTS.has_new()} | dict.fromkeys(task.down, _TEXTS.down())
        rows = (
            MembersRow(_TEXTS.old(), task.seats(task.voters, NOBODY)),
            MembersRow(_TEXTS.new(), task.seats(task.goal, NOBODY)),
        )
        self.picture = MembersPicture(names, tuple(notes.get(server, "") for server in task.servers), rows)
        self.fields = (
            ServersField(label=_TEXTS.winners_label(), options=names),
            ServersField(name="leavers", label=_TEXTS.leavers_label(), options=names),
        )
        self.solution = _response(self._winners, self._leavers)

    def hints(self) -> Hints:
        task = self._task
        step = _TEXTS.rule(
            old=majority(len(task.voters)), new=majority(len(task.goal)), leader=server_name(task.leader)
        )
        return Hints(_TEXTS.hint_look(), _TEXTS.hint_rule(), step)

    def respond_with(self, misconception: Misconception) -> Response:
        goal = self._task.goal
        if misconception is ONLY_NEW_VOTERS_LEAD:
            return _response([server for server in self._winners if server in goal], [])
        if misconception is ONLY_NEW_VOTERS_COUNT:
            return _response([server for server in self._others if server in goal], [])
        if misconception is IGNORES_LOGS:
            return _response(self._others, [server for server in self._others if server not in goal])
        return self.solution

    def is_correct(self, response: Response) -> bool:
        return response == self.solution

    def judge(self, response: Response) -> Verdict:
        task, leader = self._task, server_name(self._task.leader)
        sentences = [_TEXTS.rule(old=majority(len(task.voters)), new=majority(len(task.goal)), leader=leader)]
        if self._winners:
            result = _TEXTS.repeats(server_names(self._leavers)) if self._leavers else _TEXTS.finishes()
            sentences += [_TEXTS.anyone(), result]
        else:
            sentences.append(_TEXTS.stuck(count=len(set(self._others) & set(task.voters)), leader=leader))
        correct = self.is_correct(response)
        mistake = None if correct else self.diagnose(response, MISCONCEPTIONS)
        return Verdict(
            correct, (*sentences, _TEXTS.conclusion()), (self._show(),), mistake, topic=topics.REMOVED_SERVERS
        )

    def _show(self) -> Demonstration:
        server = (self._leavers or self._others)[0]
        run, name = self._elections[server].fork(), server_name(server)
        if self._leavers:
            caption, result = _TEXTS.repeats_caption(name), f"leader = none and {name}.outgoing = none"
        elif self._winners:
            caption, result = _TEXTS.finishes_caption(name), f"leader = {name} and {name}.outgoing = none"
        else:
            caption = _TEXTS.stuck_caption(server=name, leader=server_name(self._task.leader))
            result = f"{name}.role = candidate"
        run.do(PAUSE, f"expect {result} and violations = 0")
        return run.demonstration(_TEXTS.watch(name), caption, self._run.position)


def _response(winners: list[ServerId], leavers: list[ServerId]) -> Response:
    return {"answer": [server_name(each) for each in winners], "leavers": [server_name(each) for each in leavers]}


def _step_down_early(task: Task) -> Recorder:
    """Run a joint change until the leader has appended C_new and stepped down. Its last messages are lost."""
    voters, goal = " ".join(map(server_name, task.voters)), " ".join(map(server_name, task.goal))
    learners = ",".join(server_name(server) for server in task.servers if server not in task.voters)
    run = Recorder(f"cluster {voters} learners={learners} {BY_HAND} variant=leaves_before_commit")
    leader = server_name(task.leader)
    run.do(f"timeout {leader}", "settle", *(f"crash {server_name(server)}" for server in task.down))
    run.do(PAUSE, f"reconfigure {goal}", PAUSE)
    followers = [server for server in task.servers if server != task.leader and server not in task.down]
    for follower in followers:
        run.deliver(task.leader, follower)
    for follower in followers:
        run.deliver(follower, task.leader)
    run.drop_messages()
    run.do(f"expect leader = none and {leader}.outgoing = none")
    return run
