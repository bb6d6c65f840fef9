"""Offline pages that show another implementation's log, and the violations found in it, in the lab's views."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path
from time import time
from typing import Any, Final

import orjson
from pydantic import ValidationError

from app.common.languages import ENGLISH, ENGLISH_TAG, Words
from app.common.wire.server import Branch, DecisionFigure, PaceNow, Played, RoomLimits, Welcome
from app.lab.live.commits import Commits, committed_document
from app.lab.live.event_texts import described_step
from app.lab.offline.drawn import HiddenServerFilter
from app.lab.offline.logged_clients import LoggedClients
from app.lab.offline.page import Imported, PageOrigin, offline_page, recording_lines
from app.lab.offline.recording import Difference
from app.lab.offline.render import Progress
from app.lab.offline.service_log import page_of_service
from app.learning.explain.sentences import headline
from raft_core import ENGINE_VERSION
from raft_core.analysis.facts.stops import list_topics
from raft_core.analysis.status.history import StatusHistory
from raft_core.check import Checks
from raft_core.check.finding import named_entries
from raft_core.ids import MAX_SERVERS, SERVER_NAMES, SIMULATED
from raft_core.metrics import Meter, reading_document
from raft_core.metrics.sample import FOLLOWS, LEADERLESS, Sample, ServerSample
from raft_core.observe.files import FileHeaders
from raft_core.observe.lines import json_object
from raft_core.observe.observation import ObservedLog
from raft_core.observe.observed import Observed, Seen
from raft_core.observe.read import read_log, read_runs
from raft_core.observe.services.cluster import ServiceLog
from raft_core.observe.stuck import why_stuck
from raft_core.sim.step import START
from raft_core.sim.timeline import MAIN
from raft_core.trace.delta import DeltaWriter
from raft_core.trace.document import state_document

MAX_FRAME_STEPS: Final = 200
REPORT_EVERY: Final = 100
READINGS: Final = 50
"""The number of readings of the metrics over a whole log, whose timing is unknown."""
MAX_LINE_LENGTH: Final = 600
MAX_REMARK_LENGTH: Final = 100
MAX_NAME_LENGTH: Final = 14
UNKNOWN: Final = "unknown"
"""The linearizability verdict for imported logs, which do not record the responses to clients."""

Row = dict[str, Any]


@dataclass(slots=True, frozen=True)
class LogReasons:
    """Why tab content for an imported log: each step's log line, plus the program's input and output if recorded."""

    rows: list[Row]
    decisions: list[Row]

    def lines(self) -> Iterator[bytes]:
        """Yield the JSON lines to embed in the page."""
        yield orjson.dumps({"type": "reasons", "branch": MAIN, "first": 0, "rows": self.rows})
        yield orjson.dumps({"type": "verdicts", "verdicts": [], "decisions": self.decisions})


@dataclass(slots=True, frozen=True)
class RenderedLog:
    """An imported run, rendered for `offline_page`."""

    title: str
    frames: list[str]
    reasons: LogReasons
    steps: int
    difference: Difference | None = None
    words: Words = ENGLISH
    has_lesson: bool = False


def page_of_log(text: str, name: str, progress: Progress | None = None) -> tuple[str, Observed]:
    """Return the page for a log's first run, and the checked run. Raises LogError."""
    return page_of_run(read_log(text), name, progress)


def page_of_played(text: str, name: str) -> str:
    """Return the page for the log of a student's program in the lab."""
    return page_of_log(text, name)[0]


def page_of_recording(path: Path, program: str) -> str:
    """Return the page for a lesson's recording of another implementation. Raises LogError."""
    log = read_runs(path.read_text(encoding="utf-8")).runs[0]
    return page_of_import(log, f"{program}: {path.stem.replace('-', ' ')}", program=program)


def page_of_import(
    log: ObservedLog | ServiceLog,
    name: str,
    progress: Progress | None = None,
    program: str = "",
    notes: Sequence[str] = (),
) -> str:
    """Return the page for a run in any format. Raises LogError."""
    if isinstance(log, ServiceLog):
        return page_of_service(log, name, notes)
    return page_of_run(log, name, progress, program, notes)[0]


def page_of_run(
    log: ObservedLog, name: str, progress: Progress | None = None, program: str = "", notes: Sequence[str] = ()
) -> tuple[str, Observed]:
    """Return the page for a run, and the checked run. Raises LogError."""
    observed = Observed(log)
    told = render_log(observed, name, progress)
    return offline_page(told, _origin(log, observed, name, program, notes), []), observed


