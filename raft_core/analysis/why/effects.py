"""What followed from an action: the differences between the run and the run without it."""

from collections.abc import Hashable, Iterator
from dataclasses import dataclass, replace
from functools import reduce
from heapq import merge
from itertools import islice, repeat
from typing import Final

from raft_core import event as happened
from raft_core.analysis.facts.durations import format_seconds
from raft_core.analysis.facts.reach import leaders_of
from raft_core.analysis.reruns.other_run import OtherRun
from raft_core.analysis.reruns.run import Run
from raft_core.analysis.why.effect_texts import Effects, HarmsDone
from raft_core.analysis.why.harm_texts import Outcomes
from raft_core.analysis.why.history import History
from raft_core.analysis.why.model import MAX_MOMENTS, CausalMoment, WhyAnswer
from raft_core.analysis.why.moments import action_at
from raft_core.analysis.why.outcomes import ROLES, describe_request
from raft_core.analysis.work import Work
from raft_core.configuration import Configuration
from raft_core.descriptions.table import tell
from raft_core.ids import server_name, server_names
from raft_core.machine import Command, name_request
from raft_core.phrase import Phrase
from raft_core.role import FOLLOWER
from raft_core.sim.load import LOAD_CLIENTS
from raft_core.sim.server import Server
from raft_core.sim.step import Step

MAX_STEPS: Final = 4_000
"""The number of steps that the two runs may take together."""
MIN_TIMEOUTS: Final = 3
"""A look ahead ends this many election timeouts after the action, which leaves time for a split vote."""
MAX_FACTS: Final = 2
NOTABLE: Final = (happened.BecameLeader, happened.SteppedDown, happened.ElectionStarted, happened.EntriesTruncated)


@dataclass(slots=True, frozen=True)
class _Fact:
    """A fact about the end of a run. Two runs differ in it if the values differ, or the times are far apart."""

    value: Hashable
    says: Phrase
    time_us: int = 0


def explain_effects(run: Run, action: int, last: int, *, looks_ahead: bool) -> Work[WhyAnswer]:
    """Compare a run up to a position with the same run without an action. The other actions keep their times.

    If it `looks_ahead` and the action is recent, both runs continue for a while without further actions.
    """
    run = replace(run, session=run.session.copy())
    records = [each for each in run.session.timeline.recorded(run.branch) if each.position <= last]
    yield from run.session.prepare_fork(run.branch, action)
    same = OtherRun(run, action, [each for each in records if each.position > action])
    other = yield from OtherRun.without(run, action)
    world, reached_us = run.world(action), run.world(last).time_us
    end_us = max(reached_us, world.time_us + MIN_TIMEOUTS * world.settings.election_timeout[1] * looks_ahead)
    # The runs take turns, so that they have reached the same time if the limit ends them.
    turns = merge(*(zip(repeat(each), each.repeat(last, end_us)) for each in (same, other)), key=lambda t: t[1].time_us)
    steps: dict[OtherRun, list[Step]] = {same: [], other: []}
    for taken, (each, step) in enumerate(islice(turns, MAX_STEPS), 1):
        steps[each].append(step)
        end_us = step.time_us if taken == MAX_STEPS else end_us
        yield
    ending = (Effects.looked_ahead if end_us > reached_us else Effects.compared)(format_seconds(end_us))
    says = Outcomes.then(first=_describe_differences(same, other, action), second=ending)
    events = _list_new_events([each for each in steps[same] if each.position <= last], steps[other])
    moments = [action_at(History(run, action), action), *islice(events, MAX_MOMENTS - 1)]
    return WhyAnswer(Effects.question(), says, moments)


def _describe_differences(same: OtherRun, other: OtherRun, action: int) -> Phrase:
    """Name the most important facts in which the ends of the two runs differ."""
    requests = _list_requests(same, action)
    ours, theirs = (dict(_list_facts(each, requests)) for each in (same, other))
    long_us = same.run.world().settings.election_timeout[0]
    topics = [
        topic
        for topic, fact in ours.items()
        if (twin := theirs.get(topic)) and (fact.value != twin.value or abs(fact.time_us - twin.time_us) > long_us)
    ][:MAX_FACTS]
    if not topics:
        return Effects.none()

    def join(facts: dict[Hashable, _Fact]) -> Phrase:
        clauses = (facts[topic].says for topic in topics)
        return reduce(lambda first, second: Outcomes.and_also(first=first, second=second), clauses)

    return Outcomes.then(first=Effects.with_action(join(ours)), second=Effects.without(join(theirs)))


