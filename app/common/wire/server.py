"""Frames from the server."""

from __future__ import annotations

from typing import Annotated, Any, Final, Literal, get_args

import orjson
from pydantic import BaseModel, ConfigDict, Field, TypeAdapter

from app.common.wire.diagnosis import Cure, ElectionChance, QuorumAttempt
from app.common.wire.fields import OMITTED, OPTIONAL, Shape
from app.common.wire.state import Document, Said, State
from app.common.wire.step import Committed, Lamps, Step
from raft_core import ENGINE_VERSION
from raft_core.analysis.facts.actions import ActionKind
from raft_core.analysis.status.model import Status
from raft_core.sim.scenario import EDITION


class ServerFrame(BaseModel):
    """The base class of frames from the server."""

    model_config = ConfigDict(extra="forbid", frozen=True)

    def encode(self) -> str:
        """Return the frame as JSON text."""
        return orjson.dumps(self.model_dump(mode="json", by_alias=True)).decode()


class Branch(Document):
    """A branch of the run's history. One that `replaces_parent` discards only steps that were never shown."""

    id: str
    name: str
    parent: str | None
    fork_position: int
    last_position: int
    time_us: int
    replaces_parent: bool = False


class PaceNow(Document):
    """Whether simulated time runs, and how fast. With `auto`, each step may ask for a slower pace."""

    playing: bool
    speed: float
    auto: bool = True
    rests: bool = Field(False, description="a lesson action has not reached its stopping point")


class RoomLimits(Document):
    """The limits of the room."""

    steps: int


class Replay(Document):
    """The trace a room was opened from, and the first `position` that differs from its replay."""

    verified: bool
    says: str
    position: int | None
    steps: int
    interventions: int
    answers: int
    findings: int
    participant: str
    created: int


class SheetRule(Document):
    """A rule in plain words, and its name in the paper."""

    says: str
    name: str


class SheetRound(Document):
    """A repair question of a lesson. `rules` has the rule of each option that holds, by the option's ID."""

    scenario: str
    question: str
    asks: str
    sources: list[str]
    rules: dict[str, SheetRule]


class Lesson(Document):
    """The room's lesson. `scenario` contains the steps that the lesson panel shows, and `sheet` all its repairs."""

    id: str
    title: str
    languages: list[str]
    scenario: Any = OPTIONAL
    sheet: list[SheetRound] = OPTIONAL


class FailedTest(Document):
    """A test that a student's program has failed on `branch`, at the position `end`.

    `cause` describes the earlier step at `position`, and `code` has the program's lines behind it.
    """

    title: str
    says: str
    cause: str
    code: list[str]
    branch: str
    position: int
    end: int


class Welcome(ServerFrame):
    """The first frame: the room and its contents. `language` is that of its lesson.

    `phrases` translates findings and reasons, by key. It is empty for English.
    `sentences` has the template for each event in the viewer's language, by key. Its placeholders are event fields.
    A room gets a new `life` when it is loaded again from the disk. A browser that returns from an earlier life finds in
    `kept` the last position of each branch that is still valid; null means all of them. A run that an earlier version
    saved keeps its `edition` of the rules; new runs have the `newest_edition`. `is_played`: the servers are a student's
    program, so there is no trace to save. `has_notes`: the active branch has notes, which a later frame brings.
    `has_puzzle`: a later frame brings a student's puzzle.
    """

    type: Literal["welcome"] = "welcome"
    room: str
    role: Literal["control", "watch"]
    engine: str
    lesson: Annotated[dict[str, Any], Shape(Lesson)] | None
    title: str
    language: str
    script: str
    stage_names: dict[str, str]
    branches: list[Branch]
    branch: str
    pace: PaceNow
    limits: RoomLimits
    phrases: dict[str, str] = {}
    sentences: dict[str, str] = {}
    replay: Replay | None = None
    life: str = ""
    kept: dict[str, int] | None = None
    edition: int = EDITION
    newest_edition: int = EDITION
    is_played: bool = False
    has_notes: bool = False
    has_puzzle: bool = False
    failed_test: FailedTest | None = OPTIONAL


class Outline(Document):
    """The notable steps from the position `first` on: interventions, and those that are interesting or have metrics."""

    first: int
    steps: list[Step]


