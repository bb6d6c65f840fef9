"""The recording of a scenario as its text plays it, with the moment of each step's question and figure."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Any

import orjson

from app.common.languages import Words
from app.common.wire.server import StepFigure
from app.lab.live.recording import script_of
from app.lab.live.repair_tests import RepairTests, annotated
from app.lab.routes.script_recordings import compress, record_sessions
from app.learning.lesson_tools.rehearsal import play_branches, with_attacks
from app.learning.lesson_tools.trial import LessonTrial, solve
from app.learning.lessons.document import figures_document, lesson_document, question_document
from app.learning.lessons.model import Lesson, Scenario
from app.learning.lessons.questions.repair import Repair
from raft_core.analysis.reruns.run import Run
from raft_core.analysis.status.severity import is_unsafe
from raft_core.analysis.why.harms import find_harm_at, find_latest_harm
from raft_core.explore.harm import find_deciders


@dataclass(slots=True, frozen=True)
class RecordedScenario:
    """The compressed document for the frame that draws the pictures, and the answered question of each step by ID.

    `acts_before_question` has the number of each step's actions that lead up to its question.
    """

    document: bytes
    questions: dict[str, dict[str, Any]]
    acts_before_question: dict[str, int]


def record_scenario(lesson: Lesson, scenario: Scenario, words: Words) -> RecordedScenario:
    """Play a scenario with right answers, and record all its branches."""
    trials = _play(scenario)
    steps = lesson_document(lesson, scenario)["scenario"]["steps"]
    explains = any("why" in step["views"] for step in steps)
    sessions = list(dict.fromkeys(trial.session for trial in trials))
    rendered = record_sessions(sessions, words, explains=explains)
    played = [id(branch) for session in sessions for branch in session.timeline.branches.values()]
    names = dict(zip(played, rendered.session.timeline.branches, strict=False))
    runs = [(names[id(trial.branch)], trial) for trial in trials if id(trial.branch) in names]
    questions = {
        step.id: question_document(step.question, _deciding(trials, step.question.id).progress)
        for step in scenario.steps
        if step.question is not None
    }
    pictures: list[dict[str, Any]] = [
        {
            "step": step,
            "picks": questions.get(step["id"], {}).get("picks"),
            "asked": _find_question(runs, scenario, at),
            "figure": _find_figure(runs, scenario, at, words),
        }
        for at, step in enumerate(steps)
    ]
    trial_of = dict(runs)
    for picture in pictures:
        trial = trial_of[picture["figure"]["branch"]]
        picture["culprits"] = _find_culprits(trial, picture["figure"])
        picture["script"] = script_of(trial.session, trial.session.fork(trial.branch, picture["figure"]["position"]))
    reasons = rendered.reasons.lines() if explains else ()
    recording = "\n".join((*rendered.frames, *(line.decode() for line in reasons)))
    before = {
        step.id: max(trial.acts_before_question.get(at, 0) for trial in trials)
        for at, step in enumerate(scenario.steps)
    }
    document = {"pictures": pictures, "recording": recording, "edition": rendered.session.timeline.scenario.edition}
    return RecordedScenario(compress(orjson.dumps(document)), questions, before)


def _play(scenario: Scenario) -> list[LessonTrial]:
    """Return the branches of the text's buttons, and those of the solution if the buttons leave something out."""
    trials = play_branches(scenario, len(scenario.steps) - 1)
    figures = {at for trial in trials for at in trial.progress.figures}
    has_figures = all(step.figure is None or at in figures for at, step in enumerate(scenario.steps))
    has_answers = all(_deciding(trials, each.id).progress.is_decided(each.id) for each in scenario.questions)
    if has_figures and has_answers and trials[-1].progress.is_complete:
        return trials
    return [*trials, *with_attacks(solve(scenario))]


def _deciding(trials: list[LessonTrial], question: str) -> LessonTrial:
    return next((trial for trial in trials if trial.progress.is_decided(question)), trials[-1])


def _find_question(runs: list[tuple[str, LessonTrial]], scenario: Scenario, at: int) -> dict[str, Any]:
    """Return the branch and position at which a step's question is asked, or else at which the step begins."""
    question = scenario.steps[at].question
    for branch, trial in runs:
        if question is not None and (asked := trial.progress.asked(question.id)) is not None:
            return {"branch": branch, "position": asked.position}
    for branch, trial in runs:
        if len(trial.progress.began) > at:
            return {"branch": branch, "position": trial.progress.start_of(at)}
    return {"branch": runs[-1][0], "position": runs[-1][1].branch.last_position}


def _find_figure(runs: list[tuple[str, LessonTrial]], scenario: Scenario, at: int, words: Words) -> dict[str, Any]:
    """Return a step's figure. A step without one gets the moment of its completion, without focus and notes."""
    step = scenario.steps[at]
    for branch, trial in runs:
        for figure in figures_document(trial.progress, branch):
            if figure["step"] == step.id:
                repair = scenario.repairs.get(step.question.id) if step.question else None
                return _at_difference(figure, repair, trial, words) if repair else figure
    branch, trial = next((run for run in runs if run[1].progress.step > at), runs[-1])
    ended = [*trial.progress.began[at + 1 :], trial.branch.last_position][0]
    return {"step": step.id, "branch": branch, "position": ended, "focus": [], "notes": []}


def _find_culprits(trial: LessonTrial, figure: dict[str, Any]) -> dict[str, int]:
    """Return the servers that *Why* blames for a harm in a figure's step, each with its decision's position."""
    findings = trial.session.findings(trial.branch, figure["position"])
    if not any(is_unsafe(each) and each.position > figure.get("start", 0) for each in findings):
        return {}
    run = Run.judge(trial.session, trial.branch)
    harm = find_latest_harm(run, figure["position"])
    if harm is None or harm.position <= figure.get("start", 0):
        harm = find_harm_at(run, findings[-1].position)
    return find_deciders(run, harm) if harm else {}


def _at_difference(figure: dict[str, Any], repair: Repair, trial: LessonTrial, words: Words) -> dict[str, Any]:
    """Move a repair's figure to where the right rule first changes the run, with the note that the lab writes there."""
    tests, start = RepairTests(trial.progress.scenario, trial.session, words), trial.progress.began[repair.first_step]
    tests.prepare(repair, repair.right_choice, trial.branch, start)
    test = tests.on(repair, trial.branch)
    if test is None or test.difference is None:
        return figure
    return annotated(StepFigure.model_validate(figure | {"position": test.difference.position}), test).model_dump()
