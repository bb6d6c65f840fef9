"""The error type for rejected requests."""

from __future__ import annotations

from http import HTTPStatus
from typing import Any

from app.common.languages import Words
from app.common.texts import Parts
from raft_core.phrase import Phrase


class RequestError(Exception):
    """An invalid request or an exceeded server limit; never a bug in the server.

    `code` is a stable identifier for clients and `says` is the message for users. `where` locates the problem in the
    request, `legal` describes the accepted values, and `retry_after_s` sets the Retry-After header. `details` are
    further fields of the response.
    """

    def __init__(
        self,
        code: str,
        says: str,
        *,
        where: str | None = None,
        legal: str | list[str] | None = None,
        status: int = HTTPStatus.BAD_REQUEST,
        request: int | None = None,
        retry_after_s: int | None = None,
        details: dict[str, Any] | None = None,
    ) -> None:
        super().__init__(says)
        self.code = code
        self.says = says
        self.where = where
        self.legal = legal
        self.status = status
        self.request = request
        self.details = details or {}
        self.headers: dict[str, str] = {} if retry_after_s is None else {"Retry-After": str(retry_after_s)}

    def __reduce__(self) -> tuple[object, ...]:
        """Support pickling, so that a job in a worker process can raise the error."""
        return RequestError, (self.code, self.says), self.__dict__

    def spoken(self, words: Words) -> RequestError:
        """Return a translated copy. Field names and texts without a translation stay as they are."""
        twin = RequestError(self.code, words(self.says))
        twin.__dict__.update({**self.__dict__, "says": twin.says})
        if isinstance(self.where, Phrase):
            twin.where = words(self.where)
        if isinstance(self.legal, str):
            twin.legal = words(self.legal)
        elif self.legal is not None:
            twin.legal = [words(word) for word in self.legal]
        return twin

    def document(self) -> dict[str, Any]:
        """Return the error as a JSON object."""
        return {"code": self.code, "says": self.says, "where": self.where, "legal": self.legal, **self.details}


def message_of(error: Exception) -> str:
    """Return an exception's message. Unlike `str(error)`, this keeps a phrase translatable."""
    return error.args[0] if len(error.args) == 1 and isinstance(error.args[0], Phrase) else str(error)


def as_sentence(says: str) -> str:
    """Capitalize a message and end it with a full stop, keeping it translatable."""
    if not says.endswith("."):
        says = Parts.sentence(says)
    capitalized = says[:1].upper() + says[1:]
    return says.reworded(capitalized) if isinstance(says, Phrase) else capitalized
