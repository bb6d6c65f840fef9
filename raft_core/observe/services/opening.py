"""The sentences that begin the report on a service's log: its elections, its connections and its gravest lines."""

from collections import Counter
from collections.abc import Iterator, Sequence
from typing import Final

from raft_core.observe.services.cluster import ServiceLog
from raft_core.observe.services.line import ServiceLine
from raft_core.observe.services.message import RATINGS, WRITERS, Message, gravity
from raft_core.phrase import listed

MAX_NAMES: Final = 3
MAX_EVENTS: Final = 2
_COVERED: Final = ("role", "vote", "request", "answer", "routine")
"""The kinds of line that the sentences on elections cover, or that need no mention."""


def describe(log: ServiceLog) -> list[str]:
    """Return a few sentences on what happened. A single line needs only its own explanation."""
    if len(log.lines) == 1:
        return []
    return [*_elections(log), *_connections(log.lines), *_unreached(log), *_events(log), _ratings(log.lines)]


def leader_lines(lines: Sequence[ServiceLine]) -> list[ServiceLine]:
    """Return a line for each leadership: the leader's own, or else the first in which another server names it."""
    found: dict[tuple[str, str | int], ServiceLine] = {}
    for line in lines:
        if not (line.leader or line.claims_to_lead):
            continue
        key = line.leader, line.values.get("term") or line.number
        if found and "term" not in line.values:
            last_key, last = next(reversed(found.items()))
            is_elected_again = line.claims_to_lead and line.message is last.message
            key = last_key if last.leader == line.leader and not is_elected_again else key
        if not found.setdefault(key, line).claims_to_lead and line.claims_to_lead:
            found[key] = line
    return list(found.values())


def _elections(log: ServiceLog) -> Iterator[str]:
    roles = Counter(line.values.get("role") for line in log.lines)
    attempts = [
        f"{count:,} {name}{'' if count == 1 else 's'}"
        for name, count in (("pre-vote", roles["pre-candidate"]), ("election", roles["candidate"]))
        if count
    ]
    if attempts:
        yield f"The log shows the start of {listed(attempts)}."
    leaders = leader_lines(log.lines)
    names = [
        (line.leader or "an unnamed server") + (f" in term {line.values['term']}" if "term" in line.values else "")
        for line in leaders[-MAX_NAMES:]
    ]
    if len(leaders) > MAX_NAMES:
        yield f"The last leaders that the log names are {', then '.join(names)}."
    elif leaders:
        yield f"The leader was {', then '.join(names)}."
    for line in reversed(log.lines):
        if line.leader or line.claims_to_lead:
            break
        if line.values.get("role", "").endswith("candidate"):
            yield f"No line names a leader after the last attempt ({log.files.place(line.number)})."
            break


def _connections(lines: Sequence[ServiceLine]) -> Iterator[str]:
    peers = Counter(line.values["peer"] for line in lines if line.kind == "unreachable" and "peer" in line.values)
    if peers:
        names = [name for name, _ in peers.most_common(MAX_NAMES)] + ["others"] * (len(peers) > MAX_NAMES)
        yield f"Contact with {listed(names)} failed in {_lines(sum(peers.values()))}."


def _unreached(log: ServiceLog) -> list[str]:
    """Return a sentence on the last pre-vote whose "refusals" were all failed requests, if there is one."""
    failed: dict[str, dict[str, ServiceLine]] = {}
    sentences = []
    for line in log.lines:
        requests = failed.setdefault(line.server, {})
        if line.kind == "role":
            requests.clear()
        elif line.kind == "unreachable" and line.message and line.message.writer == "candidate":
            requests[line.values.get("peer", "")] = line
        elif line.server and 0 < int(line.values.get("refused", 0)) <= len(requests):
            places = listed([log.files.place(request.number) for request in requests.values()])
            lost = log.files.place(line.number)
            sentences = [f"Nobody refused the lost pre-vote ({lost}): its requests got no answer ({places})."]
    return sentences


def _events(log: ServiceLog) -> Iterator[str]:
    """Yield the gravest and most frequent messages that the other sentences do not cover."""
    if fatal := next((line for line in log.lines if line.is_fatal), None):
        yield f"A panic or fatal error is reported ({log.files.place(fatal.number)})."
    same: dict[tuple[Message, str], list[ServiceLine]] = {}
    for line in log.lines:
        is_covered = line.kind in _COVERED or bool(line.leader) or line.claims_to_lead
        is_covered |= line.kind == "unreachable" and "peer" in line.values
        if line.message and (line.rating == "action" or not is_covered):
            same.setdefault((line.message, line.rating), []).append(line)
    ranked = sorted(same.items(), key=lambda item: (gravity(item[0][1]), len(item[1])), reverse=True)
    for (message, rating), lines in ranked[:MAX_EVENTS]:
        first = lines[0]
        place = log.files.place(first.number) + (f" and {len(lines) - 1:,} like it" if len(lines) > 1 else "")
        place += "" if message.writer in ("any", "caller") else f", from {WRITERS[message.writer]}"
        yield f"{RATINGS[rating].capitalize()} ({place}): {first.headline}"


def _ratings(lines: Sequence[ServiceLine]) -> str:
    counts = Counter(line.rating for line in lines)
    names = {
        "action": ("needs action", "need action"),
        "watch": ("is worth watching", "are worth watching"),
        "normal": ("is normal", "are normal"),
        "": ("is not a known message", "are not known messages"),
    }
    parts = [f"{counts[rating]:,} {forms[counts[rating] > 1]}" for rating, forms in names.items() if counts[rating]]
    return f"Of {_lines(len(lines))}, {listed(parts)}."


def _lines(count: int) -> str:
    return "1 line" if count == 1 else f"{count:,} lines"
