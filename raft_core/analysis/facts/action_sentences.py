"""An action in words, with its values. Every view and command shows these sentences.

An action that has an event of its own, such as a crash, gets that event's sentence from `raft_core.descriptions`.
"""

from collections import Counter
from collections.abc import Iterable
from functools import reduce
from typing import Final

from raft_core.analysis.facts.actions import RunAction, find_action
from raft_core.analysis.facts.events import find_event
from raft_core.analysis.facts.reach import list_sides
from raft_core.configuration import ADD_LEARNER, ADD_VOTER, PROMOTE, RECONFIGURE, REMOVE
from raft_core.descriptions.steps import main_event
from raft_core.descriptions.table import tell
from raft_core.descriptions.values import message_name
from raft_core.event import ClientInvoked, ClientMoved, LinkCut, LinkHealed, SettingChanged, SnapshotTaken
from raft_core.ids import ServerId, server_name, server_names
from raft_core.machine import describe_request, parse_words
from raft_core.phrase import Phrase, Text, Texts, listed, translatable
from raft_core.settings import SETTINGS
from raft_core.sim import intervention as done
from raft_core.sim.client_sides import list_placed
from raft_core.sim.step import Step
from raft_core.sim.timeline import Branch, Timeline
from raft_core.sim.world import World
from raft_core.units import format_percent, parse_range, told_duration
from raft_core.variant import find


class Interventions(Texts):
    """The sentences of actions."""

    no_change = Text("This action changed nothing.")
    crashed_and_wiped = Text("{server} crashed and lost its disk.")
    restarted_empty = Text("{server} restarted with an empty disk.")
    timed_out = Text("{server} was timed out by hand.")
    heartbeats = Text("{server} was told to send heartbeats.")
    own_timeout = Text("{server}'s election timeout is now {time}.")
    disk_speed = Text("Each write to {server}'s disk now takes {time}.")
    asked_server = Text("{client} asked {server} to {request}.")
    delivered = Text("{source}'s {message} to {target} was delivered by hand.")

    addition = Text("The leader was asked to add {server}.")
    learner = Text("The leader was asked to add {server} as a learner.")
    promotion = Text("The leader was asked to promote {server}.")
    removal = Text("The leader was asked to remove {server}.")
    voters = Text("The leader was asked to change the voters to {servers}.")
    transfer = Text("A leadership transfer to {server} was requested.")
    forced = Text("{server} was forced to start a new cluster.")

    then = Text("{first} {second}")
    groups = Text("{first} | {second}")
    between = Text("{low} to {high}")
    title = Text("“{title}”")


class Links(Texts):
    """The sentences of actions on links."""

    all_healed = Text("Every link works again.")
    isolated = Text("{server} was cut off from all other servers.")
    cut_off = Text("{servers} are cut off from the rest.")
    alone = Text("{server} is alone.")
    rejoined = Text("{servers} rejoined.")
    split = Text("The cluster was split: {groups}.")
    cut = Text("The link from {source} to {target} was cut.")
    cut_both_ways = Text("The link between {one} and {other} was cut.")
    cut_from = Text("{server}'s links to {others} were cut.")
    many_cut = Text("{number} links were cut.")
    cut_one_way = Text("The link is now cut only from {source} to {target}.")
    healed = Text("The link from {source} to {target} was healed.")
    healed_both_ways = Text("The link between {one} and {other} was healed.")
    healed_to = Text("{server}'s links to {others} were healed.")
    many_healed = Text("{number} links were healed.")
    changed = Text("From now on, messages from {source} to {target} {changes}.")
    changed_both_ways = Text("From now on, messages between {source} and {target} {changes}.")
    take = Text("take {time}")
    are_lost = Text("are lost {share} of the time")
    are_duplicated = Text("are duplicated {share} of the time")


