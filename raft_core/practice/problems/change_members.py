"""The student plans a membership change during which the cluster keeps committing (6, dissertation 4)."""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from typing import Final

from raft_core.configuration import ADD_LEARNER, ADD_VOTER, PROMOTE, RECONFIGURE, REMOVE, Change, Configuration
from raft_core.explore.seeded_random import SeededRandom
from raft_core.ids import MAX_SERVERS, NOBODY, ServerId, server_name, server_names
from raft_core.phrase import Text, Texts
from raft_core.practice import topics
from raft_core.practice.fields import Response
from raft_core.practice.membership import early_step_down
from raft_core.practice.membership.form import (
    TRANSFER,
    Action,
    MembersPicture,
    MembersRow,
    PlanField,
    describe_step,
    plan_from_json,
    plan_to_json,
)
from raft_core.practice.membership.planning import Task, find_plan
from raft_core.practice.membership.trial import StepEffect, start_cluster, try_plan
from raft_core.practice.misconceptions.commitment import ONE_JOINT_MAJORITY
from raft_core.practice.misconceptions.membership import CHANGES_IN_ANY_ORDER, RELIES_ON_EMPTY_VOTER, REMOVES_THE_LEADER
from raft_core.practice.problem import Demonstration, Hints, Level, Misconception, Problem, ProblemType, Verdict
from raft_core.practice.recorder import Recorder, ScriptFailedError
from raft_core.quorum import majority


class ChangeMembersTexts(Texts):
    """The texts of `change-members`."""

    title = Text("Change the members")
    summary = Text("Plan a membership change that keeps the cluster available while a server is down.")
    level_1 = Text("Add or replace one server.")
    level_2 = Text("Several changes, which may include the leader.")
    level_3 = Text("Joint consensus, and why a removed leader stays until the end.")
    question = Text(
        "Change the voters to {goal}, with {down} down the whole time. No write may have to wait for an election "
        "timeout, or for a new server to copy the log.\n"
        "Copying starts when a server is added. Each step starts when the previous one and its copying are finished."
    )
    label = Text("Your plan, in at most {count:step|steps}")
    now = Text("Now")
    goal = Text("Goal")
    down = Text("down")
    new = Text("new")
    numbered = Text("{number}. {step}")
    old_voters = Text("{step} (old voters)")
    new_voters = Text("{step} (new voters)")
    count = Text("{ready} of {size} can acknowledge, {needed} needed")
    refused = Text("refused")
    no_leader = Text("no leader")

    works = Text("After every step, the leader and the running, caught-up voters form a majority.")
    joint_works = Text("During joint consensus, that holds for the old voters and for the new voters separately.")
    is_refused = Text("Step {number} is refused: {reason}.")
    steps_down = Text(
        "Step {number} removes the leader. It steps down when the change is committed, and there's no leader until an "
        "election timer expires."
    )
    stalls = Text(
        "Step {number} changes the voters to {voters} as soon as the leader appends it. A commit then needs {needed} "
        "of them, and only {ready} can acknowledge."
    )
    joint_stalls = Text(
        "Step {number} starts joint consensus. A commit then needs a majority of the old voters, and also {needed} of "
        "the new voters {voters}. Of those, only {ready} can acknowledge."
    )
    misses_goal = Text("The cluster stays available, but it ends up with the voters {voters} instead of {goal}.")
    leaves_learners = Text("The plan leaves {servers} in the cluster, but not voting.")
    others_work = Text("The answer above is one plan that works; there may be others.")
    marking = Text(
        "Accept any plan of at most {count:step|steps} that ends with exactly these voters and no learners. After each "
        "step, the leader must be a voter, and the running voters that already had the log must be a majority (in a "
        "joint change, of both groups)."
    )
    watch_yours = Text("Watch your plan")
    watch_step = Text("Watch step {number} fail")
    watch_solution = Text("Watch a plan that works")
    works_caption = Text(
        "Each change is committed before a new server receives the log. At the end, the voters {voters} commit a write."
    )
    refused_caption = Text("Your plan runs as far as step {number}, which the leader refuses.")
    steps_down_caption = Text("The leader commits its own removal and steps down. There's no leader.")
    stalls_caption = Text(
        "The leader appends the change and a write, but can't commit either one. Messages to new servers are held "
        "back, as if the log were long."
    )

    hint_look = Text("After each step, count the voters, then the ones that are running and already have the log.")
    hint_rule = Text(
        "More than half of the voters must be running and caught up. A new voter counts toward the cluster size "
        "immediately, but can't acknowledge until the next step. If that leaves no majority, add it as a learner "
        "first, or remove a voter that is down (diss. 4.2.1)."
    )
    hint_step = Text("Now {ready} of {size} voters can acknowledge. One plan that works starts with “{step}”.")


