"""Garbage collection frees closed rooms in batches, and spends little time on playing ones."""

import gc
import weakref

import pytest

from app.common.memory import FEW_ROOMS, LITTLE_GARBAGE, SAMPLE_EVERY, ServerCollector
from app.common.monitoring.metrics import Metrics
from app.lab.live.rooms import Rooms
from tests.app.watching import room_of


@pytest.mark.slow
def test_closed_rooms_are_collected_in_batches(make_settings):
    settings = make_settings()
    rooms = Rooms(settings, Metrics())
    collector = ServerCollector(lambda: rooms)

    def use_a_room():
        room = room_of(settings)
        rooms.add(room)
        collector.collect()
        rooms.close(room, "idle", "Nobody watches.")
        return weakref.ref(room)

    gc.disable()
    try:
        closed = [use_a_room() for _ in range(FEW_ROOMS)]
        assert all(room() is not None for room in closed)
        collector.collect()
        assert all(room() is None for room in closed)
    finally:
        gc.enable()


class Cycle:
    def __init__(self):
        self.itself = self


@pytest.mark.slow
def test_young_objects_are_scanned_only_while_scans_find_garbage(make_settings):
    rooms = Rooms(make_settings(), Metrics())
    collector = ServerCollector(lambda: rooms)

    def is_freed(count):
        cycles = [weakref.ref(Cycle()) for _ in range(count)]
        collector.collect()
        made.extend(cycles)
        return cycles[0]() is None

    made = []
    gc.collect()
    gc.disable()
    try:
        assert all(is_freed(LITTLE_GARBAGE) for _ in range(3))
        assert [is_freed(1) for _ in range(SAMPLE_EVERY + 1)] == [True, *[False] * (SAMPLE_EVERY - 1), True]
        rooms.closed += FEW_ROOMS
        collector.collect()
        assert all(cycle() is None for cycle in made)
    finally:
        gc.enable()