class Keyframe(ServerFrame):
    """The full state at a position: on joining, on request, and for a viewer that fell behind.

    With an `outline`, it replaces the long run to a lesson step that was opened. `resume` requests the other steps.
    """

    type: Literal["keyframe"] = "keyframe"
    branch: str
    position: int
    time_us: int
    state: State
    committed: Committed | None = None
    status: Status = OPTIONAL
    lamps: Lamps = OPTIONAL
    outline: Outline = OPTIONAL


class Steps(ServerFrame):
    """Consecutive steps. `time_us` is the simulated time reached, which may be later than the last step's.

    No step is due before `quiet_us` unless a user acts, so the browser can advance its own clock. Null means unknown.
    """

    type: Literal["steps"] = "steps"
    branch: str
    steps: list[Step]
    time_us: int
    quiet_us: int | None = None


class Branches(ServerFrame):
    """All branches, and the active one."""

    type: Literal["branches"] = "branches"
    branches: list[Branch]
    branch: str
    because: str | None = None


class Pace(ServerFrame):
    """Whether simulated time runs, how fast, and why it stopped by itself.

    `rests` is true when an action of the lesson paused it at a chosen moment. With `auto`, each step may ask for a
    slower pace. `opens_step` is the index of the lesson step that the room is opening. Nothing else arrives meanwhile.
    """

    type: Literal["pace"] = "pace"
    playing: bool
    speed: float
    auto: bool = False
    because: Literal["question", "violation", "limit", "in_vain"] | None = None
    rests: bool = False
    opens_step: int | None = OPTIONAL


class Standing(ServerFrame):
    """The reason why the room is read-only, or null once it is writable again.

    Either the disk is full or cannot be written, or another engine (`kept_engine`) saved the room, or its replay
    differs from what was saved. A room whose replay differs is shown up to `position`.
    """

    type: Literal["standing"] = "standing"
    reason: Literal["disk_full", "journal", "other_engine", "differs"] | None
    engine: str = ENGINE_VERSION
    kept_engine: str | None = None
    position: int | None = None


class Accepted(ServerFrame):
    """The reply to a successful request, with the branch and its last position afterwards.

    `followed` is the number of an intervention's lines in `then` that were applied too.
    A line of script that changes nothing is answered in `says` and `lines`. Its `position` is the one it is about.
    """

    type: Literal["accepted"] = "accepted"
    request: int
    branch: str
    position: int
    followed: int = OMITTED
    says: str = OMITTED
    lines: list[str] = OMITTED


class Refused(ServerFrame):
    """The cluster refused an action: the rule, the reason, and the section of the paper.

    If a predicate doesn't have the value that a line claims, `lines` has the values of its names.
    """

    type: Literal["refused"] = "refused"
    request: int
    rule: str
    says: str
    section: str | None = None
    lines: list[str] = OMITTED


class Error(ServerFrame):
    """A frame was invalid, or the room has ended. After a bug in the program, `script` reproduces it."""

    type: Literal["error"] = "error"
    request: int | None = None
    code: str
    says: str
    where: str | None = None
    legal: str | list[str] | None = None
    script: str | None = None


class Clause(Document):
    """One condition of a rule, and whether it held."""

    id: str
    question: str
    says: str
    holds: bool
    section: str
    left_out: bool
    operands: dict[str, int | str | bool]


class Verdict(Document):
    """A rule's decision. `value` is its choice, or null for a yes-or-no rule."""

    rule: str
    title: str
    holds: bool
    value: str | None
    clauses: list[Clause]


class ChainLink(Document):
    """One step of the causal chain."""

    position: int
    time_us: int
    kind: str
    says: str


class Compared(Document):
    """A decision of a student's program, compared with Figure 2's for the same input and state."""

    what: str
    yours: str
    reference: str


class Played(Document):
    """The input, response and stderr of a student's program in one step.

    If `waits` is true, the response takes effect in a later step, once the write is durable. `verdicts` are Figure 2's.
    """

    told: str
    said: str
    stderr: str
    waits: bool
    compared: list[Compared]
    verdicts: list[Verdict]


class Arrival(Document):
    """The consistency check of an AppendEntries in flight, as if it arrived now."""

    message: int
    verdict: Verdict


class Diagnosis(ServerFrame):
    """The reason why the cluster is `stalled`, or why a follower stays behind. Otherwise it has only a `summary`."""

    type: Literal["diagnosis"] = "diagnosis"
    request: int
    branch: str
    position: int
    stalled: bool
    summary: list[str]
    attempts: list[QuorumAttempt]
    chances: list[ElectionChance]
    caveats: list[str]
    cures: list[Cure]