class Changed(Texts):
    """The sentences of changed settings. Each is named after its setting, or its setting and its value."""

    variant = Text("A rule is broken on purpose: {value}.")
    variant_none = Text("All the rules match the paper again.")
    timing = Text("Timeouts and delays now follow the preset “{value}”.")
    election_timeout = Text("Election timeouts are now {value}.")
    heartbeat = Text("A leader now sends heartbeats every {value}.")
    latency = Text("A message now takes {value}.")
    loss = Text("The network now loses {value} of messages.")
    duplicate = Text("The network now duplicates {value} of messages.")
    fsync = Text("A write to disk now takes {value}.")
    noop_on = Text("A new leader now appends an empty entry.")
    noop_off = Text("A new leader no longer appends an empty entry.")
    max_append_entries = Text("An AppendEntries now carries at most {value:entry|entries}.")
    max_inflight = Text("A leader now has at most {value} unanswered AppendEntries for each follower.")
    blocking_disk_on = Text("A server now does nothing else while it waits for its disk.")
    blocking_disk_off = Text("A server now keeps working while it waits for its disk.")
    snapshot_every = Text("A server now takes a snapshot every {value:entry|entries}.")
    snapshot_every_off = Text("Servers no longer take snapshots by themselves.")
    snapshot_trailing = Text("A server now keeps {value:entry|entries} that its snapshot covers.")
    snapshot_chunk = Text("An InstallSnapshot now carries at most {value:key-value pair|key-value pairs}.")
    clock_drift_bound = Text("Leases now allow for clock rates that differ by {value}.")
    network_manual = Text("Messages now move only by hand.")
    network_auto = Text("Messages now move automatically.")
    timers_manual = Text("Timers now fire only by hand.")
    timers_auto = Text("Timers now run automatically.")
    load = Text("Background clients now send {value:write|writes} a second.")
    load_off = Text("The background writes have stopped.")
    switched_on = Text("{label} is now on.")
    switched_off = Text("{label} is now off.")


CHANGES: Final = {
    ADD_VOTER: Interventions.addition,
    ADD_LEARNER: Interventions.learner,
    PROMOTE: Interventions.promotion,
    REMOVE: Interventions.removal,
    RECONFIGURE: Interventions.voters,
}
LINK_TEXTS: Final[dict[type, tuple[Text, Text, Text, Text]]] = {
    LinkCut: (Links.cut, Links.cut_both_ways, Links.cut_from, Links.many_cut),
    LinkHealed: (Links.healed, Links.healed_both_ways, Links.healed_to, Links.many_healed),
}


def describe_action(timeline: Timeline, branch: Branch, action: RunAction, before: World | None = None) -> Phrase:
    """Describe an action by all of its lines. A caller that has the world `before` it saves recomputing that."""
    before = after = before or timeline.world(branch, action.first - 1)
    steps: list[Step] = []
    for _ in action.records:
        after, step = timeline.successor(branch, after)
        steps.append(step)
    match action.records[-1].intervention:
        case done.Wipe(server=server) if len(steps) > 1:
            return Interventions.crashed_and_wiped(server_name(server))
        case done.Restart(server=server) if before.server(server).wiped and not after.server(server).node.current_term:
            return Interventions.restarted_empty(server_name(server))
    if action.kind in ("cut", "repair"):
        says, moves = _describe_sides(before, after) or _describe_link_action(steps, after), _describe_moves(steps)
        if moves and before.network == after.network:
            return _join(moves)
        return says if says.key == Links.all_healed.key and not list_placed(after) else _join([says, *moves])
    if action.kind == "change" and len(steps) > 1:
        return _join([describe_line(steps[0]), describe_links(steps[1:])])
    if action.kind == "delivery" and (effect := main_event(steps[0].events)) and (told := tell(effect)):
        return _join([describe_line(steps[0]), told])
    return describe_line(steps[0])


def describe_action_at(timeline: Timeline, branch: Branch, position: int) -> Phrase | None:
    """Describe the action that has a line at a position, as far as it has been done then."""
    action = find_action(timeline, branch, position, position)
    return describe_action(timeline, branch, action) if action else None