_TEXTS: Final = ChangeMembersTexts
_SINGLE: Final = (ADD_LEARNER, PROMOTE, ADD_VOTER, REMOVE)
_VERBS: Final = (_SINGLE, (*_SINGLE, TRANSFER), (*_SINGLE, TRANSFER, RECONFIGURE))
_LEVELS: Final = (
    Level(_TEXTS.level_1(), (RELIES_ON_EMPTY_VOTER, CHANGES_IN_ANY_ORDER)),
    Level(_TEXTS.level_2(), (RELIES_ON_EMPTY_VOTER, CHANGES_IN_ANY_ORDER, REMOVES_THE_LEADER)),
    Level(
        _TEXTS.level_3(),
        (RELIES_ON_EMPTY_VOTER, REMOVES_THE_LEADER),
        occasional=(ONE_JOINT_MAJORITY, CHANGES_IN_ANY_ORDER, *early_step_down.MISCONCEPTIONS),
    ),
)
CLUSTERS: Final = ((3, 1), (3, 1), (3, 1), (3, 1), (5, 2), (5, 2), (5, 2), (4, 1), (5, 1))
"""The numbers of voters and of those that are down. Most have no voter to spare, and some do."""
_SPARE_CLUSTERS: Final = ((3, 1), (4, 1), (4, 1), (5, 1), (5, 2), (5, 2))
"""The clusters for tasks in which some server can become a voter at once."""
_MAX_SERVERS: Final = 7


