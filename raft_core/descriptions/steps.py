"""The choice of what to say about a step that has several events."""

from typing import Final

from raft_core import event as happened
from raft_core.descriptions.table import WEIGHT
from raft_core.descriptions.texts import Links
from raft_core.event import Event
from raft_core.ids import server_name
from raft_core.phrase import Phrase

LINKS: Final = (
    (happened.LinkCut, Links.cut, Links.cut_both_ways, Links.many_cut),
    (happened.LinkHealed, Links.healed, Links.healed_both_ways, Links.many_healed),
    (happened.LinkChanged, Links.changed, Links.changed_both_ways, Links.many_changed),
)


def main_event(events: list[Event]) -> Event | None:
    """Return the most significant event, or None if no event is suitable for a headline."""
    told = [event for event in events if type(event) in WEIGHT]
    return min(told, key=lambda event: WEIGHT[type(event)], default=None)


def links_sentence(events: list[Event]) -> Phrase | None:
    """Summarize all link changes of a step in one phrase, or return None if there are none."""
    for kind, one_way, both_ways, many in LINKS:
        ends = [(event.source, event.target) for event in events if isinstance(event, kind)]
        if not ends:
            continue
        pairs = {(min(end), max(end)) for end in ends}
        if len(pairs) == 1:
            source, target = ends[0]
            if len(ends) == 1:
                return one_way(source=server_name(source), target=server_name(target))
            return both_ways(one=server_name(min(ends[0])), other=server_name(max(ends[0])))
        hubs = set.intersection(*[set(pair) for pair in pairs])
        if len(hubs) == 1 and kind is happened.LinkCut:
            return Links.isolated(server_name(hubs.pop()))
        return many(len(pairs))
    return None