def describe_line(step: Step) -> Phrase:
    """Describe the line that caused a step, where the rest of its run isn't at hand."""
    match line := step.cause.intervention:
        case done.ChangeDisk():
            return Interventions.disk_speed(server=server_name(line.server), time=_describe_range(line.fsync))
        case done.ChangeLink():
            return _describe_link_change(line)
        case done.ExpireElectionTimer():
            return Interventions.timed_out(server_name(line.server))
        case done.ExpireHeartbeatTimer():
            return Interventions.heartbeats(server_name(line.server))
        case done.ChangeElectionTimeout():
            return Interventions.own_timeout(
                server=server_name(line.server), time=_describe_range(line.election_timeout)
            )
        case done.ChangeMembership(change=change):
            return CHANGES[change.verb](server_names(change.servers))
        case done.TransferLeadership():
            return Interventions.transfer(server_name(line.target))
        case done.ForceNewCluster():
            return Interventions.forced(server_name(line.server))
        case done.SetSetting():
            return _join(describe_setting(each) for each in step.events if isinstance(each, SettingChanged))
        case done.HealEverything() if step.events:
            return Links.all_healed()
        case done.Isolate() if step.events:
            return Links.isolated(server_name(line.server))
        case done.Partition() | done.CutLink() | done.HealLink():
            is_only_clients = step.events and all(isinstance(each, ClientMoved) for each in step.events)
            return _join(_describe_moves([step])) if is_only_clients else describe_links([step])
    if step.cause.flight is not None:
        message = step.cause.flight.message
        source, target = server_name(message.source), server_name(message.target)
        return Interventions.delivered(source=source, message=message_name(message), target=target)
    invoked = find_event(step, ClientInvoked)
    if invoked and isinstance(line, done.InvokeClient) and line.to:
        request = describe_request(parse_words(invoked.words))
        return Interventions.asked_server(client=invoked.client, server=server_name(line.to), request=request)
    # An action's own event comes before its effects.
    event = invoked or find_event(step, SnapshotTaken) or next(iter(step.events), None)
    return (tell(event) if event else None) or Interventions.no_change()


def describe_setting(change: SettingChanged) -> Phrase:
    """Describe the new value of a setting, or of a server's own election timeout."""
    server, _, key = change.key.rpartition(".")
    value, setting = change.value, SETTINGS[key]
    if isinstance(special := getattr(Changed, f"{key}_{value}", None), Text):
        return special()
    if setting.kind == "on|off":
        return (Changed.switched_on if value == "on" else Changed.switched_off)(translatable(setting.label))
    if setting.kind in ("range", "duration"):
        value = _describe_range(parse_range(value))
    if server:
        return Interventions.own_timeout(server=server, time=value)
    text: Text = getattr(Changed, key)
    return text(name_variants(value.split(",")) if key == "variant" else value)


def name_variants(names: Iterable[str]) -> str:
    """Return the titles of some variants, as *Break a rule* lists them."""
    return listed([_quote_title(name) for name in {find(name).title: name for name in names}.values()])


def _quote_title(variant: str) -> Phrase:
    # A title has no key, so a browser finds its translation by the variant's name.
    says = Interventions.title(translatable(find(variant).title))
    return Phrase(says, says.key, says.english, {**says.values, "variant": variant})


def _describe_sides(before: World, after: World) -> Phrase | None:
    """Describe how the sides of the network have changed, or return None if they are the same."""
    old, sides = list_sides(before), list_sides(after)
    if old == sides:
        return None
    main, *away = sides
    if not away and not after.network.has_cuts:
        return Links.all_healed()
    if len(away) > 1 or (away and len(away[0]) == len(main)):
        groups = reduce(
            lambda first, second: Interventions.groups(first=first, second=second), map(server_names, sides)
        )
        return Links.split(groups)
    stayed = max(old, key=lambda side: len(set(side) & set(main)))
    rejoined = [server for server in main if server not in stayed]
    back = [Links.rejoined(server_names(rejoined))] if rejoined else []
    return _join([*back, *(_describe_side(side, was_away=side[0] not in stayed) for side in away)])


