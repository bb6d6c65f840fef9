"""Checks that a question is asked, that its answer is not visible yet, and that the run decides it as stated."""

from __future__ import annotations

from dataclasses import replace
from itertools import product
from typing import assert_never

from app.common.wire.server import Question as QuestionFrame
from app.learning.lesson_tools.form_proof import FormProof
from app.learning.lesson_tools.trial import LessonTrial, try_design
from app.learning.lessons.attacks import solution_attack
from app.learning.lessons.document import feedback
from app.learning.lessons.error import ScriptError
from app.learning.lessons.questions.base import Question, SolutionOutcome
from app.learning.lessons.questions.design import FALLS, STANDS
from app.learning.lessons.questions.form import RuleForm
from app.learning.lessons.questions.repair import Repair
from app.learning.lessons.questions.vote import VoteQuestion
from app.learning.lessons.repair_attacks import attack_on

Proof = tuple[str, str]
"""A (problem, fact) pair, of which one is empty. Each completes a sentence that starts with the question."""


def prove(question: Question, trial: LessonTrial) -> Proof:
    """Check a question against the run of the solution."""
    asked, answer = trial.asked.get(question.id), trial.progress.answer_to(question.id)
    if asked is None:
        return " is never asked while the solution runs", ""
    if unknown := sorted(question.frame_fields(None).keys() - QuestionFrame.model_fields.keys()):
        return f": a question frame has no field {unknown[0]}; put it in details", ""
    if asked.held_when_asked and (problem := question.check_asked(asked.held_when_asked)):
        return f": {problem}", ""
    if answer is None or answer.came_true is None:
        return f" is asked at event {asked.position} and never decided", ""
    candidates = trial.progress.answers.asked[question.id].candidates
    problem = question.check_decided(
        SolutionOutcome(answer.came_true, answer.decided_at, asked.held_when_decided, candidates)
    )
    if not problem and question.is_per_branch:
        problem = _try_other_answers(question, trial)
    if problem:
        return f": {problem}", ""
    if feedback(answer) is None and not isinstance(question, VoteQuestion):
        return " is decided without a reason", ""
    when = f"asked at event {asked.position}, decided at event {answer.decided_at}"
    return "", f": {question.summarize(answer.came_true)}, {when}"


def _try_other_answers(question: Question, trial: LessonTrial) -> str:
    match repair := trial.progress.scenario.repairs.get(question.id):
        case None:
            return _try_designs(question, trial)
        case RuleForm():
            return next(FormProof(repair, trial).problems(), "")
        case Repair():
            return _try_designs(repair, trial) or _try_other_attacks(repair, trial)
        case _:
            assert_never(repair)


def _try_designs(question: Question, trial: LessonTrial) -> str:
    """Try every design: those marked as right must hold, the others must fail."""
    right = question.answer.split(",")
    if len(right) == len(question.labels()):
        return "every design stands, so there is nothing to choose"
    for option, _ in question.labels():
        try:
            found = try_design(trial, question, option).progress.answer_to(question.id)
        except ScriptError as error:
            return f"design {option} cannot be tried: {error}"
        came_true = found.came_true if found is not None else None
        if came_true is None:
            return f"design {option} neither stands nor falls"
        if (came_true == STANDS) != (option in right):
            meant = STANDS if option in right else FALLS
            return f"design {option} is marked as one that {meant}, but it {came_true}"
    return ""


def _try_other_attacks(question: Repair, trial: LessonTrial) -> str:
    """Check that a repair which is marked as right also survives the solution, and the attacks on the others."""
    scenario = trial.progress.scenario
    attacks = {"the solution": solution_attack(scenario, question)}
    attacks |= {f"the attack on {option.id}": option.then for option in question.options}
    world = trial.session.timeline.world(trial.branch, trial.progress.began[question.first_step])
    for choice, (name, attack) in product(question.right_options, attacks.items()):
        twig = replace(trial, asked={}, began={}, claims=None)
        twig.test_repair(question, choice, attack_on(question, question.read(choice), attack, world)[1])
        if twig.progress.is_disturbed(question.id):
            return f"repair {choice} is marked as right, but it does not survive {name}"
    return ""
