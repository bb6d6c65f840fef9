"""The host of one program: it passes on timers, messages and requests, and carries out the answers.

As in the simulator, an answer takes effect only when everything that the program has written so far is on disk. The
inputs that arrive together share one sync. Asking the program and syncing block the event loop, because a server
handles one input at a time anyway.
"""

from __future__ import annotations

import asyncio
import json
import secrets
import time
from collections.abc import Sequence
from dataclasses import dataclass
from typing import Any, Final, Protocol, TextIO

from app.checking.own_raft.process import Responder, shown
from app.local_cluster.disk import Disk
from app.local_cluster.store import KeyValueStore, StoreFull, format_request
from raft_core.ids import NOBODY, SERVER_NAMES
from raft_core.machine import Result
from raft_core.programs.answer import AnswerFormatError, ProgramAnswer, ReportedEntry, decode_answer, read_answer
from raft_core.programs.moment import ProgramError

ELECTION_TIMEOUT_US: Final = (500_000, 1_000_000)
"""The default is longer than in the tests, because the servers share their processors and their disk."""
HEARTBEAT_US: Final = 100_000
HEARTBEATS_PER_TIMEOUT: Final = 5
SNAPSHOT_EVERY: Final = 200
"""The starters save their whole log with each entry, so it has to stay short."""
MAX_BATCH: Final = 32

Input = dict[str, Any]
"""An input of the program. A message also has the `number` that its sender gave it, which the program does not get."""


@dataclass(slots=True, frozen=True)
class NotLeader:
    """The refusal of a request, with the leader if the server knows one."""

    leader: str | None


@dataclass(slots=True)
class ReportedStatus:
    """The state that the program has reported, or None for what it does not report."""

    role: str | None = None
    term: int | None = None
    commit: int | None = None


class Outputs(Protocol):
    """The rest of a server, as its host sees it."""

    def record(self, answers: Sequence[tuple[Input, ProgramAnswer]]) -> None:
        """Record answers whose writes are on disk, before they have any other effect."""

    def send(self, target: str, message: object, *, is_timed: bool) -> None:
        """Send a message of a recorded answer, in their order. It `is_timed` if a timer has caused it."""