class GoalVerdict(ServerFrame):
    """The reply to `judge_goal`. `harm` is the kind of harm that a changed rule has done, or null if there is none.

    *Why* explains it if asked about the step at `cause_position`, and about `client` if that is not empty. If it
    `has_decision`, the answer offers a run with Raft's rule.
    """

    type: Literal["goal_verdict"] = "goal_verdict"
    request: int
    branch: str
    position: int
    variant: str
    harm: str | None = None
    cause_position: int = 0
    client: str = ""
    has_decision: bool = False


class CauseMoment(Document):
    """One of the moments that led to something. `targets` are what it is about, as in a figure.

    An action has its line of script as `directive`. An "event" follows from the moments before it. If it `has_why`,
    `explain` at its position, for its first target, goes further back. The decision of a changed rule says what Raft
    would have done `instead`. An action `is_subject` if it made the very request that the question is about.
    """

    position: int
    time_us: int
    kind: Literal["action", "setting", "draw", "unknown", "event"]
    says: str
    directive: str
    targets: list[str]
    has_why: bool
    instead: str = OPTIONAL
    is_subject: bool = OPTIONAL


class DecisionLabel(Document):
    """What was decided, the comparison that is its `reason`, and the values that it points at.

    A "remark" and a "message", which says what a message carried, may have no reason.
    """

    look: Literal["yes", "no", "change", "remark", "message"]
    says: str
    reason: str
    targets: list[Annotated[str, Field(pattern=r"^S\d(:\d+(\.\.\d+)?|\.(log|snapshot|removed))?$")]]


class DecisionFigure(Document):
    """What a server has compared in a step. It involves the `servers`, and `sent` names the entries of a request.

    `spoken` has the labels for a screen reader. The decision `is_routine` if it has changed nothing.
    """

    labels: list[DecisionLabel]
    servers: list[Annotated[str, Field(pattern=r"^S\d$")]]
    sent: str
    spoken: str
    is_routine: bool


class FoundDecision(ServerFrame):
    """The reply to `find_decision`. The `decision` is null if the step has none, or if a lesson withholds it."""

    type: Literal["decision"] = "decision"
    request: int
    branch: str
    position: int
    decision: DecisionFigure | None


class DecidingStep(Document):
    """The step whose rules settled a question, as in `why`. Its `decision` marks the picture at `shown_at`."""

    position: int
    server: str | None
    headline: str
    text: str
    source: str | None
    verdicts: list[Verdict]
    decision: DecisionFigure | None
    shown_at: int


class CauseAnswer(Document):
    """A question about the run, its answer in one sentence, and the moments that led there.

    If it `names_decision`, that sentence is about the changed rule. An offline page cannot play another run, so it
    says how that would end `with_raft`. One that `lists_effects` is about an action, and its moments follow from that.
    """

    question: str
    says: str
    moments: list[CauseMoment]
    decided: DecidingStep | None = None
    names_decision: bool = OPTIONAL
    with_raft: str = OPTIONAL
    lists_effects: bool = OPTIONAL


class Why(ServerFrame):
    """The explanation of a step, or of why a server did nothing. `played` is set if a student's program decided.

    If the request named a server, `arrivals` has the requests that are on their way to it. `answers` has up to three
    questions about the request's subject. That `is_withheld` if it could give away an open question or a hidden fault.
    A round of *Invent Raft* then still names the `deciders`, the servers whose decision did the harm.
    """

    type: Literal["why"] = "why"
    request: int
    branch: str
    position: int
    time_us: int
    server: str | None
    headline: str
    text: str
    source: str | None
    verdicts: list[Verdict]
    chain: list[ChainLink]
    played: Played | None = None
    arrivals: list[Arrival] | None = None
    answers: list[CauseAnswer] | None = None
    is_withheld: bool = OPTIONAL
    deciders: list[str] = OPTIONAL


class OtherRunPlayback(Document):
    """The steps of a run with Raft's rule from its `start`, just before the `decision` that `says` describes."""

    start: Keyframe
    steps: list[Step]
    decision: int
    says: str


class OtherRun(ServerFrame):
    """The reply to `preview` and `preview_move`: what happens instead, `notes` on other differences, and the `end`."""

    type: Literal["other_run"] = "other_run"
    request: int
    says: str
    end: Keyframe
    notes: str = OPTIONAL
    playback: OtherRunPlayback = OPTIONAL


