"""Conditions and their names in words, for authors and students who don't know Raft script."""

from collections.abc import Iterable, Mapping, Sequence

from raft_core.phrase import Text, Texts, translatable
from raft_core.script.predicate.names import (
    CLIENT_FIELDS,
    CLUSTER_FIELDS,
    CLUSTER_TABLES,
    SERVER_FIELDS,
    SERVER_HISTORY_TABLES,
    SERVER_TABLES,
    Name,
)
from raft_core.sim.intervention import InvokeClient
from raft_core.units import quoted


class ConditionTitles(Texts):
    """The titles of the conditions that are offered to authors."""

    leads = Text("{server} is the leader")
    is_down = Text("{server} is down")
    is_up = Text("{server} is running")
    is_candidate = Text("{server} starts an election")
    is_follower = Text("{server} is a follower")
    committed = Text("{key} = {value} is committed")
    no_leader = Text("There is no leader")
    some_leader = Text("There is a leader")
    two_leaders = Text("Two servers think they're the leader")
    converged = Text("All running servers agree")
    violated = Text("A safety property is broken")
    truncates = Text("A server removes conflicting entries")
    write_replaced = Text("An acknowledged write is replaced")
    term_reached = Text("A server reaches term {term}")


def list_writes(actions: Iterable[object]) -> dict[str, InvokeClient]:
    """Return the writes among some actions, by the condition that each is committed."""
    return {
        f"committed.{action.key} = {quoted(action.value)}": action
        for action in actions
        if isinstance(action, InvokeClient) and action.op == "put" and action.value is not None
    }


def list_conditions(servers: Sequence[str], writes: Mapping[str, InvokeClient]) -> dict[str, str]:
    """Return the usual conditions about some servers and writes, with their titles."""
    titles = ConditionTitles
    of_server = {
        "leader = {}": titles.leads,
        "not {}.up": titles.is_down,
        "{}.up": titles.is_up,
        "{}.role = candidate": titles.is_candidate,
        "{}.role = follower": titles.is_follower,
    }
    return {
        **{text: titles.committed(key=write.key, value=write.value or "") for text, write in writes.items()},
        "leader != none": titles.some_leader(),
        "leader = none": titles.no_leader(),
        "leaders = 2": titles.two_leaders(),
        "converged": titles.converged(),
        "safety_violations > 0": titles.violated(),
        **{form.format(server): title(server) for form, title in of_server.items() for server in servers},
    }


def list_meanings() -> dict[Name, str]:
    """Return the translatable meaning of each name, with examples for its owner and its argument."""
    meanings = {
        **{Name("", name): each.says for name, each in CLUSTER_FIELDS.items()},
        **{Name("", name, each.argument): each.says for name, each in CLUSTER_TABLES.items()},
        **{Name("S1", name): each.says for name, each in SERVER_FIELDS.items()},
        **{Name("S1", name, each.argument): each.says for name, each in SERVER_TABLES.items()},
        **{Name("S1", name, each.argument): each.says for name, each in SERVER_HISTORY_TABLES.items()},
        **{Name("c1", name): each.says for name, each in CLIENT_FIELDS.items()},
    }
    return {name: translatable(says) for name, says in meanings.items()}