def page_of_record(log: ObservedLog, name: str, remarks: Mapping[int, str], command: str) -> str:
    """Return the page for the record of a `command`'s servers, with `remarks` for Why by position. Raises LogError."""
    observed = Observed(log)
    told = render_log(observed, name)
    # The user has not written these lines, so words come first.
    for position, (row, line) in enumerate(zip(told.reasons.rows[1:], observed.lines, strict=True), 1):
        row.update(text=remarks.get(position, ""), line=shortened(line.text, MAX_LINE_LENGTH))
        if line.starts:
            # What a server has lost in a restart would be described as a truncation or a commit.
            row["headline"] = f"{line.node} restarted."
    return offline_page(told, _origin(log, observed, name, command=command), [])


def recording_of_log(text: str, name: str) -> str:
    """Return the recording that the page for a log's first run would embed. Raises LogError."""
    log = read_log(text)
    observed = Observed(log)
    told = render_log(observed, name)
    return b"\n".join(recording_lines(told, _origin(log, observed, name), [])).decode()


def _origin(
    log: ObservedLog, observed: Observed, name: str, program: str = "", notes: Sequence[str] = (), command: str = ""
) -> PageOrigin:
    """Describe a log that has been played to its end."""
    nodes = {SERVER_NAMES[number]: node for node, number in observed.servers.items() if number <= MAX_SERVERS}
    findings, servers = len(observed.findings), len(observed.servers)
    # A failure cuts the run short, so the cluster only looks stuck.
    waits = [] if log.failed or log.mistake else why_stuck(observed)
    mistake = next((position for position, line in enumerate(observed.lines, 1) if line.line == log.mistake), 0)
    # Of several findings at one position, the first one wins.
    indices = {
        str(each.position): index for each in observed.findings[::-1] for index, _ in named_entries(each.says)[:1]
    }
    imported = Imported(
        observed.form,
        nodes,
        observed.judged,
        findings,
        servers,
        waits,
        program,
        log.failed,
        mistake,
        notes,
        log.causes,
        indices,
        command,
    )
    return PageOrigin(name, 0, int(time()), imported)


