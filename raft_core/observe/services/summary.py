"""The summary of a service's log: lines that contradict each other, and a selection of the others."""

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from itertools import groupby
from textwrap import shorten
from typing import Final

from raft_core.observe.services.cluster import OTHER_LINES, ServiceLog
from raft_core.observe.services.contradictions import GroupEvidence, find_contradictions, impossible_steps
from raft_core.observe.services.line import ServiceLine
from raft_core.observe.services.opening import describe, leader_lines
from raft_core.observe.services.restarts import find_losses

MAX_LEADERS: Final = 8
MAX_EVENTS: Final = 12
"""The maximum number of lines in the overview, which must fit a screen."""
MAX_QUOTE: Final = 70
MAX_EXCERPT: Final = 30
"""The length up to which all lines of a log count as notable, because the user has already selected them."""
MAX_KINDS: Final = 40
"""The maximum number of kinds of line in a section. Recognised lines and the others count separately."""
UNKNOWN_SERVER: Final = "Server not named"
_NUMBER: Final = re.compile(r"\b((?=\d*[a-f])[0-9a-f]{15,16}|\d+\.\d+\.\d+\.\d+)\b|\b[^\W\d]*\d[\w.]*")
"""A word with a digit. The group has it if it is a server's ID or address."""


@dataclass(slots=True, frozen=True)
class SummarySection:
    """Some lines under a title. Each has a remark, which may be empty, and also stands for its `repeats`."""

    title: str
    entries: list[tuple[ServiceLine, str]]
    repeats: Sequence[ServiceLine] = ()

    @property
    def numbers(self) -> list[int]:
        """The numbers of the lines that the section covers."""
        return [line.number for line, _ in self.entries] + [line.number for line in self.repeats]


class Summary:
    """The `findings` in a log, a `result` in one line, `notes` on how it was read, and `sections` of its lines.

    `opening` says in a few sentences what happened. `overview` has the most important lines: first the alarms, then
    the leaders.
    """

    def __init__(self, log: ServiceLog) -> None:
        self._log = log
        self._evidence = GroupEvidence(log.lines, log.members)
        self._losses = [each for each in find_losses(log.lines) if self._evidence.is_one_server(each.before, each.line)]
        for line, losses in groupby(self._losses, key=lambda loss: loss.line):
            line.loss = " ".join(f"{line.server} {loss.says}." for loss in losses)
        self.opening = describe(log)
        self.findings: list[str] = []
        self.notes: list[str] = []
        self._doubts: list[str] = []
        compared = self._compare()
        self.opening += [f"{doubt}." for doubt in self._doubts[:1]]
        self.notes += self._doubts[1:MAX_EVENTS]
        checked = f"{compared:,} lines about the leader or a vote of a term were compared, and "
        unclear = "some differ, but it is ambiguous which servers and Raft groups they belong to"
        checked += "some contradict each other" if self.findings else unclear if self._doubts else "agree"
        checked = (
            f"{checked}. Nothing else was checked" if compared or self.findings else "no property could be checked"
        )
        count, known = len(log.lines), sum(line.message is not None for line in log.lines)
        self.result = f"{log.form}, {count:,} {'line' if count == 1 else 'lines'}, {known:,} recognised: {checked}"
        servers = log.by_server
        voters = set(log.members).union(*[line.voters for line in log.lines])
        if (missing := voters - servers.keys()) and (log.members or missing != voters):
            self.notes.append(f"no line is known to come from {', '.join(sorted(missing))}")
        self.notes += filter(None, (_unanswered(log, lines) for name, lines in servers.items() if name))
        self.notes += filter(None, (_unchanged_lease(log, lines) for name, lines in servers.items() if name))
        selected = {
            line.number
            for line in log.lines
            if not line.is_fatal and (count <= MAX_EXCERPT or line.message or line.is_notable)
        }
        sections = [
            *[
                _fold(
                    log,
                    f"Panics and fatal errors ({name or UNKNOWN_SERVER})",
                    [line for line in lines if line.is_fatal],
                )
                for name, lines in servers.items()
            ],
            *([_leaders(log.lines)] if len(servers) > 1 else []),
            *[
                _fold(log, _title(name, lines), [line for line in lines if line.number in selected])
                for name, lines in servers.items()
            ],
        ]
        self.overview = [section for section in (_alarms(log), _overview(log.lines)) if section.entries]
        self.sections = [section for section in sections if section.entries]

    def _compare(self) -> int:
        """Find lost state, two leaders of a term and two votes in it. Return how many lines could have disagreed."""
        log, lines = self._log, self._log.lines
        doubt = "these lines may belong to different Raft groups" if OTHER_LINES in log.title else ""
        for loss in self._losses[:MAX_EVENTS]:
            place, says = log.files.place(loss.line.number), f"{loss.line.server} {loss.says}"
            if loss.violates and not doubt and int(loss.line.values["term"]) > 1:
                self.findings.append(f"{place}: {loss.violates}: {says}. See also {log.cite(loss.before)}.")
            else:
                self.notes.append(f"{place}: {says} (see also {log.cite(loss.before)})")
        # etcd prints its role, with the term that it has read, just before its start.
        explained = {(each.line.server, each.line.values.get("term")) for each in self._losses}
        steps = (
            (before, line)
            for before, line in impossible_steps(lines)
            if (line.server, line.values["term"]) not in explained or int(line.values["term"]) <= 1
        )
        if step := next(steps, None):
            before, line = step
            term, earlier = int(line.values["term"]), int(before.values["term"])
            says = f"{log.files.place(line.number)}: {line.server} prints term {term}"
            if term < earlier and term <= 1:
                # A cluster that is set up again uses its terms a second time.
                self.notes.append(f"{says} after term {earlier} ({log.cite(before)}). Checking ends here")
                lines = lines[: lines.index(line)]
            else:
                doubt = "the log may mix several Raft groups, or a server's data was replaced"
                self.notes.append(f"{says} in a line that can't follow {log.cite(before)}, so {doubt}")
        contradictions, compared = find_contradictions(lines)
        for each in contradictions:
            place, other = log.files.place(each.second.number), log.cite(each.first)
            if reason := doubt or self._evidence.find_doubt(each):
                suggestion = f"Ambiguous: {place} suggests that {each} (see also {other})"
                self._doubts.append(f"{suggestion}. That isn't counted as a violation: {reason}")
            else:
                name = "one_vote_per_term" if each.voter else "election_safety"
                self.findings.append(f"{place}: {name}: {each}. See also {other}.")
        return compared


