"""The parts of the answer to "Why is there no progress?"."""

from typing import Literal

from app.common.wire.state import Document


class VoterResponse(Document):
    """The result of a request at some servers."""

    servers: list[str]
    result: Literal["agreed", "refused", "unheard", "unanswered", "late"]
    says: str


class QuorumAttempt(Document):
    """A server's request for votes, or for copies of an entry."""

    server: str
    says: str
    responses: list[VoterResponse]
    notes: list[str]


class ElectionChance(Document):
    """The servers that would accept a candidate's log, and those of them that it can ask now."""

    server: str
    voters: list[str]
    voters_now: list[str]
    can_win_now: bool
    says: str


class Cure(Document):
    """Advice that worked on a copy of the cluster. Its script is empty if waiting is enough."""

    says: str
    script: str
