"""Frames from the browser, and their validation."""

from __future__ import annotations

import reprlib
from typing import Annotated, Any, Final, Literal, get_args

import orjson
from pydantic import BaseModel, ConfigDict, Field, TypeAdapter, ValidationError

from app.common.errors import RequestError
from app.common.texts import Errors, FieldValues, Legal, Locations, Parts
from app.common.wire.fields import OMITTED, OPTIONAL
from app.common.wire.validation import invalid_field

MIN_SPEED: Final = 0.1
MAX_SPEED: Final = 20.0
MAX_COUNT: Final = 10_000
MAX_QUESTIONS: Final = 200

Request = Annotated[int, Field(ge=0, le=2**53, description=FieldValues.request())]
BranchId = Annotated[str, Field(min_length=1, max_length=16, description="main, A, B, ...")]
Line = Annotated[str, Field(min_length=1, max_length=2_000, description=FieldValues.directive())]
NoteId = Annotated[str, Field(pattern="^[a-z0-9]{1,16}$")]
Position = Annotated[int, Field(ge=0, description=FieldValues.position())]


class BrowserFrame(BaseModel):
    """The base class of frames from the browser."""

    model_config = ConfigDict(extra="forbid", strict=True, frozen=True)


class Intervene(BrowserFrame):
    """Apply one line of Raft script to the cluster. Acting on a past position starts a branch there.

    `shown_us` is the time on the screen, if the room has merely run ahead of it. The line then applies at that time,
    and the new branch replaces the old one. A line that lets time pass stops at a violation, unless it `is_whole`.

    The lines in `then` follow at the same simulated time, up to the first that lets time pass or would be refused.
    A line that changes nothing may be about the end of a `preview`, which is the JSON text of that request.
    """

    type: Literal["intervene"]
    request: Request
    directive: Line
    branch: BranchId
    position: Position | None = Field(description=FieldValues.live_edge())
    shown_us: int | None = Field(default=None, ge=0)
    is_whole: bool = OPTIONAL
    then: list[Line] = OPTIONAL
    preview: str = OMITTED


class Act(BrowserFrame):
    """Run an action from the lesson's text, which may start playback. Acting on a past position starts a branch.

    If the learner has done its first lines by hand, `text` is the rest, and `began` the position before those lines.
    `auto` and `pauses` are as for `Play`. With `only_first`, nothing happens if the run has already begun.
    """

    type: Literal["act"]
    request: Request
    text: str = Field(min_length=1, max_length=2_000, description=FieldValues.lesson_action("{leader}"))
    speed: float = Field(ge=MIN_SPEED, le=MAX_SPEED, description=FieldValues.speed())
    branch: BranchId
    position: Position | None = Field(description=FieldValues.live_edge())
    auto: bool = False
    pauses: bool = False
    began: Position = OPTIONAL
    only_first: bool = OPTIONAL


class RestartStep(BrowserFrame):
    """Start a branch that ends where a step of the lesson begins, in the state that its text assumes."""

    type: Literal["restart_step"]
    request: Request
    step: int = Field(ge=0, le=1_000)


class OpenStep(BrowserFrame):
    """Like `restart_step`, but for any step of the lesson, by its ID. The steps that it skips earn no points."""

    type: Literal["open_step"]
    request: Request
    step: str = Field(min_length=1, max_length=200)


class SkipQuestion(BrowserFrame):
    """Pass the open question. Unlike after an `answer` without a choice, it can be answered later."""

    type: Literal["skip_question"]
    request: Request
    question: str = Field(min_length=1, max_length=200)


class EarlierAnswers(BrowserFrame):
    """Tell the room what the learner has done in other runs of its scenario, so that only their first answer counts.

    The fields are those of the frame `goals`. A room of a lecture or homework ignores this frame, as the server knows
    the student's other runs.
    """

    type: Literal["earlier_answers"]
    shown_outcomes: list[str] = Field(max_length=MAX_QUESTIONS)
    locked_answers: dict[str, str] = Field(max_length=MAX_QUESTIONS)


