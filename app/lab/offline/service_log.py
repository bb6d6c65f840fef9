"""The page for a service's log: its summary, and all its lines with a column for each server."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final

from app.common.languages import ENGLISH
from app.lab.offline.page import standalone_page
from raft_core.observe.services.cluster import ServiceLog
from raft_core.observe.services.summary import UNKNOWN_SERVER, Summary

MAX_COLUMNS: Final = 5
PART_LENGTH: Final = 1_000
"""The number of lines in a part. A browser lays out only the parts that are open."""


def page_of_service(log: ServiceLog, name: str, notes: Sequence[str] = ()) -> str:
    """Return the page for one Raft group of a service's log."""
    servers, summary = list(log.by_server), Summary(log)
    return standalone_page(
        "offline/service_log.html",
        ENGLISH,
        ascii([line.text for line in log.lines]),
        title=", ".join(filter(None, [name, log.title])),
        log=log,
        summary=summary,
        summarised={number for section in summary.sections for number in section.numbers},
        notes=notes,
        columns=servers if len(servers) <= MAX_COLUMNS else [],
        unknown_server=UNKNOWN_SERVER,
        part_length=PART_LENGTH,
    )