def _unanswered(log: ServiceLog, lines: Sequence[ServiceLine]) -> str:
    """Describe a server's longest series of attempts with no answer in between, or return "" if none is repeated."""
    series: list[list[ServiceLine]] = [[]]
    asked: set[str] = set()
    for line in lines:
        peer = line.values.get("peer", "")
        if line.kind == "request":
            # etcd prints a line for each peer, so an attempt begins when a peer is asked again.
            if not asked or peer in asked:
                if series[-1] and series[-1][-1].values["ballot"] != line.values["ballot"]:
                    series.append([])
                series[-1].append(line)
                asked.clear()
            asked.add(peer)
        elif (line.kind == "answer" and peer != line.server) or line.claims_to_lead:
            del series[-1][-1:]
            series.append([])
        elif line.values.get("role") == "follower":
            series.append([])
    attempts = max(reversed(series), key=len)
    if len(attempts) < 2:
        return ""
    first, last = (log.files.place(line.number) for line in (attempts[0], attempts[-1]))
    asks = f"{lines[0].server} asked for {attempts[0].values['ballot']}s {len(attempts):,} times in a row"
    return f"{asks} ({first} to {last}), and the log shows no answer"


def _unchanged_lease(log: ServiceLog, lines: Sequence[ServiceLine]) -> str:
    """Describe a server that keeps ignoring candidates with the same time left, or return "" if it does not."""
    ignored = [line for line in lines if "ticks" in line.values]
    if len({line.time for line in ignored}) < 3 or len({line.values["ticks"] for line in ignored}) > 1:
        return ""
    return (
        f"{lines[0].server} has {ignored[0].values['ticks']} ticks left every time, from {log.cite(ignored[0])} to "
        f"{log.cite(ignored[-1])}: either a leader keeps reaching it, or its clock does not tick"
    )


def _alarms(log: ServiceLog) -> SummarySection:
    """Return the first line of each alarm, and then of each warning, with the servers that print it and how often."""
    kinds: dict[str, list[ServiceLine]] = {}
    for line in log.lines:
        if line.is_alarm or line.kind == "warning" or line.rating == "action":
            kinds.setdefault(line.message.template if line.message else "", []).append(line)
    entries = []
    for lines in sorted(kinds.values(), key=lambda lines: not lines[0].is_alarm):
        servers = ", ".join(dict.fromkeys([line.server for line in lines if line.server]))
        repeats = f"{len(lines):,} lines until {lines[-1].time or log.cite(lines[-1])}" if len(lines) > 1 else ""
        entries.append((lines[0], "; ".join(filter(None, [servers, repeats]))))
    return SummarySection("Alarms and warnings", entries)


