"""Tracks a learner's progress through a scenario at every position of a run.

Rooms, `lessons check` and grading all use `Progress`. They call `observe` for position 0 and then once per simulation
step, in order. The result depends only on the run and the answers, so replaying a trace meets the same goals.

A lesson step begins when all required goals of the previous one are met. Its goals then become active, and its question
is asked when the trigger holds. Playback pauses while a question is open (`held`). After the answer, the run continues
and determines the outcome (see `questions`). The first answer counts on all branches, except for design questions: a
design affects the run, so each branch can try a different one. A repair is a design that is tested where the step
before it began, so choosing one there skips that step.

A run that contradicts a fixed answer gives no verdict, and reveals nothing. An answer that was already given stays, so
that nobody can watch a disturbed run and then answer again. Another branch decides it.

While the lab plays steps that the learner has skipped, their goals are met and their questions are decided as usual, so
that the next step begins at the same moment. But they earn nothing, and other branches can still ask the questions.
An answer that is given after its outcome was shown is late, and earns nothing either.

In a fixed run, several steps can end at the same event. So callers also call `observe` after each answer.
"""

from __future__ import annotations

from bisect import bisect_right
from collections.abc import Mapping
from dataclasses import replace
from typing import Final

from app.learning.lessons.answers import Answer, AnswerRefused, Answers, check_choice
from app.learning.lessons.conditions import outcome, recall
from app.learning.lessons.figures import MAX_WAIT_US, TakenFigure, take_figure
from app.learning.lessons.fixed_run import action_of
from app.learning.lessons.judging import Asked, Judge, RunPoint
from app.learning.lessons.marks import PRESENTER, BranchMarks, Changes, GoalMark, Values
from app.learning.lessons.model import Goal, Scenario
from app.learning.lessons.questions.base import START, Question
from raft_core.script import View
from raft_core.sim.client_sides import list_placed
from raft_core.sim.step import BY_INTERVENTION, Step
from raft_core.trace.record import NOTHING_SKIPPED, Skipped

__all__ = ["Answer", "AnswerRefused", "Answers", "GoalMark", "Progress"]