def render_log(observed: Observed, title: str, progress: Progress | None = None) -> RenderedLog:
    """Render each line of a log as a step, in a single pass. Raises LogError."""
    start, steps = observed.start, len(observed.lines)
    server_filter = HiddenServerFilter([SERVER_NAMES[number] for number in observed.servers.values()])
    unknown: dict[int, list[str]] = {}
    state = server_filter.apply(
        _with_unknown(state_document(start, [], UNKNOWN), observed.unknown_state(start), unknown)
    )
    checks = Checks(start, is_observed=True)
    commits = Commits([(0, checks.committed_index)])
    keyframe = {"type": "keyframe", "branch": MAIN, "position": 0, "time_us": start.time_us, "state": state}
    keyframe["committed"] = server_filter.apply(committed_document([commits], start, checks))
    status = StatusHistory(start, checks, observed.findings)
    keyframe["status"] = server_filter.apply(status.latest)
    frames = [_welcome(observed, title), orjson.dumps(keyframe).decode()]
    rows: list[Row] = [{"headline": "The log begins.", "text": "", "verdicts": [], "led": None}]
    writer, clients = DeltaWriter(start), LoggedClients()
    meter = Meter(start, max(1_000, (observed.now_us - start.time_us) // READINGS), start.time_us)
    is_played = any(_played(line.note) for line in observed.lines[:1])
    pending: list[dict[str, Any]] = []
    decisions: list[Row] = []
    before = start
    for seen in observed.play():
        document = described_step(seen.step, seen.world, ())
        if (topics := list_topics(before, seen.step, seen.world)) is not None:
            document["stop"] = topics
        before = seen.world
        delta = writer.delta(seen.world, seen.found, None)
        if changed := clients.changes(seen.line.note):
            delta["clients"] = changed
        document["delta"] = _with_unknown(delta, observed.unknown_state(seen.world), unknown)
        checks = seen.checks or checks
        commits.add(seen.step, checks)
        if committed := commits.change(seen.step.position, checks):
            document["committed"] = committed
        unknown_logs = [server for server, parts in unknown.items() if "log" in parts]
        status.add(clients.add_to(seen.world), seen.step, checks, unknown_logs)
        if judged := status.changes_at(seen.step.position):
            document["status"] = judged
        meter.fold(seen.world, seen.step)
        for reading in meter.between(seen.step.position, seen.step.position):
            document["metrics"] = reading_document(reading, with_baseline=False)
            document["sample"] = _observable(reading.sample)
        pending.append(server_filter.apply(document))
        rows.append(_row(seen, observed.files, is_played))
        if decision := _decision(seen.line.note):
            rows[-1]["decision"] = len(decisions)
            decisions.append(decision)
        if len(pending) == MAX_FRAME_STEPS or seen.step.position == steps:
            frames.append(_frame(pending, seen.world.time_us))
            pending = []
        if progress is not None and seen.step.position % REPORT_EVERY == 0:
            progress(seen.step.position, steps)
    return RenderedLog(title, frames, LogReasons(rows, decisions), steps)


def _observable(sample: Sample) -> Sample:
    """Remove what a log does not reveal: when heartbeats were due, and whether a follower knows its leader."""
    reports = {
        name: ServerSample(
            state=FOLLOWS if report["state"] == LEADERLESS else report["state"],
            values={chart: value for chart, value in report["values"].items() if chart != "heartbeats"},
        )
        for name, report in sample["servers"].items()
    }
    return Sample(time_us=sample["time_us"], servers=reports)


def _with_unknown(document: Row, unknown: dict[int, list[str]], sent: dict[int, list[str]]) -> Row:
    """Add the servers' unknown state to a state or a delta where it differs from `sent`, and update `sent`."""
    for number, parts in unknown.items():
        if parts != sent.get(number, []):
            document.setdefault("servers", {}).setdefault(SERVER_NAMES[number], {})["unknown"] = sent[number] = parts
    return document


def _frame(steps: list[dict[str, Any]], time_us: int) -> str:
    return orjson.dumps({"type": "steps", "branch": MAIN, "steps": steps, "time_us": time_us}).decode()


def _welcome(observed: Observed, title: str) -> str:
    steps = len(observed.lines)
    branch = Branch(id=MAIN, name=MAIN, parent=None, fork_position=0, last_position=steps, time_us=observed.now_us)
    welcome = Welcome(
        room="log",
        role="watch",
        engine=ENGINE_VERSION,
        lesson=None,
        language=ENGLISH_TAG,
        title=title,
        script="",
        stage_names=_stage_names(observed),
        branches=[branch],
        branch=MAIN,
        pace=PaceNow(playing=False, speed=1.0),
        limits=RoomLimits(steps=steps),
        sentences=ENGLISH.of_events(),
    )
    return welcome.encode()


def _stage_names(observed: Observed) -> dict[str, str]:
    """Return the log's own node names as stage labels, truncated to fit."""
    names = {SERVER_NAMES[number]: node for node, number in observed.servers.items()}
    labels = {server: shortened(node, MAX_NAME_LENGTH) for server, node in names.items()}
    if len(set(labels.values())) < len(labels):
        # Long host names may differ only in the middle.
        columns = enumerate(zip(*names.values(), strict=False))
        start = max(0, next((at for at, letters in columns if len(set(letters)) > 1), 0) - MAX_NAME_LENGTH // 2)
        labels = {server: shortened(f"…{node[start:]}", MAX_NAME_LENGTH) for server, node in names.items()}
    return {server: label for server, label in labels.items() if names[server] != server and server in SIMULATED}


def shortened(text: str, limit: int) -> str:
    """Truncate a text to at most `limit` characters, ending it with an ellipsis."""
    return text if len(text) <= limit else f"{text[: limit - 1]}…"


def _row(seen: Seen, files: FileHeaders, is_played: bool) -> Row:
    """Build the Why tab row for a step. `is_played` is true for logs that the lab wrote while running a program."""
    line, step = seen.line, seen.step
    text = shortened(line.text, MAX_LINE_LENGTH)
    server = SERVER_NAMES[step.cause.server]
    says = headline(step)
    played = _played(line.note)
    file, number = files.locate(line.line)
    if step.cause.kind == START and not step.events:
        remark = shortened(line.note, MAX_REMARK_LENGTH) if isinstance(line.note, str) else ""
        says = _told(server, played) if played else remark or f"{server} printed line {number}."
    # The user has never seen the lines of a log that the lab wrote, and would take their numbers for lines of code.
    said = ""
    if not is_played:
        said = f"Line {number} of {file or 'the log'}: {text}"
    elif not played:
        said = "This was done to the cluster, so no rule decided it."
    led = step.cause.position if step.cause.position and step.cause.position < step.position else None
    return {
        "server": server,
        "headline": says,
        "text": said,
        "source": None,
        "verdicts": [],
        "led": led,
        **({"played": played} if played else {}),
    }


def _told(server: str, played: Row) -> str:
    """Return a headline for an input to the program that had no visible effect."""
    told = json_object(played["told"]) or {}
    if "timer" in told:
        return f"{server}'s {told['timer']} timer expired."
    return f"{server} received a request." if "request" in told else f"{server} answered."


def _played(note: object) -> Row | None:
    """Parse the note that `orbital-raft test` attaches to a program's answer. Return None for other notes."""
    if not isinstance(note, dict) or "told" not in note:
        return None
    try:
        return Played.model_validate({key: note[key] for key in note.keys() - {"requests", "decision"}}).model_dump(
            mode="json"
        )
    except ValidationError:
        return None


def _decision(note: object) -> Row | None:
    """Parse the decision in the note about a program's answer, if it has one."""
    try:
        return DecisionFigure.model_validate(note["decision"]).model_dump() if isinstance(note, dict) else None
    except KeyError, ValidationError:
        return None