class Finish(BrowserFrame):
    """Play the rest of the running lesson action at once."""

    type: Literal["finish"]


class Play(BrowserFrame):
    """Run simulated time at the live edge of the active branch. If `starts` is false, only change the speed.

    With `auto`, the run slows down below `speed` while something happens. With `pauses`, it stops when a lesson
    has a verdict or a conclusion to read.
    """

    type: Literal["play"]
    speed: float = Field(ge=MIN_SPEED, le=MAX_SPEED, description=FieldValues.speed())
    starts: bool = True
    auto: bool = False
    pauses: bool = False


class Pause(BrowserFrame):
    """Stop simulated time."""

    type: Literal["pause"]


class StepOn(BrowserFrame):
    """Take `count` steps at the live edge, however long they take in simulated time."""

    type: Literal["step"]
    request: Request
    count: int = Field(ge=1, le=MAX_COUNT, description=FieldValues.count())


class NextInteresting(BrowserFrame):
    """Take steps until something interesting happens."""

    type: Literal["next_interesting"]
    request: Request


class NextStop(BrowserFrame):
    """Take steps until one is a `stop`, of `topic` if given. Manual messages are delivered, and heartbeats sent."""

    type: Literal["next_stop"]
    request: Request
    topic: str = Field(default="", max_length=64)


class SelectBranch(BrowserFrame):
    """Make a branch the active one for all viewers of the room."""

    type: Literal["select_branch"]
    branch: BranchId


class Fork(BrowserFrame):
    """Start a new branch after a position, and make it the active one."""

    type: Literal["fork"]
    request: Request
    branch: BranchId
    position: Position


class RenameBranch(BrowserFrame):
    """Rename a branch."""

    type: Literal["rename_branch"]
    branch: BranchId
    name: str = Field(min_length=1, max_length=60, description=FieldValues.name())


class SaveNote(BrowserFrame):
    """Put a note on a moment, or replace the note that has this ID. `right` is an index into `answers`."""

    type: Literal["save_note"]
    id: NoteId
    branch: BranchId
    position: Position
    says: str
    targets: list[str]
    question: str
    answers: list[str]
    right: int | None


class DeleteNote(BrowserFrame):
    """Delete a note."""

    type: Literal["delete_note"]
    id: NoteId


class RenameRun(BrowserFrame):
    """Give the run a title, or with "" remove it."""

    type: Literal["rename_run"]
    title: str


class MarkTargets(BrowserFrame):
    """Replace the marks that belong to no note."""

    type: Literal["mark"]
    targets: list[str]


class Seek(BrowserFrame):
    """Request the full state at a position. The reply is a keyframe."""

    type: Literal["seek"]
    request: Request
    branch: BranchId
    position: Position


class Resume(BrowserFrame):
    """Resume after reconnecting: request the steps of the branch after this position.

    With `until`, it requests only a part of the history, such as the steps that an outline has left out.
    """

    type: Literal["resume"]
    branch: BranchId
    position: Position
    until: Position = OPTIONAL


class Explain(BrowserFrame):
    """Ask why a step happened as it did, or, with `server`, why that server did nothing.

    With `index`, the answers are about that server's entry. With `client`, they are about its request, which begins or
    ends in the step. Both describe the position `now` if it is later. With `is_stall`, the answer has the faults behind
    a lack of progress. With `server` and `now`, the first answer is about the votes or confirmations that it counts.
    """

    type: Literal["explain"]
    request: Request
    branch: BranchId
    position: Position
    server: str | None = Field(None, pattern=r"^S[1-9]$", description=FieldValues.server())
    index: Position = 0
    now: Position = 0
    is_stall: bool = False
    client: str = Field("", max_length=40)


class FindDecision(BrowserFrame):
    """Ask what a server has compared in a step, so that the picture can mark it."""

    type: Literal["find_decision"]
    request: Request
    branch: BranchId
    position: Position


