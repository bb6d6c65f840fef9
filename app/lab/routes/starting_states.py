"""The route of the editor for starting logs. It turns a state into Raft script, and answers questions about it."""

from __future__ import annotations

from collections.abc import Callable, Container, Iterable, Sequence
from dataclasses import replace
from typing import Annotated, Final, Self

from fastapi import APIRouter, Request
from pydantic import BaseModel, ConfigDict, Field, model_validator
from starlette.responses import JSONResponse

from app.common.http.rate_limits import JobLimit
from app.common.languages import Words
from app.lab.context import LabContext
from app.lab.routes.bodies import parse_body
from app.lab.routes.setups import MAX_SCRIPT
from raft_core.ids import MAX_SERVERS, NOBODY, SERVER_NAMES, ServerId, server_number
from raft_core.practice.given_logs.origin import Origin, find_origin
from raft_core.practice.given_logs.outlook import ElectionOutlook, Safety, find_electable, find_safe
from raft_core.practice.given_logs.runs import CaptionedRun
from raft_core.practice.starting_states import (
    Contradiction,
    find_contradictions,
    find_false_leaders,
    infer_led_term,
    with_empty_servers,
)
from raft_core.script.editing import EditableScript, is_whiteboard, with_whiteboard
from raft_core.sim.scenario import ServerStart
from raft_core.variant import find

MAX_ENTRIES: Final = 40
MAX_TERM: Final = 999
MAX_BODY_BYTES: Final = 49_152
DEFAULT_SETUP: Final = "cluster S1 timing=classroom timers=manual"
"""Its timers wait, so that the learner chooses who starts an election."""


class ServerStartRequest(BaseModel):
    """One server's starting state. `log` has the terms of its entries. Without a `term`, it has the default one."""

    model_config = ConfigDict(extra="forbid", strict=True)

    log: list[Annotated[int, Field(ge=1, le=MAX_TERM)]] = Field(max_length=MAX_ENTRIES)
    term: int | None = Field(None, ge=0, le=MAX_TERM)
    voted_for: str | None = None
    commit: int = Field(0, ge=0, le=MAX_TERM)
    up: bool = True
    leads: bool = False


class StartingState(BaseModel):
    """The states of S1, S2 and so on, the script and the settings to start them with, and the questions to answer."""

    model_config = ConfigDict(extra="forbid", strict=True)

    servers: list[ServerStartRequest] = Field(min_length=1, max_length=MAX_SERVERS)
    setup: str = Field(DEFAULT_SETUP, max_length=MAX_SCRIPT)
    whiteboard: bool | None = None
    noop: bool = False
    variant: list[str] = []
    cluster_size: int | None = Field(None, ge=1, le=MAX_SERVERS)
    find_run: bool = False
    find_electable: bool = False
    find_safe: bool = False

    @property
    def size(self) -> int:
        """The number of servers in the cluster, including those without a given state."""
        return self.cluster_size or len(self.servers)

    @model_validator(mode="after")
    def _check_names(self) -> Self:
        if self.size < len(self.servers):
            raise ValueError("cluster_size must be at least the number of servers")
        names = SERVER_NAMES[1 : self.size + 1]
        if any(server.voted_for not in (None, *names) for server in self.servers):
            raise ValueError(f"voted_for must be null or one of {', '.join(names)}")
        EditableScript.read(self.setup)
        self.variant = [find(name).name for name in self.variant]
        return self

    def starts(self) -> tuple[ServerStart, ...]:
        """Return the given states. The default term is the highest of any entry or leader."""
        logs = [tuple(each.log) for each in self.servers]
        terms = [
            infer_led_term(log, logs) if each.leads and each.term is None else each.term
            for each, log in zip(self.servers, logs, strict=True)
        ]
        led = [term or 0 for each, term in zip(self.servers, terms, strict=True) if each.leads]
        default = max([0, *led, *(term for log in logs for term in log)])
        return tuple(
            ServerStart(
                number,
                default if term is None else term,
                server_number(each.voted_for) if each.voted_for else number if each.leads and term else NOBODY,
                tuple(each.log),
                each.commit,
                each.up,
                leads=each.leads,
            )
            for number, (each, term) in enumerate(zip(self.servers, terms, strict=True), 1)
        )

    def script(self, false_leaders: Container[ServerId]) -> str:
        """Return `setup` with the given states and settings. The false leaders start as followers."""
        starts = [replace(each, leads=False) if each.server in false_leaders else each for each in self.starts()]
        script = EditableScript.read(self.setup).with_starts(with_empty_servers(starts, self.size))
        settings = script.scenario.settings
        settings = replace(settings, variant=tuple(self.variant) or settings.variant)
        if self.whiteboard is not None and self.whiteboard != is_whiteboard(settings):
            settings = with_whiteboard(settings, is_on=self.whiteboard)
        return script.with_settings(replace(settings, noop=self.noop)).text


