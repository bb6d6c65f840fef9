"""Opening a lesson step in the state that its text assumes.

Going back to where the step began is not enough, because the learner may have changed the cluster before that, or never
have been there. So a new branch does the actions of the earlier steps, as `lessons check` has proved them. The old
branch stays. What the learner has earned counts on the new branch too, and the rest is skipped. The time
between the actions is simulated once for all rooms (`shared_runs`).
"""

from __future__ import annotations

from collections.abc import Hashable, Iterator, Mapping, Sequence
from contextlib import contextmanager, suppress
from hashlib import sha256
from typing import Final

from app.common.errors import RequestError
from app.lab.live import branching
from app.lab.live.directives import run_directive
from app.lab.live.fixed_runs import stop_at
from app.lab.live.guide import Guide
from app.lab.live.lesson_actions import end_of_test, line_now, moment_of, schedule_lab_moves
from app.lab.live.playback_clock import StopPoint
from app.lab.live.questions import submit_answer
from app.lab.live.room import Room
from app.lab.live.skipping import skip_question, skipping
from app.lab.live.stretches import run_stretch
from app.lab.live.visited_steps import Start
from app.learning.lesson_tools.trial import solution_script
from app.learning.lessons import Question, Step
from app.learning.lessons.acts import StepAction
from app.learning.lessons.marks import LAB, LEARNER
from app.learning.lessons.questions.repair_answer import rule_of
from raft_core.phrase import Text, Texts
from raft_core.script import RunFor, RunUntil, Settle, StepOn, parse_directive
from raft_core.sim.intervention import Intervention
from raft_core.sim.timeline import Branch
from raft_core.trace.record import Skipped

READING_US: Final = 1_000_000
"""The time between two actions, if the first one leaves the cluster running."""
MAX_WAIT_US: Final = 120_000_000
_ONLY_THIS_STEP: Final = "only this step"


class Openings(Texts):
    """Errors about opening a step."""

    no_lesson = Text("This room has no lesson.")
    unknown_step = Text("“{scenario}” has no step “{step}”. The link may be for another version of the lesson.")
    not_reached = Text("The lab could play this scenario only up to step {step}. Continue from there by hand.")


class _Interrupted(Exception):  # noqa: N818 - control flow, not an error
    """The signal that the run has come to a question that the learner has to answer."""


def find_step(guide: Guide, step: str) -> int:
    """Return the index of the step with this ID or number, or of its replacement. Raises RequestError."""
    ids = [each.id for each in guide.scenario.steps]
    indices = {name: at for at, each in enumerate(guide.scenario.steps) for name in (str(at + 1), *each.replaces)}
    indices |= {each: at for at, each in enumerate(ids)}
    if step not in indices:
        says = Openings.unknown_step(scenario=guide.scenario.title, step=step)
        raise RequestError("unknown_step", says, where="step", legal=ids)
    return indices[step]


async def open_step(room: Room, guide: Guide, step: int, *, may_skip: bool) -> None:
    """Activate a branch that ends at the start of a step. The caller must hold the write lock.

    Without `may_skip`, the run stops at an earlier question that the learner has neither answered nor skipped. With it,
    this raises RequestError if the lesson's actions do not lead to the step.
    """
    room.clock.moment = None
    with _viewers_waiting(room, step):
        await _leave_question(room, guide, step, may_skip=may_skip)
        skipped, designs = _plan(room, guide, step, may_skip=may_skip)
        async with skipping(room, skipped, step):
            repetition = _Repetition(room, guide, skipped, designs)
            with suppress(_Interrupted):
                await repetition.play(guide.scenario.steps[:step])
            repetition.remember_end(step)
        room.clock.hold("question" if guide.held(room.branch) is not None else None)
    if may_skip and (reached := guide.progress(room.branch).step) < step:
        raise RequestError("step_not_reached", Openings.not_reached(step=reached + 1))


@contextmanager
def _viewers_waiting(room: Room, step: int) -> Iterator[None]:
    """Tell the viewers which step is being opened, and send them nothing else until the block has ended."""
    waiting = room.clock.frame(None).model_copy(update={"opens_step": step}).encode()
    for viewer in room.viewers:
        viewer.reply(waiting)
    room.broadcast.waiting = waiting
    try:
        yield
    finally:
        room.broadcast.waiting = None
        room.broadcast.active.flush()
        room.tell_pace(room.clock.because)


async def _leave_question(room: Room, guide: Guide, step: int, *, may_skip: bool) -> None:
    """Close the open question of another step, so that looking back at this branch does not open its vote again."""
    held = guide.held(room.branch)
    if held is None or held.step == step or (held.step < step and not may_skip):
        return
    # Closing a later question at the event that reveals it would make the learner's answer late.
    if held.step > step and any(act.to == room.branch.last_position for act in guide.scenario.steps[held.step].acts):
        return
    await pass_question(room, guide, held)


