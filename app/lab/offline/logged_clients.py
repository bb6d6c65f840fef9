"""The clients in the log of a student's program. `orbital-raft test` puts their requests into the lines' notes."""

from pydantic import TypeAdapter, ValidationError

from app.common.wire.state import Operation
from raft_core.sim.client import RECENT
from raft_core.trace.parts import Document

_REQUESTS = TypeAdapter(list[tuple[str, Operation]])


class LoggedClients:
    """The clients' finished requests, up to the latest line."""

    def __init__(self) -> None:
        self._recent: dict[str, list[Document]] = {}

    def changes(self, note: object) -> Document:
        """Return the clients that a line's note changes. Notes are free-form, so any other content is ignored."""
        if not isinstance(note, dict) or "requests" not in note:
            return {}
        try:
            requests = _REQUESTS.validate_python(note["requests"])
        except ValidationError:
            return {}
        clients: Document = {}
        for name, request in requests:
            operation, recent = request.model_dump(mode="json"), self._recent.get(name, [])
            if request.outcome != "pending":
                recent = self._recent[name] = [operation, *recent[: RECENT - 1]]
            latest = {"last": request.outcome, "value": request.result, "operation": operation}
            clients[name] = {**latest, "leader": None, "recent": recent}
        return clients