class ChangeMembers(Problem):
    """A task, and one plan that solves it. The simulator judges every plan by running it.

    `sequel` is the situation of a second part, in which the leader is removed and steps down too early.
    """

    def __init__(
        self, task: Task, verbs: Sequence[str], plan: Sequence[Change], limit: int, sequel: Task | None = None
    ) -> None:
        self._task, self._verbs, self._plan, self._sequel = task, verbs, plan, sequel
        self.parts = 2 if sequel else 1
        self._start = start_cluster(task)
        self._trials: dict[tuple[Change, ...], tuple[Recorder, list[StepEffect]]] = {}

        self.question = _TEXTS.question(goal=server_names(task.goal), down=server_names(task.down))
        self.picture = self._picture([])
        names = tuple(map(server_name, task.servers))
        actions = tuple(map(Action.from_verb, verbs))
        self.fields = (PlanField(label=_TEXTS.label(limit), actions=actions, servers=names, limit=limit),)
        self.solution, self.marking = {"answer": plan_to_json(plan)}, _TEXTS.marking(limit)
        if not self.is_correct(self.solution):
            raise ScriptFailedError(f"the simulator does not confirm the plan:\n{self._try(plan)[0].script}")

    def hints(self) -> Hints:
        voters = self._task.voters
        step = _TEXTS.hint_step(ready=self._ready(voters, ()), size=len(voters), step=describe_step(self._plan[0]))
        return Hints(_TEXTS.hint_look(), _TEXTS.hint_rule(), step)

    def respond_with(self, misconception: Misconception) -> Response:
        return {"answer": plan_to_json(find_plan(self._task, self._verbs, misconception) or self._plan)}

    def is_correct(self, response: Response) -> bool:
        plan = plan_from_json(response["answer"])
        return self._task.is_reached_by(plan) and not self._try(plan)[1][-1].fails

    def judge(self, response: Response) -> Verdict:
        plan = plan_from_json(response["answer"])
        run, outcomes = self._try(plan)
        picture, last = self._picture(outcomes), outcomes[-1]
        if self.is_correct(response):
            joint = [_TEXTS.joint_works()] if any(each.configuration.is_joint for each in outcomes) else []
            second = early_step_down.EarlyStepDown(self._sequel) if self._sequel else None
            yours = self._show(plan, _TEXTS.watch_yours())
            return Verdict(True, (_TEXTS.works(), *joint), (yours,), picture=picture, next_part=second)
        if last.fails:
            explanation, shown = self._explain_failure(outcomes), self._show_failure(run, outcomes)
        else:
            explanation, shown = self._explain_end(last.configuration), self._show(plan, _TEXTS.watch_yours())
        demonstrations = (shown, self._show(self._plan, _TEXTS.watch_solution()))
        topic = topics.JOINT_CONSENSUS if last.fails and last.configuration.is_joint and last.leader != NOBODY else ""
        sentences = (*explanation, _TEXTS.others_work())
        return Verdict(False, sentences, demonstrations, self._mistake(last), picture=picture, topic=topic)

    def _try(self, plan: Sequence[Change]) -> tuple[Recorder, list[StepEffect]]:
        if (key := tuple(plan)) not in self._trials:
            run = self._start.fork()
            self._trials[key] = run, try_plan(run, self._task, plan)
        return self._trials[key]

    def _ready(self, voters: Sequence[ServerId], empty: Sequence[ServerId]) -> int:
        return len(set(voters).difference(self._task.down, empty))

    def _mistake(self, outcome: StepEffect) -> Misconception | None:
        """Return the wrong rule under which a failed step would have worked."""
        if not outcome.fails or outcome.refusal is not None:
            return None
        if outcome.leader == NOBODY:
            return REMOVES_THE_LEADER
        voters, electors = outcome.configuration.voters, outcome.configuration.electors
        if self._ready(electors, outcome.empty) >= majority(len(electors)):
            return ONE_JOINT_MAJORITY
        return RELIES_ON_EMPTY_VOTER if self._ready(voters, ()) >= majority(len(voters)) else CHANGES_IN_ANY_ORDER

    def _explain_failure(self, outcomes: Sequence[StepEffect]) -> list[str]:
        number, last = len(outcomes), outcomes[-1]
        if last.refusal is not None:
            return [_TEXTS.is_refused(number=number, reason=last.refusal.says)]
        if last.leader == NOBODY:
            return [_TEXTS.steps_down(number)]
        voters = last.configuration.voters
        text = _TEXTS.joint_stalls if last.configuration.is_joint else _TEXTS.stalls
        ready = self._ready(voters, last.empty)
        return [text(number=number, voters=server_names(voters), needed=majority(len(voters)), ready=ready)]

    def _explain_end(self, configuration: Configuration) -> list[str]:
        sentences: list[str] = []
        if configuration.voters != self._task.goal:
            voters, goal = server_names(configuration.voters), server_names(self._task.goal)
            sentences.append(_TEXTS.misses_goal(voters=voters, goal=goal))
        if configuration.learners:
            sentences.append(_TEXTS.leaves_learners(server_names(configuration.learners)))
        return sentences

    def _show(self, plan: Sequence[Change], title: str) -> Demonstration:
        run, outcomes = self._try(plan)
        caption = _TEXTS.works_caption(server_names(outcomes[-1].configuration.voters))
        return run.demonstration(title, caption, self._start.position)

    def _show_failure(self, run: Recorder, outcomes: Sequence[StepEffect]) -> Demonstration:
        number, last = len(outcomes), outcomes[-1]
        if last.refusal is not None:
            return run.demonstration(_TEXTS.watch_yours(), _TEXTS.refused_caption(number), self._start.position)
        caption = _TEXTS.steps_down_caption() if last.leader == NOBODY else _TEXTS.stalls_caption()
        return run.demonstration(_TEXTS.watch_step(number), caption, last.position)

    def _picture(self, outcomes: Sequence[StepEffect]) -> MembersPicture:
        task = self._task
        rows = [MembersRow(_TEXTS.now(), task.seats(task.voters, task.leader))]
        for number, outcome in enumerate(outcomes, 1):
            rows += self._rows(_TEXTS.numbered(number=number, step=describe_step(outcome.step)), outcome)
        rows.append(MembersRow(_TEXTS.goal(), task.seats(task.goal, NOBODY)))
        notes = [
            _TEXTS.down() if each in task.down else "" if each in task.voters else _TEXTS.new() for each in task.servers
        ]
        return MembersPicture(tuple(map(server_name, task.servers)), tuple(notes), tuple(rows))

    def _rows(self, label: str, outcome: StepEffect) -> Iterator[MembersRow]:
        """Yield a row for each group of voters that must give a majority after a step."""
        configuration = outcome.configuration
        groups = [(label, configuration.voters)]
        if configuration.is_joint:
            groups = [
                (_TEXTS.old_voters(label), configuration.outgoing_voters),
                (_TEXTS.new_voters(label), configuration.voters),
            ]
        for name, voters in groups:
            seats = self._task.seats(voters, outcome.leader, configuration.learners, outcome.empty)
            ready, needed = self._ready(voters, outcome.empty), majority(len(voters))
            if outcome.refusal is not None:
                yield MembersRow(name, seats, _TEXTS.refused(), fails=True)
            elif outcome.leader == NOBODY and voters == configuration.voters:
                yield MembersRow(name, seats, _TEXTS.no_leader(), fails=True)
            else:
                yield MembersRow(
                    name, seats, _TEXTS.count(ready=ready, size=len(voters), needed=needed), ready < needed
                )


