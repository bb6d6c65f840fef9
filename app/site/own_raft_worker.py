"""The entry point of the worker that runs a student's code. It saves nothing."""

from __future__ import annotations

import gc
import signal
from collections.abc import Callable
from functools import cached_property
from typing import TYPE_CHECKING

from app.checking.own_raft.earlier_failures import EarlierFailures
from app.checking.own_raft.in_process import tick
from app.site.own_raft_tests import run_tests

if TYPE_CHECKING:
    from app.site.worker import Message, Reply, Worker


class OwnRaftWorker:
    """Tests a student's code, and runs it in rooms.

    The Web Worker raises SIGALRM at regular times while Python runs. The page ends a worker that stops calling
    `heartbeat`, which happens if the code ignores its interruption or loops outside of Python.
    """

    def __init__(self, heartbeat: Callable[[], None]) -> None:
        def on_alarm(*_: object) -> None:
            tick()
            heartbeat()

        signal.signal(signal.SIGALRM, on_alarm)
        gc.freeze()
        gc.enable()

    def receive(self, message: Message, reply: Reply) -> None:
        """Handle a message. A test ends before this returns."""
        if message["type"] == "test":
            run_tests(message["source"], message["stage"], EarlierFailures(rows=message["earlier"]), reply)
        else:
            self.lab.receive(message, reply)

    @cached_property
    def lab(self) -> Worker:
        """The rooms. They are loaded on first use, because the page starts a new worker whenever it stops a test."""
        from app.site.own_raft_rooms import OwnRaftRooms

        return OwnRaftRooms()