def _list_requests(same: OtherRun, action: int) -> list[Command]:
    """Return the requests that were under way at an action or began later, oldest first, but no background writes."""
    before = same.original.world(action - 1).clients.values()
    ended = {each.command for client in before for each in client.recent}
    commands = (each.command for each in same.list_requests())
    return [each for each in commands if each not in ended and each.client_id not in LOAD_CLIENTS]


def _list_facts(other: OtherRun, requests: list[Command]) -> Iterator[tuple[Hashable, _Fact]]:
    """Yield the facts about a run's end by their topics, the most important first. Only shared topics are compared."""
    world, status = other.run.world(), other.run.status.latest
    harm = status.harms[0].kind if status.harms else "none"
    yield "harm", _Fact(harm, getattr(HarmsDone, harm)())
    is_stuck = status.availability is not None and status.availability.verdict == "stuck"
    yield "progress", _Fact(is_stuck, Effects.stuck() if is_stuck else Effects.can_commit())
    for command in requests:
        if operation := other.find_request(command):
            fate, says = other.judge(operation), describe_request(other, command)
            yield command, _Fact((fate.answer, fate.harm == "lost_write", operation.result), says)
            if operation.outcome == "ok" and (took_us := operation.completed_at_us - operation.invoked_at_us):
                says = Effects.took(request=name_request(command), seconds=format_seconds(took_us))
                yield (command, "took"), _Fact(None, says, took_us)
        else:
            yield command, _Fact(None, Outcomes.not_sent(name_request(command)))
    leader = next((each.node for each in leaders_of(world)), None)
    says = Outcomes.leads(server=leader.name, term=leader.current_term) if leader else Outcomes.no_leader()
    yield "leader", _Fact(says, says)
    newest = leader or max((each.node for each in world.members()), key=lambda node: node.log.last_index)
    yield "members", _describe_members(newest.configuration)
    for server in world.members():
        if server.node is not leader:
            yield server.id, _describe_server(server, newest.commit_index)
    index = other.run.checks.committed_index
    yield "commits", _Fact(index, Outcomes.committed_until(index) if index else Outcomes.nothing_committed())


def _describe_members(configuration: Configuration) -> _Fact:
    voters = [each for each in configuration.members if configuration.is_voter(each)]
    says = Effects.voters(server_names(voters))
    if learners := [each for each in configuration.members if each not in voters]:
        says = Effects.voters_and_learners(servers=server_names(voters), learners=server_names(learners))
    return _Fact(says, says)


def _describe_server(server: Server, committed: int) -> _Fact:
    """Describe a server. Its term counts only if it doesn't follow, because every follower adopts a new leader's."""
    node = server.node
    if not server.runs:
        says = (Outcomes.is_paused if server.up else Outcomes.is_down)(node.name)
    elif node.role.kind != FOLLOWER:
        says = Effects.role(server=node.name, role=ROLES[node.role.kind](), term=node.current_term)
    else:
        says = (Effects.lags if node.log.last_index < committed else Effects.keeps_up)(node.name)
    return _Fact(says, says)


def _list_new_events(ours: list[Step], theirs: list[Step]) -> Iterator[CausalMoment]:
    """Yield the notable events that the other run doesn't have, but only the first of each kind at each server."""
    shared = {tell(event) for step in theirs for event in step.events if isinstance(event, NOTABLE)}
    seen = set[tuple[type, str]]()
    for step in ours:
        for event in step.events:
            if isinstance(event, NOTABLE) and (says := tell(event)) and says not in shared:
                if (key := (type(event), server_name(event.server))) not in seen:
                    yield CausalMoment(step.position, step.time_us, "event", says, (event.server,), has_why=True)
                seen.add(key)
