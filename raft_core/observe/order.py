"""Ordering of log lines: by timestamp if all have one, with every message sent before it is received.

Clocks differ between machines and log files get concatenated, so causality takes precedence over timestamps.
"""

from collections import deque

from raft_core.observe.observation import LoggedMessage, Observation

Name = tuple[str, str, str, str]


def name_of(logged: LoggedMessage) -> Name | None:
    """Return the key that identifies a message, or None if it has no ID."""
    return (logged.id, logged.type, logged.source, logged.target) if logged.id is not None else None


def in_order(lines: list[Observation]) -> list[Observation]:
    """Return the lines in the most plausible order, preserving the order of each node's own lines."""
    if all(line.time_us is not None for line in lines):
        times = [line.time_us or 0 for line in lines]
        # In a log that begins with its newest line, lines with the same time are reversed too.
        is_reversed = times == sorted(times, reverse=True) and len(set(times)) > len({line.node for line in lines})
        lines = sorted(lines[::-1] if is_reversed else lines, key=lambda line: line.time_us or 0)
    to_be_sent: dict[Name, int] = {}
    for line in lines:
        for name in filter(None, map(name_of, line.sent)):
            to_be_sent[name] = to_be_sent.get(name, 0) + 1
    waiting: dict[str, deque[Observation]] = {}
    ordered: list[Observation] = []
    sent: set[Name] = set()

    def is_ready(line: Observation) -> bool:
        names = filter(None, map(name_of, line.received))
        return all(name in sent or name not in to_be_sent for name in names)

    def take(line: Observation) -> None:
        ordered.append(line)
        sent.update(filter(None, map(name_of, line.sent)))

    def release() -> None:
        """Emit the lines that were waiting for a message that has now been sent."""
        moved = True
        while moved and waiting:
            moved = False
            for node, queue in list(waiting.items()):
                while queue and is_ready(queue[0]):
                    take(queue.popleft())
                    moved = True
                if not queue:
                    del waiting[node]

    for line in lines:
        if line.node in waiting or not is_ready(line):
            waiting.setdefault(line.node, deque()).append(line)
            continue
        take(line)
        if line.sent and waiting:
            release()
    # The remaining lines wait for each other in a cycle. No order is valid, so keep that of the file.
    rest = sorted((line for queue in waiting.values() for line in queue), key=lambda line: line.line)
    return ordered + rest
