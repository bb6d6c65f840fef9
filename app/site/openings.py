"""Rooms that a page shows before Python has loaded.

The site has the first frames of each scenario, and of a few sandboxes, as files. A page that plays one makes up a room
ID that ends with the opening's name, such as `k3x9a1b2_en_first-steps_your-first-cluster`. The room is created when
that ID is first used, so a reload during the download loses nothing either.
"""

from __future__ import annotations

import asyncio
from collections.abc import Iterator
from typing import Final

from app.common.languages import Languages
from app.common.monitoring.metrics import Metrics
from app.common.settings import Settings
from app.common.texts import Pages
from app.lab.live.opening import SANDBOX, OpenRoomRequest, open_room
from app.lab.live.rooms import Rooms
from app.lab.live.store.room_store import RoomStore
from app.learning.lessons import Catalogue

SANDBOXES: Final = 8
"""The number of seeds that have a recorded sandbox."""


def list_openings(catalogue: Catalogue, languages: Languages) -> Iterator[str]:
    """Yield the name of every opening."""
    for tag in languages.tags:
        yield from (f"{tag}_sandbox_{seed}" for seed in range(1, SANDBOXES + 1))
        yield from (f"{tag}_{lesson.id}_{scenario.id}" for lesson in catalogue.working for scenario in lesson.scenarios)


class RoomsWithOpenings(Rooms):
    """Rooms that are created on first use if their ID names an opening."""

    def __init__(self, settings: Settings, metrics: Metrics, store: RoomStore) -> None:
        super().__init__(settings, metrics, store)
        self._saved = store
        self._openings = set(list_openings(store.library.catalogue, store.languages))
        self._creating = asyncio.Lock()

    async def wake(self, identity: str, key: str, *, over_limit: bool = False) -> None:
        if identity.partition("_")[2] in self._openings:
            async with self._creating:
                if not self.has(identity):
                    await self._create(identity)
        await super().wake(identity, key, over_limit=over_limit)

    async def _create(self, identity: str) -> None:
        _, tag, lesson, scenario = identity.split("_")
        store, is_sandbox = self._saved, lesson == "sandbox"
        wanted = {"script": f"{SANDBOX} seed={scenario}"} if is_sandbox else {"lesson": lesson, "scenario": scenario}
        request, words = OpenRoomRequest.model_validate(wanted), store.languages.words(tag)
        room = await open_room(request, store.library.catalogue, store.settings, store.metrics, store.workers, words)
        room.id = identity
        if is_sandbox:
            room.title = words(Pages.sandbox())
        await self.keep(room)