class Progress:
    """The state of a scenario's steps, goals and questions on one branch. Use `fork` for a new branch.

    All branches share `answers`. `is_over` is true once the run cannot change this state any more. Observation is then
    skipped, which matters because most learners keep experimenting after they finish.
    """

    def __init__(self, scenario: Scenario, answers: Answers | None = None) -> None:
        self.scenario: Final = scenario
        self.answers: Final = answers if answers is not None else Answers()
        goals = scenario.goals
        self._index: Final = {goal.id: at for at, goal in enumerate(goals)}
        self._questions: Final = {question.id: question for question in scenario.questions}
        self._repairs: Final = {question.first_step: question for question in scenario.questions if question.rewinds}
        # Goals per step: required, optional, and `always`/`never` goals, which must hold until the others are met.
        self._required: Final = [[goal for goal in step.goals if goal.required] for step in scenario.steps]
        self._optional: Final = [[goal for goal in step.goals if not goal.required] for step in scenario.steps]
        self._kept: Final = [[goal for goal in step.goals if goal.mode != "eventually"] for step in scenario.steps]
        self._marks = BranchMarks(0, [None] * len(scenario.steps), [GoalMark()] * len(goals), {}, {})
        # A snapshot for each position at which the marks changed. Most steps change nothing and need no copy.
        self._history: list[tuple[int, BranchMarks]] = []
        self._is_noted = True
        self._judge = Judge()
        self._position = 0
        self._is_own_refusal = False
        self.skipping = NOTHING_SKIPPED
        self.is_over = False
        self.changes = 0
        """The number of observations that have changed anything."""

    def copy(self) -> Progress:
        """Return a copy with its own answers, which can observe further steps without affecting any branch."""
        answers = self.answers
        return self._fork(self._position, Answers(answers.open, answers.given.copy(), answers.asked.copy()))

    def fork(self, position: int, skipping: Skipped | None = None) -> Progress:
        """Return the progress of a new branch that starts after `position`. Pass `skipping` to open a step."""
        return self._fork(position, self.answers, skipping)

    def _fork(self, position: int, answers: Answers, skipping: Skipped | None = None) -> Progress:
        twin = Progress(self.scenario, answers)
        known = bisect_right(self._history, position, key=lambda entry: entry[0])
        twin._history = self._history[:known]
        if known:
            twin._marks = self._history[known - 1][1]
        # The current step's question is open again if it was passed at this very position. A step without goals is done
        # as soon as it begins, so only opening it tells its question from that of an earlier step.
        for answer in list(twin._marks.answers.values()):
            is_opened = skipping is not None and answer.question.id not in skipping.questions
            is_current = is_opened or answer.question.step == twin._marks.step
            if answer.is_passed and answer.position == position and is_current:
                del twin._change().answers[answer.question.id]
        if not twin._is_noted:
            twin._note(position)
        twin._judge = self._judge
        twin._position = position
        twin.enter()
        return twin

    def reopen_design(self) -> bool:
        """Forget the design that was chosen at the current position, and return whether there was one."""
        chosen = [each for each in self._marks.answers.values() if each.question.is_per_branch]
        here = [each.question.id for each in chosen if each.position == self._position]
        for design in here:
            del self._change().answers[design]
            self._note(self._position)
        self.enter()
        return bool(here)

    def enter(self) -> None:
        """Make this the current branch, and open its first unanswered question, if any."""
        waiting = [
            question
            for question in self.scenario.questions
            if self.asked(question.id) and self.answer_to(question.id) is None
        ]
        self.answers.open = waiting[0] if waiting else None
        for question in waiting:
            self.answers.asked.setdefault(question.id, self._marks.asked[question.id])

    def skip(self, skipping: Skipped) -> list[Question]:
        """Skip these goals and questions from now on, and return the questions among them that were waiting.

        A design is still asked, because the run depends on it.
        """
        self.skipping = skipping
        asked = (self._questions[question] for question in self._marks.asked)
        waiting = [question for question in asked if self._passes(question)]
        for question in waiting:
            self._pass(question)
        if waiting:
            self._note(self._position)
            self.enter()
        return waiting

    def _passes(self, question: Question) -> bool:
        is_open = self.answer_to(question.id) is None and not question.is_per_branch
        return is_open and question.id in self.skipping.questions

    def _pass(self, question: Question) -> None:
        position = self._marks.asked[question.id].position
        self._change().answers[question.id] = Answer(question, None, position, is_skipped=True)
        self.answers.asked.pop(question.id, None)

    def _choose_design(self, design: Question, choice: str | None, position: int) -> Answer:
        is_skipped = choice is not None and design.id in self.skipping.questions
        answer = Answer(design, choice, position, given_at=self._position, is_skipped=is_skipped)
        self._change().answers[design.id] = answer
        if is_skipped:
            self.answers.asked.pop(design.id, None)
        return answer

    # Following a run.

    def observe(
        self, view: View, position: int, time_us: int, step: Step | None = None, who: str | None = None
    ) -> Changes:
        """Update the progress at position 0, after a step, or after a refused action of `who` at the same position."""
        changes = Changes()
        self._position, self._is_own_refusal = position, who not in (None, PRESENTER)
        if step and self.void_at is None and self._is_void(step, view):
            self._change().void_at = position
            self._note(position)
            changes.goals = self.scenario.run is not None
        if self.is_over or self.void_at is not None:
            return changes
        moment = RunPoint(view, position, time_us, step)
        before, first = self._marks, self._marks.step
        self._decide(moment, changes)
        self._watch_earlier(moment)
        if self._marks.step > 0 and self.scenario.steps[self._marks.step - 1].is_detour:
            self._ask(self._marks.step - 1, moment, changes)
        while self._marks.step < len(self.scenario.steps):
            self._follow(moment)
            # Like an answer, passing a question takes effect with the next observation.
            if self._ask(self._marks.step, moment, changes) or not self._is_done(self._marks.step):
                break
            if not self.skipping:
                self._earn_initial_goals(self._marks.step)
            self._change().step += 1
            self._change().began_us = time_us
            if self._marks.step < len(self.scenario.steps):
                changes.began.append(self._marks.step)
        if self._marks.step > first:
            completed = range(first, self._marks.step)
            self._change().awaited = tuple(at for at in completed if self.scenario.steps[at].figure is not None)
        for at in self._marks.awaited:
            self._take_figure(at, moment, changes)
        if self._marks is not before or not self._history:
            changes.goals = self._marks.goals != before.goals
            self._note(position)
        self.changes += self._marks is not before or bool(changes)
        self.is_over = self.is_complete and not self._marks.awaited and self._is_settled()
        return changes

    def _is_void(self, step: Step, view: View) -> bool:
        if self.scenario.run is not None:
            return action_of(step) != self.scenario.run.get(step.position)
        # Goals assume that a client reaches every server. The lab refuses anything else, but a trace may contain it.
        return step.cause.kind == BY_INTERVENTION and bool(list_placed(view.world))

    def answer(self, question: str, choice: str | None, *, is_late: bool = False) -> Answer:
        """Answer the open question, or skip it if `choice` is None. Raises AnswerRefused.

        A design can be chosen again on any branch that is at the position where it was asked.
        """
        self.check(question, choice)
        if (repair := self.repairable) is not None and repair.id == question:
            return self._begin_repair(repair, choice)
        asked = self._marks.asked.get(question)
        if asked is None or not (design := self._questions[question]).is_per_branch:
            closed = self.answers.close(self._questions[question], choice)
            given = replace(closed, given_at=self._position, is_late=is_late)
            self.answers.given[question] = given
            return given
        self.answers.open = None
        self.is_over = False
        answer = self._choose_design(design, choice, asked.position)
        self._note(asked.position)
        return answer

    def _begin_repair(self, repair: Question, choice: str | None) -> Answer:
        """Skip the attack, which the learner has made on another branch, and ask and answer the repair here."""
        marks, position, time_us = self._change(), self._position, self._marks.began_us
        for goal in (goal for step in self.scenario.steps[marks.step : repair.step] for goal in step.goals):
            is_skipped = goal.id in self.skipping.goals
            marks.goals[self._index[goal.id]] = GoalMark({}, len(goal.parts), position, time_us, is_skipped=is_skipped)
        marks.step = repair.step
        marks.asked[repair.id] = self.answers.asked[repair.id] = Asked({}, position, time_us)
        answer = self._choose_design(repair, choice, position)
        # The repair takes effect with the next step, so a fork from this position starts without it.
        self._note(position + 1)
        return answer

    def check(self, question: str, choice: str | None) -> None:
        """Raise AnswerRefused if `answer` would reject this choice, without changing any state."""
        known = self._questions.get(question)
        if known is None or (known.is_per_branch and self.answers.open not in (None, known)):
            raise self.answers.not_open(question)
        if known.rewinds and choice is None and known is not self.answers.open:
            raise self.answers.not_open(question)
        if known.is_per_branch and (question in self._marks.asked or known is self.repairable):
            check_choice(known, choice, ())
        else:
            self.answers.check(known, choice)

    # Queries.

    @property
    def held(self) -> Question | None:
        """The open question, which pauses playback until it is answered or skipped."""
        return self.answers.open

    @property
    def repairable(self) -> Question | None:
        """The repair that can be tested from here, because its attack has just begun."""
        repair = self._repairs.get(self._marks.step)
        return repair if repair is not None and self.began[-1:] == [self._position] else None

    @property
    def step(self) -> int:
        """The index of the current step, or the number of steps once all are done."""
        return self._marks.step

    @property
    def void_at(self) -> int | None:
        """The position from which this branch earns nothing, if there is one."""
        return self._marks.void_at

    @property
    def skipped_goals(self) -> set[str]:
        """The goals that count as met because a repair is tested here. The attack that met them is another branch."""
        return {
            goal.id
            for first, repair in self._repairs.items()
            if (asked := self.asked(repair.id)) is not None and asked.position <= self.began[first]
            for step in self.scenario.steps[first : repair.step]
            for goal in step.goals
        }

    @property
    def skipped(self) -> Skipped:
        """The goals and questions that the lab has passed on this branch."""
        goals = (goal for goal, at in self._index.items() if self._marks.goals[at].is_skipped)
        questions = (question for question, answer in self._marks.answers.items() if answer.is_skipped)
        return Skipped(frozenset(goals), frozenset(questions))

    @property
    def is_complete(self) -> bool:
        """Whether every step is done."""
        return self._marks.step == len(self.scenario.steps)

    @property
    def remembered(self) -> Values:
        """The current step's remembered values, for use in its actions."""
        return self.remembered_in(min(self._marks.step, len(self.scenario.steps) - 1))

    def remembered_in(self, step: int) -> Values:
        """Return the values that a step remembered when it began."""
        return self._marks.values[step] or {}

    def known_in(self, step: int) -> Values:
        """Return the values that a step and its question have remembered."""
        question = self.scenario.steps[step].question
        asked = self.asked(question.id) if question is not None else None
        answer = self.answer_to(question.id) if question is not None else None
        return {**self.remembered_in(step), **(answer.told if answer else {}), **(asked.values if asked else {})}

    @property
    def figures(self) -> Mapping[int, TakenFigure]:
        """The figures that this branch has reached, by the index of their step."""
        return self._marks.figures

    @property
    def began(self) -> list[int]:
        """The position at which each step began on this branch, up to the current step."""
        positions: list[int] = []
        for position, marks in self._history:
            positions += [position] * (marks.step + 1 - len(positions))
        return positions[: len(self.scenario.steps)]

    def start_of(self, step: int) -> int:
        """Return the position at which a step's actions start, which is after the figures of the earlier steps."""
        steps = self.scenario.steps
        ends = (taken.position for at, taken in self.figures.items() if at < step and not steps[at].is_detour)
        return max([self.began[step], *ends])

    def is_past_earlier_steps(self, position: int) -> bool:
        """Return whether a position comes after the earlier steps, whose runs continue up to their figures."""
        ends = (taken.position for taken in self.figures.values())
        return not self._marks.awaited and position > max([self.began[-1], *ends])

    def asked(self, question: str) -> Asked | None:
        """Return the state of a question on this branch, or None if it has not been asked here."""
        return self._marks.asked.get(question)

    def is_disturbed(self, question: str) -> bool:
        """Return whether this branch has contradicted a question's fixed answer."""
        return question in self._marks.disturbed

    def is_decided(self, question: str) -> bool:
        """Return whether a question has its verdict."""
        answer = self.answer_to(question)
        return answer is not None and answer.came_true is not None

    def answer_to(self, question: str) -> Answer | None:
        """Return the answer to a question, if any. For a design, return the choice made on this branch."""
        return self._marks.answers.get(question) or self.answers.given.get(question)

    def as_if(self, question: str, choice: str | None) -> Answer | None:
        """Return the answer that a different choice would have produced, or None if that is unknown.

        The result of a different design is always unknown, because the run used the chosen one.
        """
        known = self.answer_to(question)
        if known is None or known.came_true is None:
            return None
        if known.question.is_per_branch and known.choice != choice:
            return None
        told = {**known.told, **known.question.feedback_values(choice, known.came_true)}
        return replace(known, choice=choice, told=told)

    @property
    def given(self) -> list[Answer]:
        """Every answer, in the order of the questions. It includes the designs that the lab has chosen."""
        answers = (self.answer_to(question.id) for question in self.scenario.questions)
        return [answer for answer in answers if answer is not None and not answer.is_passed]

    def stretch_key(self) -> str:
        """Return a cache key for the state that decides which simulation step changes the progress next.

        It leaves out who has met a goal and what was predicted, so that it is the same for many learners.
        """
        marks = self._marks
        goals = [mark.met if mark.is_settled else mark for mark in marks.goals]
        designs = {question: (answer.choice, answer.correct) for question, answer in marks.answers.items()}
        # Until its goals are met, a step cannot end, whether its question is decided or not.
        may_end = (
            self.is_complete or marks.awaited or all(self.mark(each.id).met for each in self._required[marks.step])
        )
        questions = [
            (
                each.id in marks.asked and (self.is_decided(each.id) or self.asked(each.id)),
                bool(may_end) and self.is_decided(each.id),
                each.is_per_branch and designs.get(each.id),
            )
            for each in self.scenario.questions
            if each.step <= marks.step
        ]
        figures = [(at, marks.began_us, self.known_in(at)) for at in marks.awaited]
        return repr((marks.step, marks.values, goals, questions, sorted(marks.disturbed), figures, self.is_over))

    def showing(self, question: Question, moment: RunPoint) -> list[str]:
        """Return the answers to an asked question whose conditions hold at `moment`."""
        return question.showing(self._judge, self._marks.asked[question.id], moment)

    def mark(self, goal: str) -> GoalMark:
        """Return the state of a goal. Raises KeyError for an unknown ID."""
        return self._marks.goals[self._index[goal]]

    @property
    def points(self) -> int:
        """The points earned for met goals and correct answers."""
        goals = sum(goal.points for goal in self.scenario.goals if self.mark(goal.id).is_earned())
        return goals + sum(answer.question.points for answer in self.given if answer.is_earned)

    @property
    def possible_points(self) -> int:
        """The maximum number of points."""
        goals = sum(goal.points for goal in self.scenario.goals)
        return goals + sum(question.points for question in self.scenario.questions)

    def _change(self) -> BranchMarks:
        """Return mutable marks, copying them first if they are part of the history."""
        if self._is_noted:
            self._marks = self._marks.copy()
            self._is_noted = False
        return self._marks

    def _note(self, position: int) -> None:
        self._history.append((position, self._marks))
        self._is_noted = True

    # Goals.

    def _follow(self, moment: RunPoint) -> None:
        """Update the goals of the current step."""
        step = self.scenario.steps[self._marks.step]
        if self._marks.values[self._marks.step] is None:
            known = recall(step.remember, moment.view)
            if known is not None:
                self._change().values[self._marks.step] = known
        for goal in step.goals:
            self._watch(goal, moment)
        kept = self._kept[self._marks.step]
        awaited = [goal for goal in self._required[self._marks.step] if goal.mode == "eventually"] if kept else []
        if awaited and all(self.mark(goal.id).met for goal in awaited):
            for goal in kept:
                mark = self.mark(goal.id)
                if mark.values is not None and not mark.is_settled:
                    self._meet(goal, moment)

    def _watch_earlier(self, moment: RunPoint) -> None:
        """Update the optional goals of earlier steps, which can still be met."""
        for goals in self._optional[: self._marks.step]:
            for goal in goals:
                self._watch(goal, moment)

    def _watch(self, goal: Goal, moment: RunPoint) -> None:
        at = self._index[goal.id]
        before = mark = self._marks.goals[at]
        if mark.is_settled:
            return
        if goal.after is not None and not self.mark(goal.after).met:
            self._track_unreachable(goal, moment)
            return
        if mark.values is None:
            values = self._values(goal, moment)
            if values is None:
                return
            mark = replace(mark, values=values)
        holding = 0
        for part in goal.parts:
            holding += self._judge.holds(part, mark.values or {}, moment.view)
        if holding != mark.holding:
            mark = replace(mark, holding=holding)
        if mark is not before:
            self._change().goals[at] = mark
        if goal.mode == "eventually":
            if holding == len(goal.parts):
                self._meet(goal, moment)
            elif (
                goal.missed
                and mark.missed_at is None
                and self._judge.holds(goal.missed, mark.values or {}, moment.view)
            ):
                position, time_us = mark.missed_since or (moment.position, moment.time_us)
                self._change().goals[at] = replace(mark, missed_at=position, missed_at_us=time_us)
        elif (holding == 1) == (goal.mode == "never"):
            position, time_us = moment.position, moment.time_us
            lost = replace(mark, lost_at=position, missed_at=position, missed_at_us=time_us)
            self._change().goals[at] = lost

    def _track_unreachable(self, goal: Goal, moment: RunPoint) -> None:
        """Record when a goal that is not yet active became unreachable, so the learner can rewind to that point."""
        if not goal.missed or goal.remember:
            return
        at, outer = self._index[goal.id], self._marks.values[goal.step]
        mark = self._marks.goals[at]
        if outer is None or self._judge.holds(goal.missed, outer, moment.view) == (mark.missed_since is not None):
            return
        since = None if mark.missed_since is not None else (moment.position, moment.time_us)
        self._change().goals[at] = replace(mark, missed_since=since)

    def _values(self, goal: Goal, moment: RunPoint) -> Values | None:
        """Return the step's remembered values merged with the goal's own, or None if any is unavailable."""
        outer, own = self._marks.values[goal.step], recall(goal.remember, moment.view)
        return None if outer is None or own is None else {**outer, **own}

    def _meet(self, goal: Goal, moment: RunPoint) -> None:
        at = self._index[goal.id]
        self._change().goals[at] = replace(
            self._marks.goals[at],
            met_at=moment.position,
            met_at_us=moment.time_us,
            is_own_refusal=self._is_own_refusal,
            is_skipped=goal.id in self.skipping.goals,
        )

    def _earn_initial_goals(self, step: int) -> None:
        """Count the goals that were already met when the lab opened a step, which the learner has now completed."""
        for at in (self._index[goal.id] for goal in self.scenario.steps[step].goals):
            if self._marks.goals[at].is_skipped:
                self._change().goals[at] = replace(self._marks.goals[at], is_skipped=False)

    def _is_done(self, step: int) -> bool:
        """Return whether the next step may begin."""
        question = self.scenario.steps[step].question
        if self.scenario.steps[step].is_detour:
            return True
        if self.answers.open is not None and self.answers.open is question:
            return False
        if question is not None and question.rewinds:
            return (answer := self.answer_to(question.id)) is not None and bool(answer.correct)
        required = self._required[step]
        if question is not None and (question.delays_next_step or not required) and not self.is_decided(question.id):
            return False
        for goal in required:
            if not self.mark(goal.id).met:
                return False
        return True

    def _is_settled(self) -> bool:
        """Return whether all asked questions and all optional goals are decided."""
        return all(map(self.is_decided, self._marks.asked)) and all(
            self.mark(goal.id).is_settled for goals in self._optional for goal in goals
        )

    # Figures.

    def _take_figure(self, at: int, moment: RunPoint, changes: Changes) -> None:
        """Take the figure of a completed step if its moment has come, or if the run will not get there."""
        step, held = self.scenario.steps[at], self.answers.open
        question, figure, known = step.question, step.figure, self.known_in(at)
        if figure is None:
            return
        is_asked = question is not None and (step.is_detour or question.id in self._marks.asked)
        is_waiting = question is not None and is_asked and not self.is_decided(question.id)
        has_come = not is_waiting and (not figure.when or self._judge.holds(figure.when, known, moment.view))
        # A step without goals is complete before its actions have begun.
        is_late = bool(step.goals) and moment.time_us > self._marks.began_us + MAX_WAIT_US
        if has_come or is_late or (held is not None and held.step > at and not step.is_detour):
            marks = self._change()
            marks.figures = {**marks.figures, at: take_figure(figure, known, moment.view)}
            marks.awaited = tuple(other for other in marks.awaited if other != at)
            changes.figures.append(at)

    # Questions.

    def _ask(self, at: int, moment: RunPoint, changes: Changes) -> bool:
        """Ask a step's question if its trigger holds and no other question is open. Return whether it is skipped."""
        question, outer = self.scenario.steps[at].question, self._marks.values[at]
        if question is None or question.id in self._marks.asked or self.answers.open is not None or outer is None:
            return False
        if question.ask != START and not self._judge.holds(question.ask, outer, moment.view):
            return False
        own = recall(question.remember, moment.view)
        if own is None:
            return False
        asked = Asked({**outer, **own}, moment.position, moment.time_us, question.candidates(moment.view))
        self._change().asked[question.id] = asked
        if is_passed := self._passes(question):
            self._pass(question)
        elif self.answer_to(question.id) is None:
            self.answers.ask(question, asked)
            changes.questions.append(question)
        else:
            changes.asked_again.append(question)
        if self.scenario.run is None:
            return is_passed
        self._decide(moment, changes)
        return False

    def _decide(self, moment: RunPoint, changes: Changes) -> None:
        """Decide the questions asked on this branch. One that is still open when decided counts as skipped."""
        for question_id, before in list(self._marks.asked.items()):
            answer = self.answer_to(question_id)
            if (answer is not None and answer.came_true is not None) or question_id in self._marks.disturbed:
                continue
            question = self._questions[question_id]
            asked = question.watch(self._judge, before, moment)
            if asked is not before:
                self._change().asked[question_id] = asked
            # An unanswered question is decided only while it is open, and a design only after it is chosen.
            if answer is None and (self.answers.open is not question or question.is_per_branch):
                continue
            came_true = question.decide(self._judge, asked, moment)
            if came_true is None and answer is not None:
                came_true = question.decide_early(answer.choice, moment.position - asked.position)
            # In a fixed run, a question can be asked at the event that reveals it, and then waits for its answer.
            if came_true is None or (answer is None and self.scenario.run is not None):
                continue
            if question.is_fixed and not question.is_expected(answer.choice if answer else None, came_true):
                self._change().disturbed |= {question_id}
                changes.disturbed += [] if answer is not None and answer.is_passed else [question]
                continue
            answer = answer if answer is not None else self.answers.close(question, None)
            self._settle(self._judged(answer, asked, came_true, moment))
            if not answer.is_passed:
                changes.questions.append(question)

    def _settle(self, answer: Answer) -> None:
        known = self._change().answers if answer.question.is_per_branch or answer.is_skipped else self.answers.given
        known[answer.question.id] = answer

    def _judged(self, answer: Answer, asked: Asked, came_true: str, moment: RunPoint) -> Answer:
        """Return the answer with its outcome and the placeholder values for its feedback."""
        question = answer.question
        told = {**asked.values, **outcome(question.outcome, moment.view)}
        told |= question.feedback_values(answer.choice, came_true)
        position, time_us = moment.position, moment.time_us
        return replace(answer, came_true=came_true, decided_at=position, decided_us=time_us, told=told)
