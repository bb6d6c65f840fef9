"""Tracking of a lesson's goals, questions and answers on every branch of a room."""

from __future__ import annotations

from bisect import bisect_left
from collections.abc import Mapping
from typing import Any, Final

from app.common.errors import RequestError, as_sentence, message_of
from app.common.languages import ENGLISH, Words
from app.common.wire.server import Decided, Goal, Goals, RepairTest, StepFigure
from app.common.wire.server import Question as QuestionFrame
from app.lab.live.repair_tests import RepairTests, annotated, survived_attacks, verdict_document
from app.lab.live.visited_steps import VisitedSteps
from app.learning.explain.evidence import evidence, refusal_evidence
from app.learning.lessons import AnswerRefused, Answers, Changes, Lesson, Progress, Question, Scenario
from app.learning.lessons.acts import StepAction
from app.learning.lessons.answers import Answer, deciding_condition
from app.learning.lessons.conditions import operand
from app.learning.lessons.designing import WHO, Plan, plan_of, rest_of
from app.learning.lessons.document import (
    asked_questions,
    feedback,
    goals_document,
    lesson_document,
    question_document,
)
from app.learning.lessons.judging import Asked
from app.learning.lessons.marks import LEARNER
from app.learning.lessons.questions.repair import Repair
from app.learning.lessons.questions.repair_answer import rule_of
from app.learning.lessons.unexpected import is_harmless, last_action, unexpected_records
from raft_core.script import View
from raft_core.session import Session
from raft_core.sim.timeline import Branch, Recorded
from raft_core.trace.record import Answered, Declined, Extras

MAX_UNEXPECTED: Final = 20
"""The maximum number of unexpected interventions in a frame."""