class _OtherRunRequest(BrowserFrame):
    request: Request
    branch: BranchId
    position: Position
    server: str | None = Field(None, pattern=r"^S[1-9]$", description=FieldValues.server())
    index: Position = 0
    now: Position = 0
    is_stall: bool = False
    client: str = Field("", max_length=40)
    answer: Position = 0
    action: Position
    with_raft: bool = False


class Preview(_OtherRunRequest):
    """Ask for the end of the run without the action at the position `action`, without changing the room.

    The action must be among the moments of the answer number `answer`, from 0, to `explain` with the same fields. With
    `with_raft`, `action` is the position of that answer's decision, and Raft's rules apply from there on.
    """

    type: Literal["preview"]


class WhatIf(_OtherRunRequest):
    """Play the run that `preview` describes on a branch, which becomes the active one.

    It repeats all later actions, unless it is to be `as_previewed`.
    """

    type: Literal["what_if"]
    as_previewed: bool = False


class Diagnose(BrowserFrame):
    """Ask why there is no leader at a position, or why no write can commit."""

    type: Literal["diagnose"]
    request: Request
    branch: BranchId
    position: Position


class JudgeGoal(BrowserFrame):
    """Ask whether a run has reached the goal of a variant's challenge at a position."""

    type: Literal["judge_goal"]
    request: Request
    branch: BranchId
    position: Position
    variant: str = Field(max_length=60)


class FindNearMiss(BrowserFrame):
    """Ask whether moving the last fault would reach a challenge's goal. Ask again until the reply is complete."""

    type: Literal["find_near_miss"]
    request: Request
    branch: BranchId
    variant: str = Field(max_length=60)


class _SweepRequest(BrowserFrame):
    request: Request
    branch: BranchId
    action: Position
    subject: Position | None = None
    now: Position = 0


class SweepAction(_SweepRequest):
    """Ask for the outcomes of the action at the position `action` at other moments.

    The subject is the request, election or membership change that is closest to the position `subject`, or else to the
    action. Each request does a part of the work, so ask again until the reply is complete. `now` is the branch's last
    position at the first request: with another value, the sweep begins again.
    """

    type: Literal["sweep"]


class _MovedRunRequest(_SweepRequest):
    time_us: int | None = Field(ge=0)
    with_raft: bool = False


class PreviewMove(_MovedRunRequest):
    """Ask for the end of a sweep's run with the action at `time_us`, or for null without it. The reply is `other_run`.

    A time outside the sweep's range stands for the nearer end. `with_raft` chooses the row with Raft's rules.
    """

    type: Literal["preview_move"]


class MoveAction(_MovedRunRequest):
    """Play the run that `preview_move` describes on a branch, which becomes active. The reply is `alternative`."""

    type: Literal["move_action"]


class Answer(BrowserFrame):
    """Answer the open question; null skips it. Choosing another design starts a branch where it was asked."""

    type: Literal["answer"]
    request: Request
    question: str = Field(min_length=1, max_length=200, description=FieldValues.question())
    choice: str | None = Field(max_length=400, description=FieldValues.choice())


class FindBreak(BrowserFrame):
    """Change a rule, find a schedule that breaks a property in this cluster, and open it as a branch.

    `variant` may name several variants, separated by commas. With `any_cluster`, the result of a first search may be a
    script with its own cluster in place of a branch.
    """

    type: Literal["find_break"]
    request: Request
    variant: str = Field(min_length=1, max_length=3_000, description=FieldValues.variant())
    seed: int = Field(1, ge=1, le=2**31, description=FieldValues.seed())
    any_cluster: bool = False


class CancelSearch(BrowserFrame):
    """Stop the search."""

    type: Literal["cancel_search"]


class CancelRequest(BrowserFrame):
    """Stop the analysis that the request `number` has asked for. It gets no reply, unless that is on its way."""

    type: Literal["cancel_request"]
    number: Request


