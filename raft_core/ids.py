"""Conversion between the names of servers (S1, S2, ...) and their numbers, and the order of client names."""

from typing import Final, TypeAlias

from raft_core.phrase import Phrases, listed

ServerId: TypeAlias = int

NOBODY: Final = 0
MAX_SERVERS: Final = 9
"""The size limit of a simulated cluster. An imported log can have more servers."""

SERVER_NAMES: Final[tuple[str, ...]] = (Phrases.none(), *(f"S{number}" for number in range(1, 1000)))
SIMULATED: Final = SERVER_NAMES[1 : MAX_SERVERS + 1]
"""The names that a simulated server can have."""
_NUMBERS: Final = {name: number for number, name in enumerate(SIMULATED, 1)}


def server_name(server: ServerId) -> str:
    """Return the name of a server: "S3" for 3, and "none" for NOBODY."""
    return SERVER_NAMES[server]


def server_number(name: str) -> ServerId:
    """Return the number of a server. Raises ValueError unless the name is S1 to S9."""
    number = _NUMBERS.get(name)
    if number is None:
        raise ValueError(f"{name!r} is not a server; servers are S1 to S{MAX_SERVERS}")
    return number


def server_names(servers: "tuple[ServerId, ...] | list[ServerId]") -> str:
    """Format several servers as a phrase, such as "S2, S3 and S5"."""
    return listed([SERVER_NAMES[server] for server in sorted(servers)]) or Phrases.no_server()


def client_order(name: str) -> tuple[int, str]:
    """Return a sort key that puts c2 before c10."""
    digits = name.lstrip("c")
    return (int(digits) if digits.isdigit() else 0, name)
