"""Discovery of this machine's addresses on the local network, without sending any packets."""

from __future__ import annotations

import socket
from collections.abc import Iterable
from ipaddress import IPv4Address
from typing import Final

VIRTUAL: Final = (
    "lo",
    "docker",
    "br-",
    "veth",
    "virbr",
    "vmnet",
    "vbox",
    "tun",
    "tap",
    "utun",
    "wg",
    "tailscale",
    "zt",
)
"""The names of interfaces that belong to containers, virtual machines and VPNs."""


def addresses() -> list[str]:
    """Return this machine's IPv4 addresses, those of home and office networks first."""
    import psutil

    connected = {name for name, status in psutil.net_if_stats().items() if status.isup}
    return best_first(
        each.address
        for name, own in psutil.net_if_addrs().items()
        for each in own
        if each.family == socket.AF_INET and name in connected and not name.startswith(VIRTUAL)
    )


def best_first(found: Iterable[str]) -> list[str]:
    """Filter out addresses that other devices cannot use, and sort 192.168.1.20 before 130.60.1.2."""
    known = [IPv4Address(address) for address in dict.fromkeys(found)]
    usable = [each for each in known if not (each.is_loopback or each.is_link_local or each.is_unspecified)]
    return [str(each) for each in sorted(usable, key=lambda each: not each.is_private)]