class Alternative(ServerFrame):
    """The reply to `what_if` and `move_action`: what has become of the subject on the new `branch`."""

    type: Literal["alternative"] = "alternative"
    request: int
    branch: str
    original: str
    says: str


class TimingBand(Document):
    """The moments from `start_us` to `end_us`, which have the outcome `says`. `border` names the event at the start.

    `middle_us` is a moment that was tried, as close to the middle as possible. `harm` names the kind of harm.
    """

    start_us: int
    end_us: int
    middle_us: int
    says: str
    kind: Literal["harm", "success", "unconfirmed", "other"]
    harm: str | None
    border: str | None


class TimingRow(Document):
    """The bands under one set of rules, and the number of moments that were `tried`.

    `moments` has a time in each gap between two events. If the row `is_sample`, a moment that wasn't tried may have
    another outcome than its band.
    """

    with_raft: bool
    is_sample: bool
    tried: int
    moments: list[int]
    bands: list[TimingBand]


class TimingSubject(Document):
    """A request, election or membership change, with the position at which it began."""

    position: int
    name: str


class TimingEvent(Document):
    """An event of the run without the moved action."""

    time_us: int
    says: str


class Timing(ServerFrame):
    """The reply to `sweep`: the bands so far for an action that happened at `time_us`, and the subjects to choose from.

    The first row has the run's own rules, and so have the `events`. If a rule is changed, a second row has Raft's.
    """

    type: Literal["timing"] = "timing"
    request: int
    is_complete: bool
    directive: str
    kind: ActionKind
    says: str
    time_us: int
    subject: int
    subjects: list[TimingSubject]
    rows: list[TimingRow]
    events: list[TimingEvent]


class NearMiss(ServerFrame):
    """The reply to `find_near_miss`. The action at the position `action` would reach the goal at `time_us`.

    A sweep with this `subject` shows that. All three are null if no move helps, or if the attempt isn't over.
    """

    type: Literal["near_miss"] = "near_miss"
    request: int
    is_complete: bool
    is_over: bool
    action: int | None = None
    subject: int | None = None
    time_us: int | None = None


class Goal(Document):
    """A goal of the lesson and its progress. A step needs only its `required` goals.

    `late` explains why the branch can no longer reach it, as of `missed_at_position`. If it `is_skipped`, the lab has
    met it for the learner.
    """

    id: str
    title: str
    required: bool
    met: bool
    partial: str | None
    met_at_position: int | None
    met_at_us: int | None
    lost: bool
    late: str | None = None
    missed_at_position: int | None = None
    missed_at_us: int | None = None
    is_skipped: bool = OPTIONAL


class FigureNote(Document):
    """A sentence on a figure, and the things that it points at."""

    says: str
    targets: list[str]


class StepFigure(Document):
    """The moment on which a lesson step ends, what stays in focus there, and the notes that are true in this run.

    What happened up to the position `start` belongs to earlier steps.
    """

    step: str
    branch: str
    position: int
    focus: list[str]
    notes: list[FigureNote]
    start: int = OPTIONAL


class StepOpening(Document):
    """The latest step that was opened or restarted. `number` counts these openings."""

    number: int
    step: int


class LatestBranch(Document):
    """The branch on which the lesson continues, and the first step whose figure is still to come there."""

    branch: str
    step: int


class Goals(ServerFrame):
    """All goals of the scenario, sent when one changes. `step` is the current one, or the number of steps at the end.

    `points` are for met goals and right answers, out of `possible_points`. `began` lists the position at which each
    step of the lesson has begun on the branch. `unexpected` has the latest interventions on the branch that the lesson
    did not ask for. `figures` has those that the branch has reached, or the learner's own on other branches. `skipped`
    has the IDs of the steps that are left to play. `latest` is set while another branch is the active one. An answer to
    one of the questions in `shown_outcomes` would be late, and earn no points. `locked_answers` has the choices that
    the learner has locked in during other runs, by question. They replace any answer in this one. The `unasked`
    questions have not come up since a step was opened. If one was answered before, its text describes a moment that is
    yet to come. `left_at` is the position at which the branch has left the scenario's fixed run.
    """

    type: Literal["goals"] = "goals"
    branch: str
    goals: list[Goal]
    step: int
    points: int
    possible_points: int
    began: list[int] = []
    unexpected: list[str] = []
    figures: list[StepFigure] = []
    skipped: list[str] = OPTIONAL
    opening: StepOpening = OPTIONAL
    latest: LatestBranch = OPTIONAL
    shown_outcomes: list[str] = OPTIONAL
    locked_answers: dict[str, str] = OPTIONAL
    unasked: list[str] = OPTIONAL
    left_at: int = OMITTED


