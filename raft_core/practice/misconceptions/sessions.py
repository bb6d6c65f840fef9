"""Wrong rules about retries and client sessions (8, dissertation 6.3)."""

from typing import Final

from raft_core.practice import topics
from raft_core.practice.misconceptions.declaration import Mistakes


class SessionMistakes(Mistakes):
    """The misconceptions about sessions."""


EXECUTES_RETRIES: Final = SessionMistakes.declare(
    "executes-retries",
    key="executes_retries",
    title="Every committed entry is executed",
    feedback="You executed a retry. It's committed like any entry, but the state machine skips it, because the "
    "client's session already has its serial number (§8).",
    scenario=topics.SESSIONS,
)

COMPARES_COMMANDS: Final = SessionMistakes.declare(
    "compares-commands",
    key="compares_commands",
    title="An identical command is a retry",
    feedback="You skipped a command because it's the same as the client's previous one. Only the serial number "
    "identifies a retry, so a command that is sent again with a new number takes effect again (§8).",
    scenario=topics.SESSIONS,
)

SHARES_SERIAL_NUMBERS: Final = SessionMistakes.declare(
    "shares-serial-numbers",
    key="shares_serial_numbers",
    title="All clients share one serial number",
    feedback="You compared the serial numbers of different clients. Each client has its own session and counts from 1 "
    "(diss. 6.3).",
    scenario=topics.SESSIONS,
)

SESSIONS_ALWAYS_SURVIVE: Final = SessionMistakes.declare(
    "sessions-always-survive",
    key="sessions_always_survive",
    title="A snapshot needs only keys and values",
    feedback="You skipped a retry of a command in the snapshot. Without the sessions, the server can't recognize it, "
    "so a snapshot must include them (diss. 6.3).",
    scenario=topics.SNAPSHOTS,
)