def starting_states_router(context: LabContext) -> APIRouter:
    """Create the route that checks a starting state."""
    router, jobs = APIRouter(), JobLimit(context.settings.max_jobs)

    @router.post("/api/starting-states")
    async def check(request: Request) -> JSONResponse:
        """Return a state's script, the reasons why Raft cannot reach it, and the answers that were requested."""
        state, words = await parse_body(request, StartingState, None, MAX_BODY_BYTES), context.words(request)
        starts, size = state.starts(), state.size
        found: Sequence[Contradiction] = find_contradictions(starts, size)
        has_script = not any(each.is_malformed for each in found)
        has_future = has_script and not any(each.breaks_logs for each in found)

        async def search[T](job: Callable[[Sequence[ServerStart], int], T]) -> T:
            with jobs.admit(request) as address:
                return await context.workers.for_visitor(address).submit(job, starts, size)

        false_leaders = find_false_leaders(starts, size) if has_script else {}
        answer: dict[str, object] = {
            "script": state.script(false_leaders) if has_script else None,
            "terms": [start.term for start in starts],
            "false_leaders": {SERVER_NAMES[server]: words(says) for server, says in false_leaders.items()},
        }
        if state.find_run:
            origin = await search(find_origin)
            found = origin.contradictions
            answer |= _origin_document(origin, words)
        if state.find_electable:
            answer["electable"] = _election_document(find_electable(starts, size), words) if has_future else None
        if state.find_safe:
            answer["safety"] = _safety_document(await search(find_safe), words) if has_future else None
        reasons = [_reason_document([each], words) for each in found]
        answer["contradiction"] = _reason_document(found, words) | {"reasons": reasons} if found else None
        return JSONResponse(answer)

    return router


def _reason_document(found: Sequence[Contradiction], words: Words) -> dict[str, object]:
    entries = {place for each in found for place in each.entries}
    fields = {place for each in found for place in each.fields}
    says = " ".join(words(sentence) for each in found for sentence in each.sentences)
    return {"says": says, "places": _places(entries) + _places(fields)}


def _origin_document(origin: Origin, words: Words) -> dict[str, object]:
    return {
        "verdict": origin.verdict,
        **_summary_document(origin, words),
        **(_run_document(origin.run, words) if origin.run else {"run": None, "story": []}),
        "hints": [
            {"says": words(hint.says), hint.setting: hint.value} for hint in origin.hints if hint.value <= MAX_TERM
        ],
        "followers": [
            {"server": SERVER_NAMES[each.server], "verdict": each.verdict, "says": words(each.says)}
            for each in origin.followers
        ],
    }


def _election_document(election: ElectionOutlook, words: Words) -> dict[str, object]:
    candidates = [
        {
            "server": SERVER_NAMES[each.server],
            "can_win": each.can_win,
            "voters": [SERVER_NAMES[voter] for voter in each.voters],
            "can_win_now": each.can_win_now,
            "voters_now": [SERVER_NAMES[voter] for voter in each.voters_now],
            "says": words(each.says),
        }
        for each in election.candidates
    ]
    ranking = [[SERVER_NAMES[server] for server in group] for group in election.ranking]
    return {**_summary_document(election, words), "candidates": candidates, "ranking": ranking}


def _safety_document(safety: Safety, words: Words) -> dict[str, object]:
    return {
        **_summary_document(safety, words),
        "index": safety.index,
        "places": _places(safety.entries),
        "losses": [
            {"says": words(loss.says), "places": _places(loss.entries), **_run_document(loss.run, words)}
            for loss in safety.losses
        ],
        "undecided": _places(safety.undecided),
    }


def _summary_document(answer: Origin | ElectionOutlook | Safety, words: Words) -> dict[str, object]:
    return {"says": words(answer.says), "assumptions": [words(each) for each in answer.assumptions]}


def _run_document(run: CaptionedRun, words: Words) -> dict[str, object]:
    return {"run": run.script, "story": [vars(caption) | {"says": words(caption.says)} for caption in run.story]}


def _places(places: Iterable[tuple[ServerId, int | str]]) -> list[tuple[str, int | str]]:
    return [(SERVER_NAMES[server], part) for server, part in sorted(places)]