class Option(Document):
    """One answer to choose, or one item to put in order."""

    id: str
    says: str


class Decided(Document):
    """The step that decided a question: what happened, and the rule behind it with its numbers.

    `is_event` is false if a refused action decided it. That is no step, and `position` is the step before it.
    """

    branch: str
    position: int
    headline: str
    verdict: Verdict | None
    is_event: bool = True


class PlannedMove(Document):
    """An intervention of an attack, and the time at which the lab makes it, unless the cluster refuses it."""

    directive: str
    time_us: int
    refused: bool


class Difference(Document):
    """The first step of an attack that a repair changes: what happened there before, what happens now, and why.

    `server` is the one that acts differently. If it refuses the next move, `refused_us` is that move's time.
    """

    position: int
    before: str
    now: str
    why: str | None
    server: str | None = None
    refused_us: int | None = None


class HarmfulDecision(Document):
    """The step of an attack that leads to the harm, and the blank of the form whose choice decided it."""

    position: int
    blank: str
    says: str


class RepairTest(Document):
    """The test of a repair on a branch.

    The lab makes the `moves` of the learner's attack in the phase `replay`, and those of its own in `attack`. They
    are over at `ends_us`. In the phase `search`, the learner attacks with the moves that are `offered`. A form's
    accepted rule meets the learner's attack in the phase `attack` too, and then the test `is_own`.
    """

    phase: Literal["replay", "search", "attack"]
    moves: list[PlannedMove]
    offered: list[str]
    ends_us: int
    difference: Difference | None
    decision: HarmfulDecision | None = None
    is_own: bool = False


class Blank(Document):
    """A sentence in which one of the options replaces `___`. `logs` illustrate it, as the terms of their entries."""

    id: str
    says: str
    options: list[Option]
    logs: list[list[int]]


class RuleTable(Document):
    """The headings of a form whose blanks are the cells of a table, row by row. `labels` name each cell's logs."""

    rows_title: str
    rows: list[str]
    columns_title: str
    columns: list[str]
    labels: list[str]


class RuleForm(Document):
    """The form in which a learner builds a rule. A rule, such as `start`, is an option of each blank, joined by `+`.

    `given` states the conditions that belong to every rule.
    """

    blanks: list[Blank]
    start: str
    table: RuleTable | None
    given: str = ""


class RuleVerdict(Document):
    """The result of the lab's attacks on a rule. For one that falls, the choice in `blank` led to the `decision`."""

    rule: str
    says: str
    accepted: bool
    heading: str
    blank: str | None
    decision: str | None
    feedback: str


class SurvivedAttack(Document):
    """An attack that an accepted rule survives: the choices that it `beats`, and the answer that plays it."""

    beats: str
    answer: str


class RepairStatus(Document):
    """The state of a repair question: the test on this branch, and the options or rules that have failed on any."""

    test: RepairTest | None
    failed: list[str]
    form: RuleForm | None = None
    verdict: RuleVerdict | None = None
    survived: list[SurvivedAttack] = OPTIONAL