def _overview(lines: Sequence[ServiceLine]) -> SummarySection:
    """Return the starts, new leaders, shutdowns and fatal errors, and each server's last role, without repetitions."""
    last_roles = {line.server: line.number for line in lines if line.kind == "role"}
    last_leader, latest, events = "", dict[str, str](), []
    elected = {(line.server, line.values.get("term")) for line in lines if line.claims_to_lead}
    for line in lines:
        # Followers name the leader too, which matters only if its own line is missing.
        is_hearsay = not line.claims_to_lead and (
            line.leader == last_leader or (line.leader, line.values.get("term")) in elected
        )
        if line.is_fatal or line.is_shutdown:
            event = "fatal" if line.is_fatal else "shutdown"
        elif line.kind == "start":
            event = f"start {line.number}"
        elif line.leader and not is_hearsay:
            event, last_leader = f"{line.leader} {line.values.get('term', '')}", line.leader
        elif last_roles.get(line.server) == line.number:
            event = "last role"
        else:
            if line.kind == "role" and not line.leader:
                latest.pop(line.server, None)
            continue
        # "Election won" has the term, and the line after it repeats the news without.
        if not latest.get(line.server, "").startswith(event):
            events.append((line, line.server))
        latest[line.server] = event
    title = "Starts, leaders, shutdowns and last roles"
    title += f" ({MAX_EVENTS} of {len(events):,}, mostly the latest)" if len(events) > MAX_EVENTS else ""
    # The elections that follow a shutdown must not displace it.
    ends = [line.number for line, _ in events if line.is_fatal or line.is_shutdown][-MAX_EVENTS // 2 :]
    others = [line.number for line, _ in events if line.number not in ends][len(ends) - MAX_EVENTS :]
    return SummarySection(title, [event for event in events if event[0].number in (*ends, *others)])


def format_overview(log: ServiceLog, overview: Sequence[SummarySection]) -> Iterator[str]:
    """Yield the overview with one line of text for each line of the log."""
    for section in overview:
        yield f"{section.title}:"
        for line, remark in section.entries:
            says = line.explanation if line.is_alarm else line.headline
            says = says or f"> {shorten(line.text, MAX_QUOTE, placeholder=' ...')}"
            yield f"  {log.cite(line)}{f' ({remark})' if remark else ''}: {says}"


def format_sections(log: ServiceLog, sections: Sequence[SummarySection]) -> Iterator[str]:
    """Yield sections as text. Each line is quoted below its place, its time, its rating and its explanation."""
    for section in sections:
        yield f"{section.title}:"
        for line, remark in section.entries:
            yield f"  {log.cite(line)}{f' ({remark})' if remark else ''}: {line.label}".rstrip()
            if line.explanation:
                yield f"    {line.explanation}"
            yield f"    > {' '.join(line.text.split())}"
    if omitted := len(log.lines) - len({number for section in sections for number in section.numbers}):
        lines = "1 line is" if omitted == 1 else f"{omitted:,} lines are"
        yield f"{lines} not in this summary; the page and --all-lines show every line"


def all_lines(log: ServiceLog) -> list[SummarySection]:
    """Return a section with every line for each server."""
    return [
        SummarySection(_title(name, lines), [(line, "") for line in lines]) for name, lines in log.by_server.items()
    ]


def _title(server: str, lines: Sequence[ServiceLine]) -> str:
    """Return a server's name. If some lines are listed under it only because of their source, say so."""
    is_assumed = any("server" not in line.values and line.source != server for line in lines)
    return f"{server}, and the other lines of the same log" if server and is_assumed else server or UNKNOWN_SERVER


def _leaders(lines: Sequence[ServiceLine]) -> SummarySection:
    """Return a line for each of the last leaders."""
    found = [(line, line.server) for line in leader_lines(lines)]
    title = "Leaders" if len(found) <= MAX_LEADERS else f"Leaders (the last {MAX_LEADERS} of {len(found):,})"
    return SummarySection(title, found[-MAX_LEADERS:])


def _fold(log: ServiceLog, title: str, lines: Sequence[ServiceLine]) -> SummarySection:
    """Return one entry for each kind of line, in order. Lines of a kind differ only in their numbers."""
    kinds: dict[tuple[str | None, ...], list[ServiceLine]] = {}
    for line in lines:
        shape = _NUMBER.sub(r"\1", line.explanation if line.message else line.text)
        names = [line.values.get(name) for name in ("peer", "member", "voters")]
        kinds.setdefault((*names, line.leader, shape), []).append(line)
    shown: set[int] = set()
    for is_known in (True, False):
        same = [kind[0] for kind in kinds.values() if bool(kind[0].message) == is_known]
        if len(same) > MAX_KINDS:
            same = [line for line in same if line.kind != "routine"]
        del same[MAX_KINDS // 2 : -MAX_KINDS // 2]
        shown |= {line.number for line in same}
    kept = [kind for kind in kinds.values() if kind[0].number in shown]
    omitted = len(lines) - sum(map(len, kept))
    title += f" (without {omitted:,} lines of further kinds)" if omitted else ""
    entries = [(kind[0], _repetitions(log, kind)) for kind in kept]
    return SummarySection(title, entries, [line for kind in kept for line in kind[1:]])


def _repetitions(log: ServiceLog, lines: Sequence[ServiceLine]) -> str:
    """Return how often a line is repeated and until when, or "" if it is not."""
    if len(lines) == 1:
        return ""
    term = lines[-1].values.get("term")
    in_term = f", in term {term}" if term and term != lines[0].values.get("term") else ""
    return f"{len(lines):,} times, last at {log.cite(lines[-1])}{in_term}"
