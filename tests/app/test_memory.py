"""A server frees closed rooms, and does not look through all its memory for each of them."""

import gc
import weakref

from app.live.rooms import Rooms
from app.memory import FEW_ROOMS, ServerCollector
from app.monitoring.metrics import Metrics
from tests.app.watching import room_of


def test_closed_rooms_are_freed_once_there_are_enough_of_them(make_settings):
    settings = make_settings()
    rooms = Rooms(settings, Metrics())
    collector = ServerCollector(rooms)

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