class Guide:
    """The learner's progress through a lesson. Progress is tracked per branch, but all branches share the answers."""

    def __init__(self, lesson: Lesson, scenario: Scenario, session: Session, words: Words = ENGLISH) -> None:
        self.lesson: Final = lesson
        self.scenario: Final = scenario
        self._session = session
        self._words = words
        self.repairs: Final = RepairTests(scenario, session, words)
        self._progress = {session.main.id: Progress(scenario, Answers())}
        self.visited: Final = VisitedSteps(scenario, self._progress, session.main.id)
        # The explanation of the step that decided each question. Designs have one per branch.
        self._decided: dict[tuple[str, str], Decided] = {}
        # The branch whose run decided each question.
        self._decided_on: dict[tuple[str, str], str] = {}
        # The position after the last line of the action that decided each question, if one did.
        self._stopped_at: dict[tuple[str, str], int] = {}
        # The refused directives on each branch that affected the lesson.
        self._declined: dict[str, tuple[Declined, ...]] = {session.main.id: ()}
        # Per branch, the position at which each answer became known. It may have been given on another branch.
        self._answered_at: dict[str, dict[str, int]] = {session.main.id: {}}
        # The Unix timestamp of each answer.
        self._answered_s: dict[str, int] = {}
        # The leader at a position of a branch. It is cached because an old world may have to be replayed.
        self._leaders: dict[tuple[str, int], str] = {}

    @property
    def id(self) -> str:
        """The identifier `lesson/scenario`, as used in traces."""
        return f"{self.lesson.id}/{self.scenario.id}"

    def document(self) -> dict[str, Any]:
        """Return the lesson in the format of the welcome frame."""
        return lesson_document(self.lesson, self.scenario)

    def observe(self, branch: Branch, refused_by: str = "", refused: str = "", who: str = LEARNER) -> Changes:
        """Update the progress from the latest state of a branch, and return the changes.

        If a directive was just refused, `refused` is that directive, `refused_by` is the rule, and `who` asked for it.
        """
        session = self._session
        world, progress = session.world(branch), self._progress[branch.id]
        view = View(world, session.checks(branch), refused_by)
        step = session.timeline.step(branch, world.position)
        changes = progress.observe(view, world.position, world.time_us, step, who if refused else None)
        self.visited.observe(branch.id, changes)
        for question in changes.questions:
            answer = progress.answer_to(question.id)
            if answer is not None:
                self._note_answer(question)
            elif question.rewinds:
                self.repairs.record_attack(question, branch, progress.began[question.first_step])
            if answer is None or answer.came_true is None or answer.decided_at != world.position:
                continue
            self._decided_on[_key(question, branch)] = branch.id
            if not question.is_decided_by_clock(answer.came_true):
                found = refusal_evidence(session, branch, refused, self._words) if refused else None
                found = found or evidence(session, branch, world.position, deciding_condition(answer), self._words)
                self._decided[_key(question, branch)] = found
        if refused and (changes or self._mattered_only_elsewhere(branch, refused_by)):
            declined = Declined(world.position, branch.now_us, refused, refused_by, who)
            self._declined[branch.id] = (*self._declined[branch.id], declined)
        return changes

    def note_stop(self, branch: Branch, began: int) -> list[Question]:
        """Record that the lines of an action, which began after a position, end here. Return what they decided."""
        decided = [
            answer.question
            for answer in self._progress[branch.id].given
            if (answer.decided_at or 0) > began and self._decided_on.get(_key(answer.question, branch)) == branch.id
        ]
        self._stopped_at |= {_key(question, branch): branch.last_position for question in decided}
        return decided

    def _mattered_only_elsewhere(self, branch: Branch, rule: str) -> bool:
        """Return whether a refusal by this rule has affected the lesson on other branches, but not on this one.

        A question that another branch has decided does not change again, but this branch's trace must decide it too.
        """
        branches = {identity for identity, known in self._declined.items() if any(each.rule == rule for each in known)}
        return bool(branches) and branch.id not in branches

    def declined(self, branch: Branch) -> tuple[Declined, ...]:
        """Return the refused directives that affected the lesson. They are not steps, so a replay must repeat them."""
        return self._declined[branch.id]

    def remembered(self, branch: Branch) -> Mapping[str, str]:
        """Return the values that the lesson has recorded for the placeholders in its actions."""
        return self._progress[branch.id].remembered

    def fork(self, branch: Branch, *, opens_step: bool = False) -> None:
        """Initialize a new branch with its parent's progress at the fork position.

        If the branch `opens_step`, a design that was asked there is asked again.
        """
        if branch.parent is not None:
            parent = self._progress[branch.parent.id]
            self._progress[branch.id] = parent.fork(branch.fork_position, self.visited.skipping)
            if opens_step and self._progress[branch.id].reopen_design():
                self._session.plan(branch, [], WHO)
            self.visited.fork(branch.id)
            known = self._declined[branch.parent.id]
            self._declined[branch.id] = tuple(each for each in known if each.position <= branch.fork_position)
            answered = self._answered_at[branch.parent.id]
            self._answered_at[branch.id] = {
                question: min(position, branch.fork_position) for question, position in answered.items()
            }
            self.catch_up(branch)

    def catch_up(self, branch: Branch) -> None:
        """Finish the steps of a fixed run that end at the branch's position, and only waited for an answer."""
        if self.scenario.run is not None:
            self.observe(branch)

    def left_run_at(self, branch: Branch) -> int | None:
        """Return the first position at which a branch differs from the fixed run, even if it has yet to get there."""
        run, void_at = self.scenario.run or {}, self._progress[branch.id].void_at
        action = run.get(branch.last_position + 1)
        return action.position if void_at is None and action is not None and branch.now_us > action.time_us else void_at

    def progress(self, branch: Branch) -> Progress:
        """Return the learner's progress on a branch."""
        return self._progress[branch.id]

    @property
    def farthest_step(self) -> int:
        """The index of the last step that has begun on any branch."""
        return max(len(progress.began) for progress in self._progress.values()) - 1

    def unexpected(self, branch: Branch) -> list[Recorded]:
        """Return the learner's interventions on a branch that the lesson did not ask for."""
        if self.scenario.run is not None:
            # They do no harm, because the next button returns to the run.
            return []
        began, records = self._progress[branch.id].began, self._session.timeline.recorded(branch)
        return unexpected_records(self.scenario, began, records, lambda position: self._leader_at(branch, position))

    def last_action(self, branch: Branch) -> tuple[StepAction, Recorded] | None:
        """Return the action that a branch's last intervention has completed, with that intervention.

        Return None if the figure of its step has ended the action, or if the learner has made the move without it.
        """
        progress, records = self._progress[branch.id], list(self._session.timeline.recorded(branch))
        latest = bisect_left(progress.began, records[-1].position) - 1 if records else -1
        # An action's first lines may have completed its step, and the next step may have the same lines.
        for at in range(max(latest - 1, 0), min(latest + 1, len(self.scenario.steps))):
            step, line, figure = self.scenario.steps[at], records[-1], progress.figures.get(at)
            if at < latest and figure is not None and figure.position < line.position:
                continue
            own = (each for each in records if each.position > progress.began[at])
            if act := last_action(step, own, lambda position: self._leader_at(branch, position)):
                is_ended = figure is not None and figure.position > line.position and act.for_us is None
                # In a step with a figure, an action plays on immediately unless a question opens.
                is_by_hand = step.figure is not None and branch.now_us == line.time_us and progress.held is None
                return None if is_ended or is_by_hand else (act, line)
        return None

    def _leader_at(self, branch: Branch, position: int) -> str:
        key = branch.id, position
        if key not in self._leaders:
            view = View(self._session.timeline.world(branch, position), self._session.checks(branch))
            self._leaders[key] = str(operand("leader").value(view))
        return self._leaders[key]

    def is_disturbed(self, branch: Branch, question: str) -> bool:
        """Return whether a branch has contradicted a fixed answer, or had a fault while its question is open."""
        progress = self._progress[branch.id]
        asked, answer = progress.asked(question), progress.answer_to(question)
        if asked is None or not self.scenario.question(question).is_fixed:
            return False
        if answer is not None:
            return answer.came_true is None and progress.is_disturbed(question)
        if self.scenario.question(question).rewinds:
            return False
        later = [record for record in self.unexpected(branch) if record.position > asked.position]
        changed = any(not is_harmless(record.directive) for record in later)
        return changed or progress.is_disturbed(question)

    def is_same_run(self, question: str, seen: Branch, position: int, branch: Branch) -> bool:
        """Return whether `branch` can judge an answer that a viewer gave while watching `seen` at a position.

        It cannot if interventions outside the lesson have made it another run than the one that they predicted.
        """
        known, strays = self.scenario.question(question), self.unexpected(seen)
        before = [each for each in strays if each.position <= position]
        if known.is_per_branch:
            return True
        if before == strays and self._progress[seen.id].is_disturbed(question):
            # Time alone can lead away from the lesson's run.
            return False
        # A fixed answer is that of the lesson's run, whichever branch decides it.
        return (known.is_fixed and not before) or before == self.unexpected(branch)

    def has_outcome(self, branch: Branch, question: Question) -> bool:
        """Return whether the step that decided a question is part of a branch's history."""
        answer, decided_on = self._progress[branch.id].answer_to(question.id), self._decided_on.get((question.id, ""))
        if answer is None or answer.decided_at is None or answer.decided_at > branch.last_position:
            return False
        # A design is decided on each branch.
        other = self._session.timeline.branches[decided_on] if decided_on is not None else branch
        return branch.holder(answer.decided_at) is other.holder(answer.decided_at)

    def held(self, branch: Branch) -> Question | None:
        """Return the open question that blocks playback, if any."""
        return self._progress[branch.id].held

    def shown_outcomes(self) -> list[str]:
        """Return the predictions to which an answer would now be late. Designs can always be tried again."""
        shown = self.visited.shown_outcomes()
        return [question for question in self._answered_once() if question in shown]

    def own_locked_answers(self) -> dict[str, str]:
        """Return the choices that the learner has made in this room, for the predictions with no outcome yet."""
        choices = {question: answer.choice for question, answer in self.visited.own_answers().items()}
        return self._still_open(choices)

    def locked_answers(self) -> dict[str, str]:
        """Return the choices from other rooms that count in this one, because no run has shown their outcomes."""
        return self._still_open(self.visited.locked_elsewhere)

    def _still_open(self, choices: Mapping[str, str | None]) -> dict[str, str]:
        shown = self.visited.shown_outcomes()
        return {each: choice for each in self._answered_once() if each not in shown and (choice := choices.get(each))}

    def _answered_once(self) -> list[str]:
        """Return the questions in which only the first answer counts."""
        if self.lesson.rubric.get("answers") == "best":
            return []
        return [each.id for each in self.scenario.questions if not each.is_per_branch]

    def answer(
        self, branch: Branch, question: str, choice: str | None, answered_s: int | None = None, *, is_late: bool = False
    ) -> Question:
        """Record an answer given at the Unix time `answered_s`. Raises RequestError if the answer is invalid."""
        try:
            answered = self.visited.answer(branch.id, question, choice, is_late=is_late).question
        except AnswerRefused as error:
            raise _not_taken(error) from None
        self._note_answer(answered)
        if answered_s is not None:
            self._answered_s[question] = answered_s
        self.catch_up(branch)
        return answered

    def _note_answer(self, question: Question) -> None:
        """Record the position of every branch at the time a question is answered."""
        for identity, branch in self._session.timeline.branches.items():
            self._answered_at[identity].setdefault(question.id, branch.last_position)

    def check_answer(self, branch: Branch, question: str, choice: str | None) -> None:
        """Raise RequestError if `answer` would reject this choice."""
        try:
            self._progress[branch.id].check(question, choice)
        except AnswerRefused as error:
            raise _not_taken(error) from None

    def asked_at(self, branch: Branch, question: str) -> int | None:
        """Return the position at which a design was asked on this branch, or None for a repair or another question."""
        asked = self._progress[branch.id].asked(question)
        if asked is None:
            return None
        known = self.scenario.question(question)
        return asked.position if known.is_per_branch and not known.rewinds else None

    def plan_design(self, branch: Branch, question: Question) -> None:
        """Schedule the chosen design and the faults that test it. Do nothing for another kind of question."""
        progress = self._progress[branch.id]
        asked, answer = progress.asked(question.id), progress.answer_to(question.id)
        if question.is_per_branch and asked is not None and answer is not None:
            self._decided.pop(_key(question, branch), None)
            self._session.plan(branch, self._plan(branch, question, asked, answer.choice, branch.now_us), WHO)

    def _plan(self, branch: Branch, design: Question, asked: Asked, choice: str | None, now_us: int) -> Plan:
        if choice is not None and (repair := self.scenario.repairs.get(design.id)):
            return self.repairs.prepare(repair, choice, branch, asked.position)
        return plan_of(design, asked.values, choice, now_us)

    def running_test(self, branch: Branch) -> RepairTest | None:
        """Return the test of a repair on a branch, unless it has its verdict."""
        progress = self._progress[branch.id]
        question = None if progress.is_complete else self.scenario.steps[progress.step].question
        is_running = question is not None and question.rewinds and not progress.is_decided(question.id)
        return self._test(branch, question) if question and is_running else None

    def _test(self, branch: Branch, question: Question) -> RepairTest | None:
        answer = self._progress[branch.id].answer_to(question.id)
        is_tested = answer is not None and answer.choice is not None
        test = self.repairs.on(question, branch) if is_tested else None
        if test is None or test.difference is None or answer is None:
            return test
        # After a move of the learner's own, the run is no longer the one that the difference describes.
        records, end = self._session.timeline.recorded(branch), test.difference.position
        has_strayed = any(each.who != WHO and answer.position < each.position <= end for each in records)
        return test.model_copy(update={"difference": None}) if has_strayed else test

    def failed(self, repair: Question) -> list[str]:
        """Return the answers to a repair that have fallen, in the order of their branches."""
        answers = filter(None, (progress.answer_to(repair.id) for progress in self._progress.values()))
        return [answer.choice for answer in answers if answer.choice and answer.correct is False]

    def _repair_status(self, branch: Branch, repair: Repair) -> dict[str, Any]:
        test, answer = self._test(branch, repair), self._progress[branch.id].answer_to(repair.id)
        status: dict[str, Any] = {"test": test, "failed": sorted(set(map(rule_of, self.failed(repair))))}
        decided = answer.choice if answer is not None and answer.came_true is not None else None
        if decided and (verdict := verdict_document(repair, decided, self._words)):
            status["verdict"] = verdict
            status["survived"] = survived_attacks(repair, decided) if verdict.accepted else []
        return status

    def resume_planned_actions(self, branch: Branch) -> None:
        """Schedule the remaining actions of the latest design after a replay."""
        progress, session = self._progress[branch.id], self._session
        for question in reversed(self.scenario.questions):
            asked, answer = progress.asked(question.id), progress.answer_to(question.id)
            if question.is_per_branch and asked is not None and answer is not None:
                plan = self._plan(branch, question, asked, answer.choice, asked.time_us)
                records = session.timeline.recorded(branch)
                done = [r.directive for r in records if r.who == WHO and r.position > asked.position]
                left = [(time_us, action) for time_us, action in rest_of(plan, done) if time_us > branch.now_us]
                session.plan(branch, left, WHO)
                return

    def goals(self, branch: Branch) -> Goals:
        """Return a frame with the status of all goals on a branch."""
        progress = self._progress[branch.id]
        goals = [Goal.model_validate(goal) for goal in goals_document(progress)]
        return Goals(
            branch=branch.id,
            goals=goals,
            step=progress.step,
            points=progress.points,
            possible_points=progress.possible_points,
            began=progress.began,
            unexpected=[record.directive for record in self.unexpected(branch)[-MAX_UNEXPECTED:]],
            figures=self._figures(branch),
            shown_outcomes=self.shown_outcomes(),
            **({"locked_answers": locked} if (locked := self.locked_answers()) else {}),
            **({"left_at": progress.void_at} if self.scenario.run is not None and progress.void_at else {}),
            **self.visited.frame_fields(branch.id),
        )

    def _figures(self, branch: Branch) -> list[StepFigure]:
        """Return the figures to show while a branch is active. That of a repair has the notes of its test."""
        branches, figures = self._session.timeline.branches, []
        for at, (owner, document) in self.visited.figures(branch.id).items():
            question = self.scenario.steps[at].question
            test = self._test(branches[owner], question) if question is not None and question.rewinds else None
            figures.append(annotated(StepFigure.model_validate(document), test))
        return figures

    def stops_for_verdict(self, branch: Branch, question: Question) -> bool:
        """Return whether a decided question is shown at once. Otherwise its verdict waits for the step's figure."""
        answer = self._progress[branch.id].answer_to(question.id)
        has_fallen = question.is_per_branch and answer is not None and not answer.correct
        return self.scenario.steps[question.step].figure is None or has_fallen

    def question(self, branch: Branch, question: Question) -> QuestionFrame:
        """Return a frame with a question, its answer and its outcome."""
        document = question_document(question, self._progress[branch.id])
        known = self._decided.get(_key(question, branch)) if document["position"] is not None else None
        own = branch.id if question.is_per_branch else self._waits_on(question, branch)
        on = self._decided_on.get(_key(question, branch)) if document["position"] is not None else None
        more = {"branch": own, "decided": known, "decided_on": on, "disturbed": self.is_disturbed(branch, question.id)}
        stopped_at = self._stopped_at.get(_key(question, branch))
        answer = self._progress[branch.id].answer_to(question.id)
        more["is_late"] = answer is not None and answer.is_late
        if repair := self.scenario.repairs.get(question.id):
            document["repair"] |= self._repair_status(branch, repair)
        return QuestionFrame.model_validate({**document, **more, "stopped_at": stopped_at})

    def _waits_on(self, question: Question, branch: Branch) -> str | None:
        """Return the ID of the branch where a question is open, if it is unanswered and does not block this branch."""
        progress = self._progress[branch.id]
        if progress.answer_to(question.id) is not None or progress.held is question:
            return None
        return next((identity for identity, each in self._progress.items() if each.asked(question.id)), None)

    def asked(self, branch: Branch) -> list[Question]:
        """Return the questions asked so far on any branch, except those that this one has skipped."""
        progress = self._progress[branch.id]
        return [question for question in asked_questions(progress) if question.id not in progress.skipped.questions]

    def waiting(self, branch: Branch) -> list[Question]:
        """Return the unanswered questions that are open on this branch or another."""
        return [question for question in self.asked(branch) if self._progress[branch.id].answer_to(question.id) is None]

    def as_if(self, branch: Branch, question: str, choice: str | None) -> tuple[bool | None, str | None]:
        """Return whether a choice would have been correct, and its feedback.

        Both are None until the outcome is known, and for an opinion.
        """
        answer = self._progress[branch.id].as_if(question, choice)
        if answer is None or answer.question.is_opinion:
            return None, None
        return answer.correct, feedback(answer)

    def answers(self, branch: Branch) -> dict[str, tuple[str | None, bool | None]]:
        """Return each answer's choice and whether it was correct, by question ID. A late one counts as a skip."""
        given = (answer for answer in self._progress[branch.id].given if not answer.is_skipped)
        return {each.question.id: (None, None) if each.is_late else (each.choice, each.correct) for each in given}

    def enter(self, branch: Branch) -> list[Question]:
        """Switch to a branch, and return the questions whose state may differ there.

        Each branch has its own designs. An undecided question blocks, or is disturbed on, only some branches.
        """
        progress = self._progress[branch.id]
        progress.enter()
        designs = [question for question in self.asked(branch) if question.is_per_branch]
        others = [each for each in self.asked(branch) if each not in designs and not progress.is_decided(each.id)]
        return [design for design in designs if progress.asked(design.id)] + others

    def extras(self, branch: Branch) -> Extras:
        """Return the answers, goals and refused directives to include in a branch's trace."""
        progress = self._progress[branch.id]
        answers = [
            Answered(
                answer.question.id,
                "" if answer.is_late else answer.choice or "",
                answer.position,
                None if answer.is_late else answer.correct,
                self._given_at(branch, answer),
                self._answered_s.get(answer.question.id),
                answer.choice or "" if answer.is_late else "",
            )
            for answer in progress.given
            if progress.asked(answer.question.id) is not None
            or (answer.position <= branch.last_position and answer.question.step < progress.step)
        ]
        marks = {goal.id: progress.mark(goal.id).met_at for goal in self.scenario.goals}
        goals = {goal: position for goal, position in marks.items() if position is not None}
        return Extras(tuple(answers), goals, self._declined[branch.id], progress.skipped)

    def _given_at(self, branch: Branch, answer: Answer) -> int | None:
        """Return the position at which an answer became known on this branch, if that is after the question."""
        is_design = answer.question.is_per_branch
        at = answer.given_at if is_design else self._answered_at[branch.id].get(answer.question.id)
        return at if at is not None and at > answer.position else None


def _not_taken(error: AnswerRefused) -> RequestError:
    return RequestError("bad_answer", as_sentence(message_of(error)), where="question, choice")


def _key(question: Question, branch: Branch) -> tuple[str, str]:
    return question.id, branch.id if question.is_per_branch else ""
