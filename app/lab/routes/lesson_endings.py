"""The pages that follow a scenario and a lesson: the closing problem and the recap."""

from __future__ import annotations

from typing import Any

from fastapi import APIRouter, Request
from starlette.responses import HTMLResponse

from app.common.errors import RequestError
from app.common.http.rate_limits import address_of
from app.common.languages import Words
from app.common.templates import TranslatedTexts
from app.common.texts import Pages
from app.lab.context import LabContext
from app.lab.live.opening import look_up_scenario
from app.lab.routes.scenario_texts import resolve_links
from app.learning.handbook.chapters import load_chapters
from app.learning.handbook.load import handbook
from app.learning.lessons.document import sheet_document
from app.learning.lessons.model import Lesson
from app.learning.lessons.own_design import departures
from app.learning.lessons.path import after_problem, lab_path
from app.learning.practice.service import check_type_name
from raft_core.phrase import Text, Texts


class FinishTexts(Texts):
    """The texts of the page after a lesson in rounds."""

    attack = Text("The explorer attacks these rules, live")
    no_proof = Text(
        "A schedule is one run of three to five servers with its own faults. Raft's own rules fill in whatever the "
        "rounds don't cover. Passing is evidence, not proof: the next schedule could break your rules."
    )
    figure_key = Text(
        "The paper's summary of Raft, in our words. The numbers show which rounds lead to each rule. A rule stays "
        "hidden until you finish those rounds. No round covers the {count:rule|rules} with a dash."
    )
    round = Text("Round")
    no_round = Text("Not in any round")
    next = Text("What comes next")
    lessons_next = Text("See the rules work together, with the timers, snapshots and clients that the rounds left out.")


def lesson_endings_router(context: LabContext) -> APIRouter:
    """Create the routes for closing problems and recaps. The browser adds the learner's progress."""
    router = APIRouter(default_response_class=HTMLResponse)

    @router.get("/challenge/{lesson_id}/{scenario_id}")
    async def challenge(request: Request, lesson_id: str, scenario_id: str) -> HTMLResponse:
        """Render a scenario's problem. A lecture or homework adds `?aside`, which hides the links to other pages."""
        words = context.words(request)
        lesson, scenario = look_up_scenario(context.catalogue.spoken(words.tag), lesson_id, scenario_id)
        if scenario.challenge is None:
            raise RequestError("no_challenge", Pages.no_challenge(), where="scenario", status=404)
        check_type_name(scenario.challenge.type)
        context.practice.for_visitor(address_of(request)).warm_up()
        return context.templates.page(
            "lessons/challenge.html",
            words,
            lesson=lesson,
            scenario=scenario,
            is_aside="aside" in request.query_params,
            lab=lab_path(lesson, scenario),
            onward=after_problem(lesson, scenario),
        )

    @router.get("/recap/{lesson_id}")
    async def recap(request: Request, lesson_id: str) -> HTMLResponse:
        """Render a lesson's recap. A lesson in rounds shows the rules that the learner has found instead."""
        words = context.words(request)
        catalogue = context.catalogue.spoken(words.tag)
        lesson, _ = look_up_scenario(catalogue, lesson_id)
        if lesson.is_in_rounds:
            return context.templates.page("lessons/finish.html", words, lesson=lesson, **_finish_content(lesson, words))
        follow_ups = [each for each in catalogue.working if each.is_in_rounds and lesson.id in each.prerequisites]
        texts = " ".join([lesson.recap, *(each.recap_step.reveal for each in lesson.scenarios if each.recap_step)])
        works = {name: work for name, work in lesson.works.items() if f"[{name}]" in texts}
        chapter = load_chapters(catalogue.working, words.tag).get(lesson.id)
        return context.templates.page(
            "lessons/recap.html",
            words,
            lesson=lesson,
            chapter=chapter,
            follow_ups=follow_ups,
            works=works,
            resolve_links=resolve_links,
        )

    return router


def _finish_content(lesson: Lesson, words: Words) -> dict[str, Any]:
    """Return the lesson's sheet, and the handbook's Figure 2 if that names any of the rounds."""
    figure = handbook(words.tag).pages["figure-2"]
    numbers = {scenario.id: scenario.number for scenario in lesson.scenarios}
    covered = [not numbers.keys().isdisjoint(item.rounds) for section in figure.sections for item in section.items]
    lines = zip(sheet_document(lesson), lesson.rounds, strict=True)
    return {
        "texts": TranslatedTexts(FinishTexts, words),
        "sheet": [line | {"departures": departures(*each)} for line, each in lines],
        "figure": figure if any(covered) else None,
        "numbers": numbers,
        "uncovered": covered.count(False),
    }
