"""The sentence and the causes of what a request waits for."""

from raft_core.analysis.facts.durations import format_time
from raft_core.analysis.facts.reach import count, counted_voters, has_connected_majority, most_up_to_date
from raft_core.analysis.why.counts import describe_share
from raft_core.analysis.why.elections import find_transfer, trace_end, trace_variant, trace_victory
from raft_core.analysis.why.faults import (
    find_client_cut,
    find_delays,
    find_missing_majority,
    find_obstacles,
    find_separation,
    find_setting,
    find_slowdowns,
    find_stop,
    find_stopped_disk,
    find_unanswered,
)
from raft_core.analysis.why.history import History
from raft_core.analysis.why.model import CausalMoment
from raft_core.analysis.why.moments import action_at, moment_at, victory_of
from raft_core.analysis.why.servers import explain_stall
from raft_core.analysis.why.texts import Answers, Moments, Waits, join_sentences
from raft_core.analysis.why.waits import SEPARATIONS, Wait
from raft_core.descriptions.texts import Events
from raft_core.ids import NOBODY, server_name, server_names
from raft_core.phrase import Phrase
from raft_core.sim.client import Operation
from raft_core.sim.world import World


def explain_wait(history: History, operation: Operation, wait: Wait) -> tuple[Phrase, list[CausalMoment]]:
    """Return the sentence for a request's wait at the end of a history, and its causes."""
    world, name = history.world(history.position), operation.command.client_id
    says, moments = describe_wait(world, wait, name), trace_wait(history, operation, wait)
    client = world.clients[name]
    is_lost = wait.kind in ("down", "paused", "forgotten", *SEPARATIONS) or wait.obstacle == "unreachable"
    if is_lost and operation.to == NOBODY and client.retry:
        if has_connected_majority(world):
            says = Answers.client_waits(reason=says, client=name, time=format_time(client.timeout_us))
        # Another server would not help either.
        elif not wait.obstacle and (stall := explain_stall(history)):
            says, moments = join_sentences([says, stall.says]), [*moments, *stall.moments]
    return says, moments or [find_origin(history, operation)]


def describe_wait(world: World, wait: Wait, client: str) -> Phrase:
    """Say what a client's request waits for, and what is in the way."""
    parts = [_describe_condition(world, wait, client), _describe_obstacle(world, wait)]
    if wait.kind == "copies" and wait.obstacle == "unreachable":
        del parts[0]
    if wait.follower != NOBODY:
        parts.insert(0, Waits.passed_on(server=server_name(wait.follower), leader=server_name(wait.server)))
    return join_sentences([part for part in parts if part])


def _describe_condition(world: World, wait: Wait, client: str) -> Phrase:
    name = server_name(wait.server)
    if wait.kind in ("no_leader", "backoff"):
        return Answers.no_leader_found(client) if wait.kind == "no_leader" else Waits.backoff(client)
    if wait.kind in SEPARATIONS:
        texts = {"request_lost": Events.request_lost, "reply_lost": Events.reply_lost, "cut_off": Waits.cut_off}
        return texts[wait.kind](client=client, server=name)
    if wait.kind == "transfer":
        return Answers.hands_over(leader=name, target=server_names(wait.others))
    if wait.kind == "apply":
        return Waits.apply(server=name, index=wait.index, applied=world.server(wait.server).node.last_applied)
    if wait.kind in ("copies", "commit", "own_commit", "confirmations"):
        counts = {
            "copies": Answers.confirmations_missing,
            "commit": Waits.commit,
            "own_commit": Waits.own_commit,
            "confirmations": Waits.confirmations,
        }
        return counts[wait.kind](leader=name, share=describe_share(world, world.server(wait.server).node, wait.counted))
    states = {
        "down": Answers.is_down,
        "paused": Answers.is_paused,
        "blocked": Waits.blocked,
        "forgotten": Waits.forgotten,
        "own_entry": Waits.own_entry,
        "read_index": Waits.read_index,
    }
    return states[wait.kind](name)


def _describe_obstacle(world: World, wait: Wait) -> Phrase | None:
    name, others = server_name(wait.server), server_names(wait.others)
    is_follower = wait.kind in ("read_index", "apply")
    match wait.obstacle:
        case "unreachable" if is_follower:
            return Waits.leader_unreachable(server=name, leader=others)
        case "unreachable":
            node = world.server(wait.server).node
            share = describe_share(world, node, {*counted_voters(world, node)} - {*wait.others})
            text = Answers.no_joint_majority if node.configuration.is_joint else Answers.no_majority
            return text(server=name, share=share)
        case "wiped" if is_follower:
            return Waits.not_resent(leader=others, server=name)
        case "wiped":
            return Waits.wiped(leader=name, servers=others)
        case "held":
            return Waits.held(server=name, servers=others)
        case "in_flight":
            return Waits.in_flight(server=name, servers=others)
        case "disk":
            return Waits.disk(others)
        case "silence" if wait.kind == "read_index":
            return Waits.not_repeated(name)
        case "silence":
            text = Waits.next_heartbeat_by_hand if world.settings.timers == "manual" else Waits.next_heartbeat
            return text(server=name, servers=others)
    return Waits.write_helps() if wait.kind == "own_entry" else None