async def pass_question(room: Room, guide: Guide, question: Question) -> None:
    """Close an open question, with the answer from an earlier run if there is one. The caller must hold the lock."""
    # Each branch chooses its own design, so skipping one here is not final.
    if question.is_per_branch or question.id in guide.locked_answers():
        await submit_answer(room, guide, question.id, None)
    else:
        await skip_question(room, question)


def _plan(room: Room, guide: Guide, step: int, *, may_skip: bool) -> tuple[Skipped, dict[str, str | None]]:
    """Return what the learner has not done of the way to a step, and the designs and earlier answers to give on it."""
    visited, owner, answers = guide.visited, room.owner, guide.visited.own_answers()
    branches = room.session.timeline.branches
    given_until = {name: owner.branch_author(room.id, each)[1] for name, each in branches.items()} if owner else {}
    goals = frozenset(goal.id for goal in guide.scenario.goals) - visited.earned_goals(given_until)
    skipped_before, questions, designs = visited.skipped_anywhere().questions, set(), dict[str, str | None]()
    for question in filter(None, (each.question for each in guide.scenario.steps[:step])):
        answer = answers.get(question.id)
        is_done = answer is not None and (bool(answer.correct) or not question.is_per_branch)
        if not is_done and question.id in guide.locked_answers():
            # The answer from the earlier run replaces this one.
            designs[question.id] = None
        elif not is_done and (may_skip or question.id in skipped_before):
            questions.add(question.id)
            designs |= {question.id: _right_design(question)} if question.is_per_branch else {}
        elif answer is not None and question.is_per_branch:
            designs[question.id] = answer.choice
    return Skipped(goals, frozenset(questions)), designs


def _right_design(design: Question) -> str:
    return f"{rule_of(design.right_choice)}/attack" if design.rewinds else design.right_choice


def _needs_own_work(step: Step) -> bool:
    return not step.acts and any(goal.required for goal in step.goals)


