"""The answers to the lines of script that change nothing: `show`, `expect`, `always` and `never`."""

from __future__ import annotations

from typing import Final

from app.common.languages import Words
from app.common.wire.server import Accepted, Refused
from app.lab.live.directives import evaluate
from app.lab.live.room import Room
from raft_core.analysis.reruns.run import Run
from raft_core.ids import NOBODY
from raft_core.phrase import Phrase, Text, Texts
from raft_core.script import Expect, Show, View
from raft_core.script.directive import Query, Watch
from raft_core.script.predicate import operands
from raft_core.script.show import show_cluster, show_server

STEPS_PER_SLICE: Final = 32


class Queries(Texts):
    """The answers about a moment."""

    state = Text("The state at event {position}:")
    holds = Text("{predicate} holds at event {position}.")
    fails = Text("{predicate} doesn't hold at event {position}.")
    always = Text("{predicate} holds from event {position} to the end of the run so far.")
    never = Text("{predicate} never holds from event {position} to the end of the run so far.")


async def answer_query(
    room: Room, run: Run, position: int, query: Query, request: int, words: Words
) -> Accepted | Refused:
    """Answer a query about a position of a run. A false claim is refused."""

    def accept(says: Phrase, lines: list[str]) -> Accepted:
        return Accepted(request=request, branch=run.branch.id, position=position, says=words(says), lines=lines)

    world = run.world(position)
    if isinstance(query, Show):
        lines = show_cluster(world) if query.server == NOBODY else show_server(world, query.server)
        return accept(Queries.state(position), lines)
    predicate, checks = query.predicate, run.session.checks_at(run.branch, position)
    is_forbidden = isinstance(query, Watch) and query.is_forbidden
    last = position if isinstance(query, Expect) else run.branch.last_position
    while await evaluate(room, view := View(world, checks), predicate) != is_forbidden:
        if world.position == last:
            text = Queries.holds if isinstance(query, Expect) else Queries.never if is_forbidden else Queries.always
            return accept(text(predicate=predicate.text, position=position), [])
        world, step = run.session.timeline.successor(run.branch, world)
        checks.fold(world, step)
        if step.position % STEPS_PER_SLICE == 0:
            await room.give_way()
    says = (Queries.holds if is_forbidden else Queries.fails)(predicate=predicate.text, position=world.position)
    return Refused(request=request, rule="expect", says=words(says), lines=[operands(predicate, view)])
