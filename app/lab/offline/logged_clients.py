"""The clients in the log of a student's program. `orbital-raft test` puts their requests into the lines' notes."""

from pydantic import TypeAdapter, ValidationError

from app.common.wire import state
from raft_core.ids import NOBODY, server_number
from raft_core.machine import Command
from raft_core.sim.client import RECENT, Client, Operation
from raft_core.sim.world import World
from raft_core.trace.document import client_document
from raft_core.trace.parts import Document

_REQUESTS = TypeAdapter(list[tuple[str, state.Operation]])


class LoggedClients:
    """The clients' finished requests, up to the latest line."""

    def __init__(self) -> None:
        self._clients: dict[str, Client] = {}

    def changes(self, note: object) -> Document:
        """Return the clients that a line's note changes. Notes are free-form, so any other content is ignored."""
        if not isinstance(note, dict) or "requests" not in note:
            return {}
        try:
            requests = _REQUESTS.validate_python(note["requests"])
        except ValidationError:
            return {}
        for name, request in requests:
            client = self._clients[name].copy() if name in self._clients else Client(name, False, 0)
            client.operation = _read_operation(name, request)
            if request.outcome != "pending":
                client.recent = (client.operation, *client.recent[: RECENT - 1])
            self._clients = self._clients | {name: client}
        return {name: client_document(self._clients[name]) for name, _ in requests}

    def add_to(self, world: World) -> World:
        """Return a copy of a world that has these clients."""
        twin = world.copy()
        twin.clients = self._clients
        return twin


def _read_operation(client: str, request: state.Operation) -> Operation:
    command = Command(request.op, request.key, request.value, request.expected, client, request.serial)
    to, server = (server_number(name) if name else NOBODY for name in (request.to, request.server))
    operation = Operation(command, request.read, to, request.invoked_at_us)
    operation.outcome, operation.result, operation.is_stale = request.outcome, request.result, request.stale
    operation.server, operation.index = server, request.index or 0
    operation.redirects, operation.retries = request.redirects, request.retries
    if request.completed_at_us is not None:
        operation.completed_at_us = request.completed_at_us
    return operation