def trace_wait(history: History, operation: Operation, wait: Wait) -> list[CausalMoment]:
    """Return the actions and settings behind a wait at the end of a history, if there are any."""
    position, server = history.position, wait.server
    asked = min(operation.attempt_at_position, position)
    match wait.kind:
        case "no_leader" | "backoff":
            return trace_leadership(history, operation)
        case "transfer":
            return [find_transfer(history, position, server, *wait.others)]
        case "request_lost" | "reply_lost" | "cut_off":
            return [find_client_cut(history, operation.command.client_id, server)]
        case "down" | "paused":
            return find_stop(history, server, position)
        case "blocked":
            disk = find_stopped_disk(history, server, position)
            return disk or [find_setting(history, "blocking_disk", Moments.blocking_disk())]
        case "forgotten":
            crashed = history.find_last_crash(server)
            return find_stop(history, server, max(asked, crashed)) or trace_variant(history, position)
        case "commit":
            return trace_variant(history, position)
    moments = _trace_obstacle(history, wait, asked)
    if not moments and wait.obstacle in ("in_flight", "disk"):
        moments = _trace_slowdowns(history, wait)
    if wait.kind == "own_entry" and (period := history.period_of(history.node(server, position).current_term)):
        then = history.until(period.elected)
        if not then.world(period.elected).settings.noop:
            moments += [find_setting(then, "noop", Moments.no_no_op()), victory_of(history, period)]
    return moments


def _trace_obstacle(history: History, wait: Wait, asked: int) -> list[CausalMoment]:
    position, server = history.position, wait.server
    world = history.world(position)
    others = [world.server(each) for each in wait.others if world.servers[each] is not None]
    if wait.obstacle == "unreachable":
        return [moment for other in others for moment in find_separation(history, server, other, position)]
    if wait.obstacle == "wiped":
        losers = (server,) if wait.kind == "apply" else wait.others
        wipes = [action_at(history, at, each) for each in losers for at in history.find_wipes(each)[-1:]]
        return wipes or trace_variant(history, position)
    if wait.obstacle == "held":
        return find_delays(history, server, wait.others[0], position, by_timers=False)
    if stopped := [moment for other in others for moment in find_stopped_disk(history, other.id, position)]:
        return stopped
    if wait.kind not in ("read_index", "apply"):
        return find_unanswered(history, server, asked, position, by_timers=False) if others else []
    return [
        moment
        for leader in wait.others
        for link in ((server, leader), (leader, server))
        for moment in find_obstacles(history, *link, asked, position, by_timers=False)
    ]


def _trace_slowdowns(history: History, wait: Wait) -> list[CausalMoment]:
    """Return the slow links and disks that a server can't do without, and the faults that leave it no faster quorum."""
    if wait.kind in ("read_index", "apply"):
        return [moment for other in wait.others for moment in find_slowdowns(history, wait.server, other)]
    world = history.world(history.position)
    node = world.server(wait.server).node
    voters = counted_voters(world, node)
    missing = [one for one in world.members() if one.id in voters and one.id not in wait.counted]
    absent = {one.id: find_separation(history, node.id, one, history.position) for one in missing}
    slow = {one.id: find_slowdowns(history, node.id, one.id) for one in missing if not absent[one.id]}
    prompt = [voter for voter in voters if not (absent.get(voter) or slow.get(voter))]
    if not any(slow.values()) or count(world, node, prompt).is_reached:
        return []
    return list(dict.fromkeys(moment for moments in (*absent.values(), *slow.values()) for moment in moments))


def trace_leadership(history: History, operation: Operation) -> list[CausalMoment]:
    """Return how the newest leader was elected, or why there is none."""
    position, newest = history.position, history.newest_period(history.position)
    if newest is not None and newest.ended is None:
        return [*trace_victory(history, newest), victory_of(history, newest)]
    moments = trace_end(history, newest, newest.ended) if newest and newest.ended else []
    if running := [one for one in history.world(position).members() if one.runs]:
        moments += find_missing_majority(history, most_up_to_date(running).id, position)
    return moments or [find_origin(history, operation), moment_at(history, position, Moments.no_leader_yet())]


def find_invocation(history: History, operation: Operation) -> int:
    """Return the position at which a request began."""
    client, serial = operation.command.client_id, operation.command.serial_number
    return history.find_start(
        lambda world: client in world.clients and world.clients[client].serial_number >= serial, history.position
    )


def find_origin(history: History, operation: Operation) -> CausalMoment:
    """Return the action that made a request, or else the background load."""
    position = find_invocation(history, operation)
    if history.step(position).cause.intervention is None:
        return moment_at(history, position, Moments.background_write(), kind="setting")
    return action_at(history, position)