class Question(ServerFrame):
    """A question that pauses playback until it is answered or skipped.

    An answer is a line of text: an option's ID, one of the `candidates` (a server, or an entry such as S1:4), the
    options' IDs in order and separated by commas, or a number. `came_true` is the right answer in the same form, or
    `stands` or `falls` for a design. With `again`, another design can be tried. `details` has whatever else the
    widget of a kind needs.

    `branch` is the branch of a design, or the one on which an open question waits while the run continues elsewhere.
    The run decided the question at `position` on the branch `decided_on`. It is `disturbed` if the learner has changed
    what it assumes. The lab then asks them to restart the step, because the active branch may give no verdict.
    If it `is_skipped`, the active branch has continued without the learner's answer. If it `is_late`, the answer came
    after the outcome had been shown, and earns no points.

    A verdict describes the run at `position`. If a line of an action decided it, the action's other lines follow at the
    same instant, up to `stopped_at`. `because` is the end of `feedback` that does not depend on the answer. It is
    absent unless the run went as the lesson expects.

    The kinds `repair` and `form` are designs that have `repair`, and are tested where the step before them began. An
    option's ID replays the learner's attack, `ID/search` lets the learner attack it, and `ID/attack` runs the lab's.
    """

    type: Literal["question"] = "question"
    id: str
    kind: str
    branch: str | None
    stage: int
    prompt: str
    options: list[Option]
    picks: Literal["servers", "entries"] | None
    candidates: list[str]
    unit: str
    unit_singular: str = OPTIONAL
    numbers: Literal["counts", "amounts", "any"] = OPTIONAL
    tolerance: str
    state: Literal["open", "locked", "right", "wrong"]
    chosen: str | None
    came_true: str | None
    feedback: str | None
    position: int | None
    again: bool
    decided: Decided | None
    decided_on: str | None = None
    stopped_at: int | None = None
    because: str = OPTIONAL
    disturbed: bool = False
    is_skipped: bool = OPTIONAL
    is_late: bool = OPTIONAL
    repair: RepairStatus = OPTIONAL
    details: dict[str, Any] = OPTIONAL


class SentNote(Document):
    """A note on the step at `position`, which `branch` has taken. Its question is asked at the position `asked_at`."""

    id: str
    branch: str
    position: int
    asked_at: int
    says: str
    targets: list[str]
    question: str
    answers: list[str]
    right: int | None


class RunNotes(ServerFrame):
    """The run's title, its marks without a note, and the notes of all branches in order."""

    type: Literal["notes"] = "notes"
    title: str
    marks: list[str]
    notes: list[SentNote]


class PuzzleStatus(ServerFrame):
    """The room's puzzle, which begins at the position `start`. Without a `student`, the room is its author's.

    `goal` is a condition, or the name of a goal with this `meaning`. The student's active `branch` has reached it at
    `solved_at`, or has come close at `missing_at`, where `missing` says what it lacked. A `forbidden` move or a run
    that `is_too_long` can't reach it any more. `best_branch` is the solved branch with the most notes. `names`
    has the meanings of a condition's names.
    """

    type: Literal["puzzle"] = "puzzle"
    task: str
    goal: str
    meaning: str
    names: dict[str, str]
    moves: list[str]
    explain: str
    points: int
    explain_points: int
    student: str
    start: int
    branch: str
    best_branch: str | None
    solved_at: int | None = None
    missing: str = ""
    missing_at: int | None = None
    forbidden: str = ""
    is_too_long: bool = False


class Viewers(ServerFrame):
    """The number of viewers."""

    type: Literal["viewers"] = "viewers"
    count: int


class Heartbeat(ServerFrame):
    """A sign of life, sent every four seconds. Only a client whose URL has `heartbeat=1` receives this frame."""

    type: Literal["heartbeat"] = "heartbeat"


class Search(ServerFrame):
    """Progress of the search for a schedule that breaks a changed rule; `branch` shows what it found.

    `says` is in English; `said` has the key of the same text and its values. `position` is the step that breaks the
    property, and `interventions` is the number of interventions it took. What matters begins after the position
    `start`. `culprits` has the servers that are to blame, each with the position of its decision. A run that needs
    another cluster has a `script` and no `branch`.
    """

    type: Literal["search"] = "search"
    state: Literal["running", "found", "not_found", "cancelled", "failed"]
    variant: str
    seed: int
    schedules: int
    of: int
    seconds: float
    says: str | None
    said: Annotated[dict[str, Any], Shape(Said)] | None = None
    property: str | None
    interventions: int | None
    branch: str | None
    position: int | None
    start: int | None = None
    culprits: dict[str, int] | None = None
    script: str | None = None


AnyServerFrame = (
    Welcome
    | Keyframe
    | Steps
    | Branches
    | Pace
    | Standing
    | Accepted
    | Refused
    | Error
    | Why
    | FoundDecision
    | OtherRun
    | Alternative
    | Diagnosis
    | GoalVerdict
    | Timing
    | NearMiss
    | Goals
    | Question
    | RunNotes
    | PuzzleStatus
    | Viewers
    | Heartbeat
    | Search
)

SERVER_FRAMES: Final[tuple[type[ServerFrame], ...]] = get_args(AnyServerFrame)
SERVER_UNION: Final[TypeAdapter[AnyServerFrame]] = TypeAdapter(Annotated[AnyServerFrame, Field(discriminator="type")])
