"""The comparison of two logs, entry by entry, and their description."""

from collections.abc import Sequence
from typing import Final

from raft_core.configuration import Configuration
from raft_core.ids import SERVER_NAMES
from raft_core.log import Entry, Log, same_entry
from raft_core.programs.exchange import Compared
from raft_core.snapshot import Snapshot

MAX_SHOWN: Final = 8


def first_difference(one: Log, other: Log) -> int | None:
    """Return the first index after both snapshots at which two logs differ, or None if there is none."""
    first, last = max(one.base_index, other.base_index) + 1, min(one.last_index, other.last_index)
    ours, theirs = one.entries(first, last), other.entries(first, last)
    if ours != theirs:
        for index, (mine, its) in enumerate(zip(ours, theirs, strict=True), first):
            if not same_entry(mine, its):
                return index
    return None if one.last_index == other.last_index else last + 1


def compare_logs(yours: Log, reference: Log, rule: str = "", what: str = "log") -> Compared:
    """Compare two whole logs. Their descriptions differ exactly if the logs do."""
    index = first_difference(yours, reference)
    mine = describe_log(yours, index)
    if index is None:
        return Compared(what, mine, mine)
    theirs = describe_log(reference, index)
    if mine == theirs:
        mine += f" with {yours.entry(index).full_words}"
        theirs += f" with {reference.entry(index).full_words}"
    return Compared(what, mine, theirs, rule=rule, index=index)


def describe_log(log: Log, around: int | None = None) -> str:
    """List the terms of a log's entries near an index, or else near its end."""
    if log.last_index == log.base_index:
        return f"empty after index {log.base_index}" if log.base_index else "empty"
    last = min(log.last_index, max(around or log.last_index, log.base_index) + MAX_SHOWN // 2)
    first = max(log.base_index + 1, last - MAX_SHOWN + 1)
    terms = ", ".join([str(entry.term) for entry in log.entries(first, last)])
    if first == last:
        return f"term {terms} at index {first}"
    return f"terms {terms} at indices {first} to {last}" + (f" of {log.last_index}" if last < log.last_index else "")


def describe_snapshot(snapshot: Snapshot) -> str:
    """Return a snapshot's place in the log."""
    return describe_place(snapshot.index, snapshot.term)


def describe_place(index: int, term: int) -> str:
    """Return the words for a snapshot that ends at an index and term."""
    return f"up to index {index} of term {term}" if index else "none"


def describe_voters(configuration: Configuration) -> str:
    """List the voters of a configuration in the order of their names."""
    return ", ".join(sorted(SERVER_NAMES[voter] for voter in configuration.voters))


def build_log(base_index: int, entries: Sequence[Entry]) -> Log:
    """Return a log that has `entries` after `base_index`."""
    log = Log(base_index)
    for entry in entries:
        log.append(entry)
    return log
