"""The answers of `raft_core.analysis.why` as parts of a Why frame."""

from __future__ import annotations

from app.common.languages import Words
from app.common.wire.browser import Explain, Preview, WhatIf
from app.common.wire.server import CauseAnswer, CauseMoment, DecidingStep
from app.learning.explain.client_words import ClientWords
from app.learning.explain.decisions import decision_document
from app.learning.explain.why import account
from app.learning.lessons import Progress
from raft_core.analysis.reruns.run import Run
from raft_core.analysis.why.alternative import is_own_request
from raft_core.analysis.why.effect_texts import Effects
from raft_core.analysis.why.harm_texts import Causes
from raft_core.analysis.why.model import CausalMoment, Subject, WhyAnswer
from raft_core.analysis.work import Work
from raft_core.ids import NOBODY, server_name, server_number
from raft_core.sim.world import World


def subject_of(frame: Explain | Preview | WhatIf) -> Subject:
    """Return what a request asks about."""
    server = server_number(frame.server) if frame.server else NOBODY
    return Subject(frame.position, server, frame.index, frame.now, frame.is_stall, frame.client)


def withholds_answers(progress: Progress, world: World) -> bool:
    """Return whether the answers about a world could give away something that a lesson has yet to ask."""
    scenario = progress.scenario
    if progress.is_complete:
        return False
    if progress.held or any(step.layout.dashboard and step.layout.dashboard.hides for step in scenario.steps):
        return True
    # Raft's rule is what the learner has to find, until a rule of their own has been attacked.
    if scenario.is_round and not any(map(progress.is_decided, scenario.repairs)):
        return True
    # A step may break something before it asks about that. What the step before it has broken can be explained.
    return awaits_answer(progress) and bool(world.settings.variant) and progress.is_past_earlier_steps(world.position)


def awaits_answer(progress: Progress) -> bool:
    """Return whether the current step has a question without an answer, even if it has not been asked yet."""
    question = None if progress.is_complete else progress.scenario.steps[progress.step].question
    return question is not None and progress.answer_to(question.id) is None


def may_move_action(progress: Progress, directive: str) -> bool:
    """Return whether the outcomes of an action at other moments can't answer a question of the lesson.

    The other runs play on, so all questions that are still to come count, unless a step asks to move that action.
    """
    steps = progress.scenario.steps
    is_open = [step.question is not None and progress.answer_to(step.question.id) is None for step in steps]
    for at, step in enumerate(steps[: progress.step + 1]):
        if step.timing is not None and directive.startswith(step.timing.action) and not is_open[at]:
            return True
    return not progress.held and not any(is_open[progress.step :])


def answer_documents(run: Run, answers: list[WhyAnswer], words: Words, subject: Subject) -> Work[list[CauseAnswer]]:
    """Translate the answers about a subject, each with the rules of the step that decided it."""
    documents = []
    for answer in answers:
        t = words_for(run, answer, words)
        moments = [_moment_document(run, answer, moment, t) for moment in answer.moments]
        yield
        shown_at = max(subject.position, subject.now, answer.decided_at)
        decided = (yield from _step_document(run, answer, shown_at, words)) if answer.decided_at else None
        documents.append(
            CauseAnswer(
                question=t(answer.question),
                says=t(answer.says),
                moments=moments,
                decided=decided,
                names_decision=answer.says.key == Causes.changed_rule.key,
                lists_effects=answer.question.key == Effects.question.key,
            )
        )
        yield
    return documents


def words_for(run: Run, answer: WhyAnswer, words: Words) -> Words:
    """Return a language that names the clients as the card does at the end of an answer."""
    return ClientWords(words, run.world(answer.moments[-1].position))


def _step_document(run: Run, answer: WhyAnswer, shown_at: int, t: Words) -> Work[DecidingStep]:
    position = answer.decided_at
    verdicts, wrong = run.session.timeline.explain(run.branch, position), run.status.at(position).wrong_answers
    before, step = run.world(position - 1), run.step(position)
    told = account(run.world(position), step, None, verdicts, t, wrong)
    yield
    return DecidingStep(
        position=position,
        server=told.server,
        headline=told.headline,
        text=told.text,
        source=told.source,
        verdicts=told.verdicts,
        decision=decision_document(before, step, verdicts, run.world(shown_at), t),
        shown_at=shown_at,
    )


def _moment_document(run: Run, answer: WhyAnswer, moment: CausalMoment, t: Words) -> CauseMoment:
    names = map(server_name, moment.servers)
    return CauseMoment(
        position=moment.position,
        time_us=moment.time_us,
        kind=moment.kind,
        says=t(moment.says),
        directive=moment.directive,
        targets=[f"{name}:{moment.index}" if moment.index else name for name in names],
        has_why=moment.has_why,
        instead=t(moment.instead or ""),
        is_subject=bool(moment.directive) and is_own_request(run, answer, moment.position),
    )
