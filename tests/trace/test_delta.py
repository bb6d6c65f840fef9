"""Applying the deltas reproduces the server's state."""

import random
from typing import Any

import pytest

from raft_core.explore.schedule import run_schedule
from raft_core.session import Session
from raft_core.trace.delta import DeltaWriter
from raft_core.trace.document import server_fields, state_document
from tests.sim.chaos import chaotic_session

Document = dict[str, Any]


def added(state: Document, delta: Document) -> Document:
    """Apply a delta to a state, as static/js/state/store.js does."""
    after = {**state, "position": state["position"] + 1, "time_us": delta["time_us"]}
    after["settings"] = {**state["settings"], **delta.get("settings", {})}
    after["servers"] = dict(state["servers"])
    for name, change in delta.get("servers", {}).items():
        known = state["servers"].get(name)
        server = dict(change) if known is None else {**known, **change}
        if known is not None and "log" in change:
            log = change["log"]
            kept = [
                entry for entry in known["log"]["entries"] if log["snapshot"]["index"] < entry["index"] < log["from"]
            ]
            server["log"] = {"snapshot": log["snapshot"], "entries": kept + log["entries"]}
        after["servers"][name] = server
    changed = {(link["from"], link["to"]): link for link in delta.get("links", [])}
    after["links"] = [changed.get((link["from"], link["to"]), link) for link in state["links"]]
    messages = delta.get("messages", {})
    flying = {
        message["id"]: message for message in state["messages"] if message["id"] not in messages.get("remove", [])
    }
    flying.update({message["id"]: message for message in messages.get("add", [])})
    after["messages"] = [flying[number] for number in sorted(flying)]
    after["clients"] = {**state["clients"], **delta.get("clients", {})}
    return after


@pytest.mark.parametrize("seed", range(1, 6))
@pytest.mark.slow
def test_deltas_add_up_to_every_state(seed: int) -> None:
    session = chaotic_session(seed)
    branch = session.main
    state = state_document(session.timeline.world(branch, 0), [], "yes")
    writer = DeltaWriter(session.timeline.world(branch, 0))
    for position in range(1, branch.last_position + 1):
        world = session.timeline.world(branch, position)
        state = added(state, writer.delta(world, [], None))
        assert state == state_document(world, [], "yes"), f"position {position}"


@pytest.mark.parametrize("seed", range(1, 6))
def test_a_writer_continues_from_any_world_of_the_run(seed: int) -> None:
    session, chance = chaotic_session(seed), random.Random(seed)  # noqa: S311 - a repeatable test
    branch = session.main
    writer = DeltaWriter(session.timeline.world(branch, 0))
    for _ in range(100):
        near = writer.world.position + chance.randint(-12, 12) if chance.random() < 0.8 else chance.randrange(10_000)
        first = near % (branch.last_position - 8)
        worlds, _ = session.timeline.stretch(branch, first, first + 8)
        writer.move_to(worlds[0])
        fresh = DeltaWriter(worlds[0])
        for world in worlds[1:]:
            assert writer.delta(world, [], None) == fresh.delta(world, [], None), f"position {world.position}"


def test_a_step_with_few_changes_has_a_small_delta() -> None:
    session = chaotic_session(2)
    branch = session.main
    writer = DeltaWriter(session.timeline.world(branch, branch.last_position))
    assert writer.delta(session.timeline.world(branch, branch.last_position), [], None) == {
        "time_us": branch.steps[-1].time_us
    }


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(40))
def test_deltas_include_every_changed_field_under_faults(seed: int) -> None:
    """The writer skips most fields in most steps. The explorer exercises leases, snapshots, clocks and new members."""
    outcome = run_schedule(seed, converge=True)
    session = Session(outcome.scenario)
    branch, deeds = session.main, {deed.position: deed.intervention for deed in outcome.deeds}
    writer = DeltaWriter(session.world(branch))
    known = state_document(writer.world, [], "yes")["servers"]
    for position in range(1, outcome.steps + 1):
        if position in deeds:
            session.intervene(branch, deeds[position])
        else:
            session.advance(branch, session.next_due_us(branch))
        before, world = writer.world, session.world(branch)
        for name, change in writer.delta(world, [], None).get("servers", {}).items():
            known.setdefault(name, {}).update(change)
        for server in world.members():
            if server is not before.servers[server.id]:
                fields = server_fields(server, world)
                assert {key: known[server.node.name][key] for key in fields} == fields, f"position {position}"
