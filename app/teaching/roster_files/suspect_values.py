"""Finds the names and addresses in a roster that look incomplete or doubled."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Mapping, Sequence
from typing import Final

from app.teaching.roster_files.columns import NAME_PARTS, Column
from app.teaching.roster_files.people import Person, plain
from raft_core.phrase import Text, Texts

UNSPACED: Final = re.compile(r"[\u3400-\u9fff\uac00-\ud7a3]+")
"""Matches a Chinese or Korean name, whose parts have no space between them."""
_ADDRESS: Final = re.compile(r"[^@\s<>,;]+@[^@\s<>,;.]+(\.[^@\s<>,;.…]+)+")
_SEPARATOR: Final = re.compile(r"(?:[\s,;|]|/ |(?<=\s)(?:and|or)\s)+")
_DAMAGED: Final = re.compile(r"[?\ufffd…\x00-\x1f]|\.\.\.|^,|[,-]$|Ã[\x80-\xbf]")
"""Matches a name that was truncated, or damaged by a wrong encoding."""
_REPEATED: Final = re.compile(r"(\b\w+\W+\w+\b).*\b\1\b")


class Suspicions(Texts):
    """Why a name or address looks wrong."""

    incomplete_name = Text("the name “{name}” looks incomplete")
    doubled_name = Text("the name “{name}” seems to have a repeated part")
    incomplete_address = Text("“{address}” does not look like one complete address")
    several_addresses = Text("there are several addresses, and only {address} is used")


def addresses_in(cell: str) -> list[str]:
    """Return the addresses in a cell, such as `Ada <ada@example.edu>` or a list. Any other text stays whole."""
    parts = re.findall(r"<([^<>]+)>", cell) or _SEPARATOR.split(cell)
    addresses = [part.removeprefix("mailto:") for part in parts if part]
    return list(dict.fromkeys(addresses)) if addresses and all("@" in each for each in addresses) else [cell]


def is_one_word(name: str) -> bool:
    """Return whether a name is a single word, in a script that separates the parts of names."""
    return not re.search(r"[\s,]", name) and not UNSPACED.search(name)


def find_suspect_values(
    columns: Sequence[Column], rows: Mapping[int, Sequence[str]], people: Mapping[int, Person]
) -> dict[int, str]:
    """Return why students' names or addresses look wrong, by line."""
    expects_full_names = 2 * sum(is_one_word(person.name) for person in people.values()) < len(people)
    domains = Counter(plain(person.email.partition("@")[2]) for person in people.values() if person.email)
    domain = max(domains, key=lambda each: (domains[each], len(each)), default="")
    found = {}
    for line, person in people.items():
        cells = dict[str, str]()
        for use, cell in zip(columns, rows[line], strict=False):
            cells[use] = f"{cells.get(use, '')} {cell}".strip()
        found[line] = _check_name(person.name, cells, expects_full_names) or _check_address(person.email, cells, domain)
    return {line: reason for line, reason in found.items() if reason}


def _check_name(name: str, cells: Mapping[str, str], expects_full_name: bool) -> str:
    parts = {use: plain(cell).split() for use, cell in cells.items() if use in NAME_PARTS}
    lacks_part = len(parts) == 2 and not all(parts.values()) and not cells.get("preferred")
    # Beside a full name, a column with one of its parts may be empty.
    lacks_part &= not parts.get("name") or is_one_word(name)
    if lacks_part or _DAMAGED.search(name) or (expects_full_name and is_one_word(name)):
        return Suspicions.incomplete_name(name)
    # Two surnames may be the same, as in García García, but a first name should not contain the last.
    repeated = (word for word, count in Counter(plain(name).split()).items() if count > 1)
    is_doubled = any(all(word in part for part in parts.values()) for word in repeated) and len(parts) == 2
    return Suspicions.doubled_name(name) if is_doubled or _REPEATED.search(plain(name)[:200]) else ""


def _check_address(address: str, cells: Mapping[str, str], usual_domain: str) -> str:
    if len(addresses_in(cells.get("email", ""))) > 1:
        return Suspicions.several_addresses(address)
    domain = plain(address.partition("@")[2])
    is_cut_off = domain != usual_domain and usual_domain.startswith(domain)
    return Suspicions.incomplete_address(address) if address and (is_cut_off or not _ADDRESS.fullmatch(address)) else ""