class Host:
    """A running program with its timers and its store. `log` receives what the program prints to stderr."""

    def __init__(self, program: Responder, disk: Disk, outputs: Outputs, log: TextIO) -> None:
        self.status = ReportedStatus()
        self._program = program
        self._disk = disk
        self._outputs = outputs
        self._log = log
        self._inputs: asyncio.Queue[Input] = asyncio.Queue()
        self._timers: dict[str, asyncio.TimerHandle] = {}
        self._waiting: dict[str, asyncio.Future[Result | StoreFull | NotLeader]] = {}
        self._store = KeyValueStore()
        self._applied = self._snapshot_index = 0
        self._takes_snapshots = False

    def start(self, name: str, servers: Sequence[str], timeout_us: Sequence[int] = ELECTION_TIMEOUT_US) -> None:
        """Start the program with what is on its disk. Raises ProgramError or ClusterError."""
        heartbeat_us = min(HEARTBEAT_US, timeout_us[0] // HEARTBEATS_PER_TIMEOUT)
        timing = {"election_timeout": timeout_us, "heartbeat": heartbeat_us, "random": secrets.randbits(31)}
        self._handle([{"start": {"protocol": 1, "you": name, "servers": servers, **timing, "disk": self._disk.read()}}])

    async def run(self) -> None:
        """Handle inputs until cancelled. Raises ProgramError or ClusterError."""
        while True:
            inputs = [await self._inputs.get()]
            inputs += [self._inputs.get_nowait() for _ in range(min(self._inputs.qsize(), MAX_BATCH - 1))]
            self._handle(inputs)
            if self._takes_snapshots and self._applied >= self._snapshot_index + SNAPSHOT_EVERY:
                self._snapshot_index = self._applied
                self._handle([{"snapshot": {"index": self._applied, "data": self._store.snapshot()}}])
            # A queue that is never empty would keep the sockets waiting.
            await asyncio.sleep(0)

    def deliver(self, sender: str, number: int, message: object) -> None:
        """Queue a message from another server."""
        self._inputs.put_nowait({"receive": {"from": sender, "message": message}, "number": number})

    async def execute(self, op: str, key: str, value: str = "") -> Result | StoreFull | NotLeader:
        """Submit a command, and wait until this server has applied or refused it. That may never happen."""
        text = format_request(op, key, value)
        self._waiting[text] = asyncio.get_running_loop().create_future()
        self._inputs.put_nowait({"request": text})
        try:
            return await self._waiting[text]
        finally:
            del self._waiting[text]

    def _handle(self, inputs: Sequence[Input]) -> None:
        # A timer that has been set again since it ran out no longer counts.
        answers = [(each, self._ask(each)) for each in inputs if "timer" not in each or self._take_timer(each)]
        if changes := {key: value for _, answer in answers for key, value in (answer.write or {}).items()}:
            self._disk.write(changes)
        self._outputs.record(answers)
        for told, answer in answers:
            self._carry_out(told, answer)

    def _take_timer(self, told: Input) -> bool:
        is_current = self._timers.get(told["timer"]) is told.pop("handle")
        if is_current:
            del self._timers[told["timer"]]
        return is_current

    def _ask(self, told: Input) -> ProgramAnswer:
        fields = {name: value for name, value in told.items() if name != "number"}
        line = json.dumps({"now": time.monotonic_ns() // 1000, **fields}, separators=(",", ":")).encode()
        try:
            text, remarks = self._program.ask(line + b"\n")
            self._log.write(remarks)
            answer = read_answer(decode_answer(text))
            if answer.error is not None:
                raise ProgramError(f"it found something wrong with itself: {answer.error}")
        except (ProgramError, AnswerFormatError) as error:
            raise ProgramError(f"{str(error).rstrip()}\nThe input was {shown(line)}") from None
        for name, span in answer.timers.items():
            self._set_timer(name, span)
        return answer

    def _set_timer(self, name: str, span: tuple[int, int] | None) -> None:
        if earlier := self._timers.pop(name, None):
            earlier.cancel()
        if span is not None:
            told: Input = {"timer": name}
            delay_s = (span[0] + secrets.randbelow(span[1] - span[0] + 1)) / 1e6
            timer = asyncio.get_running_loop().call_later(delay_s, self._inputs.put_nowait, told)
            self._timers[name] = told["handle"] = timer

    def _carry_out(self, told: Input, answer: ProgramAnswer) -> None:
        if "start" in told:
            self._takes_snapshots = "snapshot" in answer.wants
        if answer.restore is not None:
            self._restore(*answer.restore)
        for entry in answer.apply:
            self._apply(entry)
        for target, message in answer.send:
            self._outputs.send(SERVER_NAMES[target], message, is_timed="timer" in told)
        if "request" in told and answer.leader is not None:
            self._reply(told["request"], NotLeader(None if answer.leader == NOBODY else SERVER_NAMES[answer.leader]))
        self._update_status(answer)

    def _restore(self, index: int, data: str) -> None:
        self._store = KeyValueStore(data)
        self._applied = self._snapshot_index = index

    def _apply(self, entry: ReportedEntry) -> None:
        if entry.index != self._applied + 1:
            raise ProgramError(f"it applies index {entry.index} right after index {self._applied}")
        self._applied = entry.index
        if entry.command is not None:
            self._reply(entry.command, self._store.execute(entry.command))

    def _reply(self, request: str, result: Result | StoreFull | NotLeader) -> None:
        if (waiting := self._waiting.get(request)) and not waiting.done():
            waiting.set_result(result)

    def _update_status(self, answer: ProgramAnswer) -> None:
        status = self.status
        if answer.term is not None and answer.term != status.term:
            status.term, status.role = answer.term, status.role and "follower"
        status.role = answer.role or status.role
        # Applied entries are committed, also in a program that does not report its commitIndex.
        status.commit = max(answer.commit or 0, status.commit or 0, self._applied)