class _Repetition:
    """Does the actions of lesson steps on a new branch, without waiting for real time."""

    def __init__(self, room: Room, guide: Guide, skipped: Skipped, designs: Mapping[str, str | None]) -> None:
        self._room = room
        self._guide = guide
        self._skipped = skipped
        self._designs = designs
        self._is_running = False
        """Whether the last action left the cluster running."""
        self._lesson: bytes | None = sha256(repr((room.script, room.edition, guide.scenario)).encode()).digest()
        """The name under which the run is shared with other rooms, or None if it has the learner's own work."""

    async def play(self, steps: Sequence[Step]) -> None:
        """Play the first steps of the scenario, or as few of them as necessary."""
        room, began = self._room, self._guide.progress(self._room.branch).began
        # The learner's own work stays up to the last step that has no actions to repeat.
        first = max((at + 1 for at, each in enumerate(steps) if _needs_own_work(each)), default=0)
        if first >= len(began):
            await self._play_solution(len(steps))
            return
        if first > 0:
            self._lesson = None
            self._fork(room.branch, began[first])
        for at in range(first or await self._fork_at_known_start(len(steps)), len(steps)):
            await self._do_step(at, steps[at])
            if first == 0:
                self._remember_start(at + 1)

    def _fork(self, parent: Branch, position: int, time_us: int = 0) -> None:
        """Activate a branch that ends at a position, and not after a time. Reuse one on which nothing has happened."""
        room, timeline = self._room, self._room.session.timeline
        for identity in sorted(self._guide.visited.unused):
            branch = timeline.branches[identity]
            is_here = branch.last_position == position and branch.holder(position) is parent.holder(position)
            if is_here and branch.now_us <= max(time_us, timeline.edge(branch).time_us):
                branching.reopen(room, branch)
                return
        branching.fork_for_step(room, parent, position)

    def _key(self, step: int) -> Hashable:
        """Return all that the lab's run up to a step depends on."""
        steps = self._guide.scenario.steps[:step]
        goals = (goal.id in self._skipped.goals for each in steps for goal in each.goals)
        ids = [each.question.id for each in steps if each.question is not None]
        return step, *goals, *((each in self._skipped.questions, self._designs.get(each)) for each in ids)

    def _remember_start(self, step: int) -> None:
        """Cache the start of a step, unless some of that step has happened already."""
        branch, later, starts = self._room.branch, self._guide.scenario.steps[step:], self._guide.visited.starts
        progress = self._guide.progress(branch)
        is_asked = any(progress.asked(each.question.id) for each in later if each.question is not None)
        is_met = any(progress.mark(goal.id).met for each in later for goal in each.goals)
        question = later[0].question
        opening = progress.asked(question.id) if question is not None and not question.is_per_branch else None
        if not (is_asked or is_met or self._room.session.planned(branch)):
            starts[self._key(step)] = Start(branch.id, branch.last_position, branch.now_us, self._is_running)
        elif opening is not None and [opening.position] == progress.began[step : step + 1]:
            # The step's question interrupts the action before it, so the lab cannot continue from here.
            starts[self._key(step), _ONLY_THIS_STEP] = Start(branch.id, opening.position, 0, is_running=False)

    def remember_end(self, step: int) -> None:
        """Cache the place where a step was opened, if the lab could not continue from there to later steps."""
        branch, starts = self._room.branch, self._guide.visited.starts
        if self._lesson is not None and self._is_past(step - 1) and self._key(step) not in starts:
            end = Start(branch.id, branch.last_position, branch.now_us, is_running=False)
            starts.setdefault((self._key(step), _ONLY_THIS_STEP), end)

    async def _fork_at_known_start(self, step: int) -> int:
        """Fork at the last cached start that is not after a step, and return the index of the step there."""
        room, starts = self._room, self._guide.visited.starts
        keys = [(step, (self._key(step), _ONLY_THIS_STEP)), *((at, self._key(at)) for at in range(step, 0, -1))]
        beginning = Start(room.session.main.id, 0, 0, is_running=False)
        known, start = next(((at, starts[key]) for at, key in keys if key in starts), (0, beginning))
        self._fork(room.session.timeline.branches[start.branch], start.position, start.time_us)
        self._is_running = start.is_running
        if start.time_us > room.branch.now_us:
            await room.run(start.time_us, lambda _: False)
        return known

    async def _play_solution(self, step: int) -> None:
        """Run the scenario's solution until a step begins."""
        room, guide = self._room, self._guide
        self._fork(room.session.main, 0)

        def is_there() -> bool:
            return guide.progress(room.branch).step >= step

        for action in solution_script(guide.scenario).doings:
            await self._choose_design()
            if is_there():
                return
            match action:
                case RunFor():
                    await self._play(StopPoint(lambda _: is_there(), room.branch.now_us + action.duration_us), step)
                case RunUntil(predicate=until):
                    end_us = room.branch.now_us + action.within_us
                    await self._play(
                        StopPoint(lambda view: is_there() or until.holds(view), end_us), (step, until.text)
                    )
                case Intervention():
                    await self._intervene(action.directive, LAB)
                case Settle() | StepOn():
                    await run_directive(room, room.branch, action, LAB)

    async def _do_step(self, at: int, step: Step) -> None:
        room, acts = self._room, step.acts
        if rewinds := [number for number, act in enumerate(acts) if act.rewinds]:
            # The actions before a rewind belong to a branch that the step abandons.
            acts, self._is_running = acts[rewinds[-1] + 1 :], False
            began = self._guide.progress(room.branch).began
            if at < len(began) and began[at] < room.branch.last_position:
                self._fork(room.branch, began[at])
        is_played = any(goal.id not in self._skipped.goals for goal in step.goals)
        for act in acts:
            if self._is_running:
                await self._play(StopPoint(time_us=room.branch.now_us + round(READING_US * step.playback.pace)))
            await self._do(act, LEARNER if is_played else LAB)
        if step.question is not None and step.question.is_per_branch and not self._is_past(at):
            await self._choose_design()
            await (self._play(end) if (end := end_of_test(room)) is not None else self._finish(at))
        elif self._is_running:
            await self._finish(at)

    async def _finish(self, step: int) -> None:
        await self._play(StopPoint(lambda _: self._is_past(step), self._room.branch.now_us + MAX_WAIT_US), step + 1)

    def _is_past(self, step: int) -> bool:
        return self._guide.progress(self._room.branch).step > step

    async def _do(self, act: StepAction, who: str) -> None:
        await self._choose_design()
        for line in act.lines:
            if not await schedule_lab_moves(self._room, line):
                await self._intervene(line, who)
        if act.plays:
            moment = moment_of(self._room, act)
            self._is_running = moment is None
            if moment is not None:
                await self._play(moment, act.until)
        if act.to is not None:
            self._room.clock.moment = stop_at(act.to, who)
            try:
                await self._play(self._room.clock.moment)
            finally:
                self._room.clock.moment = None

    async def _intervene(self, line: str, who: str) -> None:
        room, branch = self._room, self._room.branch
        try:
            action = parse_directive(line_now(room, branch, branch.last_position, line))
        except RequestError:
            # As when the button is pressed, there may be no leader to crash.
            return
        refusal = action.refusal(room.session.world(branch)) if isinstance(action, Intervention) else None
        if refusal is None:
            await run_directive(room, branch, action, who)
        else:
            room.log.refused(branch, refusal.rule, action.directive)
            room.observe(refusal.rule, action.directive)

    async def _play(self, moment: StopPoint, condition: Hashable = None) -> None:
        """Run until a moment. `condition` names what it waits for: a predicate, or the index of a step to begin."""
        room = self._room
        while not moment.has_come(room.session, room.branch):
            await self._choose_design()
            if not await run_stretch(room, self._guide, moment, self._lesson and (self._lesson, condition)):
                return

    async def _choose_design(self) -> None:
        """Choose the planned design if the run waits for one. Raises _Interrupted at any other question."""
        while (held := self._guide.held(self._room.branch)) is not None:
            if held.id not in self._designs:
                raise _Interrupted
            await submit_answer(self._room, self._guide, held.id, self._designs[held.id])
