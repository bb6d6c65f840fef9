"""Closed rooms are freed in batches, rather than with a full garbage collection each."""

import gc
import weakref

from app.live.rooms import Rooms
from app.memory import FEW_ROOMS, ServerCollector
from app.monitoring.metrics import Metrics
from tests.app.watching import room_of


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
