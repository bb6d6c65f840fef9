"""The route with which the last page of a lesson of repairs has the explorer attack the learner's design."""

from __future__ import annotations

from typing import Annotated, Final

from fastapi import APIRouter, Query, Request
from starlette.responses import JSONResponse

from app.common.errors import RequestError
from app.common.http.rate_limits import JobLimit
from app.lab.context import LabContext
from app.lab.live.opening import look_up_scenario
from app.learning.lessons.own_design import accepted_decisions, attack_design, design_of
from raft_core.phrase import Text, Texts

BATCH: Final = 10
"""The number of schedules in one request. It takes about a tenth of a second, so other visitors do not wait long."""
MAX_SCHEDULE: Final = 1_000_000


class DesignErrors(Texts):
    """The reasons why a design cannot be attacked."""

    no_rounds = Text("This lesson has no repairs.")
    unknown_rule = Text("{rule} isn't a repair that works in this lesson.")


def design_attacks_router(context: LabContext) -> APIRouter:
    """Create the route that runs a few schedules. The browser asks again for as long as it wants more."""
    router, jobs = APIRouter(), JobLimit(context.settings.max_jobs)

    @router.get("/api/lessons/{lesson_id}/attack")
    async def attack(
        request: Request,
        lesson_id: str,
        rule: Annotated[list[str], Query(default_factory=list)],
        first: Annotated[int, Query(ge=0, le=MAX_SCHEDULE)] = 0,
    ) -> JSONResponse:
        """Run the schedules from `first` on. Each `rule` is a chosen repair, as `scenario/question/option`."""
        lesson, _ = look_up_scenario(context.catalogue, lesson_id)
        if not lesson.rounds:
            raise RequestError("no_rounds", DesignErrors.no_rounds(), where="lesson", status=404)
        try:
            design = design_of(lesson, {key: option for key, _, option in (each.rpartition("/") for each in rule)})
        except KeyError as error:
            says = DesignErrors.unknown_rule(repr(error.args[0]))
            raise RequestError("unknown_rule", says, where="rule", status=422) from None
        with jobs.admit(request) as address:
            workers = context.workers.for_visitor(address)
            count = min(BATCH, workers.max_batch)
            survived, found = await workers.submit(attack_design, design, first, count, accepted_decisions(lesson))
        broken = found and {
            "says": context.words(request)(found.finding.says),
            "scenario": found.scenario,
            "clash": found.clash,
            "script": found.script,
        }
        return JSONResponse({"survived": survived, "broken": broken})

    return router