class Sync(BrowserFrame):
    """Ask for an `accepted` frame that arrives after all the effects of the earlier frames.

    Other replies overtake the steps, questions and changes of pace that their request causes. An analysis has no
    effects, so its reply may come later.
    """

    type: Literal["sync"]
    request: Request


AnyBrowserFrame = (
    Intervene
    | Act
    | RestartStep
    | OpenStep
    | SkipQuestion
    | EarlierAnswers
    | Finish
    | Play
    | Pause
    | StepOn
    | NextInteresting
    | NextStop
    | SelectBranch
    | Fork
    | RenameBranch
    | SaveNote
    | DeleteNote
    | RenameRun
    | MarkTargets
    | Seek
    | Resume
    | Explain
    | FindDecision
    | Preview
    | WhatIf
    | Diagnose
    | JudgeGoal
    | FindNearMiss
    | SweepAction
    | PreviewMove
    | MoveAction
    | Answer
    | FindBreak
    | CancelSearch
    | CancelRequest
    | Sync
)
AnalysisRequest = Explain | FindDecision | Preview | Diagnose | JudgeGoal | FindNearMiss | SweepAction | PreviewMove
"""The frames that change nothing and may take long. Each is about the run as the earlier frames have left it, and the
later frames do not wait for its reply."""

BROWSER_FRAMES: Final[tuple[type[BrowserFrame], ...]] = get_args(AnyBrowserFrame)
BROWSER_UNION: Final[TypeAdapter[AnyBrowserFrame]] = TypeAdapter(
    Annotated[AnyBrowserFrame, Field(discriminator="type")]
)
_BY_TYPE: Final = {get_args(frame.model_fields["type"].annotation)[0]: frame for frame in BROWSER_FRAMES}


def read_frame(text: str | bytes, max_bytes: int) -> AnyBrowserFrame:
    """Parse and validate a frame. Raise RequestError with the problem, its location and the allowed values."""
    size = len(text.encode("utf-8", "surrogatepass")) if isinstance(text, str) else len(text)
    if size > max_bytes:
        raise RequestError("too_large", Errors.frame_too_large(size), legal=Legal.most_bytes(max_bytes))
    try:
        document: Any = orjson.loads(text)
    except orjson.JSONDecodeError as error:
        where = Locations.line_and_column(line=error.lineno, column=error.colno)
        says = Errors.frame_not_json(Parts.syntax_error().reworded(error.msg))
        raise RequestError("not_json", says, where=where, legal=Legal.json_object()) from None
    if not isinstance(document, dict):
        raise RequestError("not_an_object", Errors.frame_not_an_object(), legal=Legal.object_with_type())
    request = document.get("request")
    number = request if isinstance(request, int) and not isinstance(request, bool) else None
    kind = document.get("type")
    if not isinstance(kind, str) or kind not in _BY_TYPE:
        # `str` would exceed the recursion limit for a deeply nested value.
        shown = kind if isinstance(kind, str) else reprlib.repr(kind)
        said = Errors.unknown_frame_type(repr(shown[:40])) if "type" in document else Errors.frame_without_type()
        raise RequestError("unknown_type", said, where="type", legal=list(_BY_TYPE), request=number)
    try:
        return BROWSER_UNION.validate_python(document)
    except ValidationError as error:
        raise _field_error(kind, error, number) from None


def _field_error(kind: str, error: ValidationError, request: int | None) -> RequestError:
    """Return the error for the first invalid field."""
    found = error.errors(include_url=False)[0]
    path = [str(part) for part in found["loc"][1:]]
    fields = _BY_TYPE[kind].model_fields
    legal: str | list[str] | None = None
    if found["type"] == "extra_forbidden":
        legal = list(fields)
    elif path and path[0] in fields:
        legal = fields[path[0]].description
    where = ".".join([kind, *path])
    return RequestError("bad_field", invalid_field(where, found), where=where, legal=legal, request=request)