def draw_task(random: SeededRandom, number: int, clusters: Sequence[tuple[int, int]], names: int = 0) -> Task:
    """Draw a task whose servers are among the first `names`, or else numbered without gaps."""
    size, down_count = random.pick(clusters)
    most = _MAX_SERVERS - size
    added = (1, random.between(1, 2), random.between(2, min(3, most)))[number - 1]
    servers = random.shuffled(range(1, (names or size + added) + 1))[: size + added]
    (leader, *followers), new = servers[:size], servers[size:]
    down, running = followers[:down_count], followers[down_count:]
    if number == 1:
        leaving = random.pick([running[:1]] * 6 + [down[:1]] * 2 + [[]])
    else:
        chances = [
            (leader, 65 if number == 2 else 95),
            (running[0], 60),
            *((each, 45) for each in down),
            *((each, 25) for each in running[1:]),
        ]
        leaving = [server for server, percent in chances if random.happens(percent)]
    goal = {*servers[:size], *new}.difference(leaving)
    return Task(tuple(sorted(servers[:size])), leader, tuple(sorted(down)), tuple(sorted(goal)))


def _count_changes(task: Task) -> tuple[int, int, int]:
    """Return the numbers of servers to add and to remove, and of transfers."""
    return (
        len(set(task.goal) - set(task.voters)),
        len(set(task.voters) - set(task.goal)),
        int(task.leader not in task.goal),
    )


def _removal_stalls(task: Task) -> bool:
    """Return whether a running follower must leave, but removing it first would leave no majority."""
    leaving = set(task.voters).difference(task.goal, task.down, [task.leader])
    return bool(leaving) and len(task.voters) - len(task.down) - 1 < majority(len(task.voters) - 1)


def _suits_joint_change(task: Task, tempts: bool) -> bool:
    """Return whether a follower leaves and, if the task `tempts`, whether counting both groups as one misleads."""
    has_leaver = bool(set(task.voters).difference(task.goal, [task.leader]))
    return has_leaver and (not tempts or find_plan(task, _VERBS[2], ONE_JOINT_MAJORITY) != find_plan(task, _VERBS[2]))


def create_problem(random: SeededRandom, number: int, task: Task, spare_steps: int) -> ChangeMembers | None:
    """Create a problem whose limit is at most `spare_steps` above the shortest plan, if the task suits the level."""
    verbs, (added, removed, transfers) = _VERBS[number - 1], _count_changes(task)
    if len(task.goal) < 3 or (number > 1 and (len(task.goal) % 2 == 0 or added + removed < 2)):
        return None
    if (plan := find_plan(task, verbs)) is None:
        return None
    # The cautious plan adds every new server as a learner first.
    limit = min(2 * added + removed + transfers, len(plan) + spare_steps)
    if number == 3:
        # Single-server changes need a step for each server, so this limit requires a joint change.
        limit = min(limit, added + removed + transfers - 1)
    if not len(plan) <= limit <= 7:
        return None
    if number < 3 or task.leader in task.goal:
        return ChangeMembers(task, verbs, plan, limit)
    return ChangeMembers(task, verbs, plan, limit, replace(task, down=()) if random.happens(48) else task)


def _generate(random: SeededRandom, number: int) -> Problem:
    # Adding every server as a learner always works. So many tasks leave too few steps for it, and the student must
    # count to find out when a server can become a voter at once.
    is_tight = number < 3 and random.happens(48 if number == 1 else 55)
    tempts = number == 3 and random.happens(30)
    order_matters = number == 2 and random.happens(50)
    while True:
        task = draw_task(random, number, _SPARE_CLUSTERS if is_tight else CLUSTERS, MAX_SERVERS)
        if order_matters and not _removal_stalls(task):
            continue
        if number == 3 and not _suits_joint_change(task, tempts):
            continue
        added, removed, transfers = _count_changes(task)
        shortest = find_plan(task, _VERBS[number - 1]) or ()
        if number < 3 and (len(shortest) < 2 * added + removed + transfers) != is_tight:
            continue
        if (problem := create_problem(random, number, task, spare_steps=int(number == 3))) is not None:
            return problem


TYPE: Final = ProblemType(
    name="change-members",
    title=_TEXTS.title(),
    summary=_TEXTS.summary(),
    outcomes=(6,),
    scenario="one-server-at-a-time",
    order=100,
    levels=_LEVELS,
    generate=_generate,
)