def _describe_side(side: list[ServerId], *, was_away: bool) -> Phrase:
    if len(side) > 1:
        return Links.cut_off(server_names(side))
    return (Links.alone if was_away else Links.isolated)(server_name(side[0]))


def _describe_moves(steps: list[Step]) -> list[Phrase]:
    """Say which servers the moved clients can reach, in one sentence for each side."""
    last = {each.client: each for step in steps for each in step.events if isinstance(each, ClientMoved)}
    sides: dict[tuple[ServerId, ...], list[ClientMoved]] = {}
    for move in last.values():
        sides.setdefault(tuple(move.unreached), []).append(move)
    moves = [
        ClientMoved(listed([each.client for each in side]), side[0].reached, side[0].unreached)
        for side in sides.values()
    ]
    return [says for says in map(tell, moves) if says]


def _describe_link_action(steps: list[Step], after: World) -> Phrase:
    """Describe changes to links that leave the sides as they were."""
    events = [each for step in steps for each in step.events if isinstance(each, (LinkCut, LinkHealed))]
    if not events:
        return Interventions.no_change()
    if not after.network.has_cuts and (after.network.is_plain or len(events) > 2):
        return Links.all_healed()
    last = events[-1]
    is_one_link = all({each.source, each.target} == {last.source, last.target} for each in events)
    if is_one_link and isinstance(last, LinkHealed) and after.network.is_cut(last.target, last.source):
        return Links.cut_one_way(source=server_name(last.target), target=server_name(last.source))
    return describe_links(steps)


def describe_links(steps: list[Step]) -> Phrase:
    """Name the links that were cut or healed, or count them if they don't belong to one server."""
    events = [each for step in steps for each in step.events if isinstance(each, (LinkCut, LinkHealed))]
    # A direction that one line cuts and another heals is unchanged.
    sentences, changes = [], Counter((each.source, each.target) for each in events)
    last = {(each.source, each.target): each for each in events}
    for kind, (one_way, both_ways, of_server, many) in LINK_TEXTS.items():
        ends = [end for end, event in last.items() if isinstance(event, kind) and changes[end] % 2]
        pairs, servers = set(map(frozenset, ends)), sorted({server for end in ends for server in end})
        hub = next((server for server in servers if all(server in pair for pair in pairs)), None)
        if len(ends) == 1:
            sentences.append(one_way(source=server_name(ends[0][0]), target=server_name(ends[0][1])))
        elif len(pairs) == 1:
            sentences.append(both_ways(one=server_name(servers[0]), other=server_name(servers[1])))
        elif hub and len(ends) == 2 * len(pairs):
            others = server_names([server for server in servers if server != hub])
            sentences.append(of_server(server=server_name(hub), others=others))
        elif ends:
            sentences.append(many(len(pairs)))
    return _join(sentences or [Interventions.no_change()])


def _describe_link_change(line: done.ChangeLink) -> Phrase:
    changes = [Links.take(_describe_range(line.latency))] if line.latency else []
    for text, share in ((Links.are_lost, line.loss), (Links.are_duplicated, line.duplicate)):
        changes += [text(format_percent(share))] if share is not None else []
    text = Links.changed if line.one_way else Links.changed_both_ways
    return text(source=server_name(line.source), target=server_name(line.target), changes=listed(changes))


def _describe_range(bounds: tuple[int, int]) -> str:
    low, high = map(told_duration, bounds)
    return low if low == high else Interventions.between(low=low, high=high)


def _join(sentences: Iterable[Phrase]) -> Phrase:
    return reduce(lambda first, second: Interventions.then(first=first, second=second), sentences)
