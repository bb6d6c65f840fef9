"""Frames of a lecture's websocket, for its presenter and its students."""

from __future__ import annotations

from typing import Annotated, Final, Literal

from pydantic import Field, TypeAdapter

from app.common.wire.browser import BranchId, BrowserFrame, Position
from app.common.wire.server import Option, RuleForm, ServerFrame
from app.common.wire.state import Document

Role = Literal["owner", "presenter", "learner", "viewer"]
Where = Literal["following", "exploring", "away"]
GoalState = Literal["open", "partial", "met", "lost", "given", "skipped"]
Missed = Literal["away", "late", "silent"]
Reason = Literal["idle", "slow_step", "wrong_predictions", "forks_at_one_spot"]


class Seat(Document):
    """A room and its key, as in the lab's address."""

    room: str
    key: str


class LectureGoal(Document):
    """A goal of the lesson, a column of the dashboard; `step` counts from 0."""

    id: str
    title: str
    step: int
    required: bool


class LectureQuestion(Document):
    """A question of the lesson; `step` counts from 0."""

    id: str
    prompt: str
    step: int
    kind: str
    options: list[Option]
    form: RuleForm | None = None
    graded: bool = True


class Note(Document):
    """The lesson's notes for the presenter at a step, as HTML."""

    step: str
    html: str


class LectureLesson(Document):
    """The lecture's current lesson. In a sandbox the ids are null, and there are no goals or questions.

    `notes` are for the presenter, one for each step. The first also has the notes of the scenario.
    """

    lesson: str | None
    scenario: str | None
    title: str
    steps: int
    goals: list[LectureGoal]
    questions: list[LectureQuestion]
    notes: list[Note] = Field(default_factory=list)
    is_puzzle: bool = False


class Asked(Document):
    """An open question that the presenter wrote."""

    question: str
    prompt: str
    options: list[Option]


class ShownProblem(Document):
    """The practice problem on the class's screens. Members fetch its content, which depends on role and language."""

    question: str
    closed: bool
    revealed: bool
    answered: int
    graded: bool = True


class Demonstration(Document):
    """A run that the class watches instead of its scenario, from position `start` on."""

    room: str
    title: str
    caption: str
    start: int


class Closing(Document):
    """A vote that closes on its own at `until_ms`, in milliseconds since 1970 on the server's clock."""

    question: str
    until_ms: int


class Voting(Document):
    """The vote on a lesson question for which the run waits. Once it is `closed`, the class can vote again."""

    question: str
    closed: bool
    is_repeated: bool


class Head(Document):
    """The lecture's public state. `control` is the member to whom the presenter has given control."""

    id: str
    code: str
    title: str
    presenter: str
    locked: bool
    frozen: bool
    names_hidden: bool
    follow_me: bool
    control: str | None
    control_name: str | None
    members: int
    following: int
    exploring: int
    ended: bool
    hands: int = 0
    refused: int = Field(0, description="students who could not get a room in this scenario, because of `max_rooms`")
    low_limits: dict[str, int] = Field(default_factory=dict, description="settings that are too low for this class")
    asks: Asked | None = None
    closing: Closing | None = None
    rounds: list[str] = Field(default_factory=list, description="what the class has done, the newest last")
    problem: ShownProblem | None = None
    demonstration: Demonstration | None = None
    course: str | None = Field(None, description="the ID of the course that the class belongs to")
    voting: Voting | None = None
    started: int = Field(0, description="students who have opened their variation of the current puzzle")
    solved: int = Field(0, description="those of them who have reached its goal")


class Given(Document):
    """A student's answer to a question. `right` is null until the run decides it."""

    choice: str | None
    right: bool | None


class Ballot(Document):
    """The member's own answer to a question. `right` and `feedback` are null until the run decides it."""

    question: str
    choice: str | None
    right: bool | None
    feedback: str | None
    marked: str | None = Field(None, description="the blank whose choice makes the member's rule fail")
    is_void: bool = Field(False, description="the presenter changed the run after this vote, so it has no verdict")
    is_barred: bool = Field(False, description="the member has answered alone, and so cannot join the second vote")
    is_graded: bool = True


class Me(Document):
    """The recipient of this frame. `room` is the presenter's room, `own` the member's private room, if there is one.

    `earlier` is the private room from the class's previous scenario, until the member starts a new one.
    `counted` has the graded answer to each question that is decided, which may be from another room or round.
    """

    id: str
    name: str
    pseudonym: str
    role: Role
    where: Where
    control: bool
    room: Seat
    own: Seat | None
    earlier: Seat | None
    ballots: list[Ballot]
    hand: bool = False
    counted: dict[str, Given] = Field(default_factory=dict)


class Present(Document):
    """A connected member."""

    id: str
    name: str
    initials: str


class Presence(Document):
    """The connected members: the presenter, a few others, and the total number."""

    presenter: Present | None
    others: list[Present]
    count: int


class Look(Document):
    """A sign that a student needs help. `value` is in minutes for idle and slow_step, and a count otherwise."""

    reason: Reason
    value: int


class Cell(Document):
    """A student's goal.

    `given`: the class had met it before the student left. `part` is the share that is met, from 0 to 1.
    """

    state: GoalState
    part: float
    time_us: int | None


class Row(Document):
    """A student on the dashboard. `name` is the pseudonym while names are hidden. `hand` is when the student raised it.
    `missed` is why there is no answer to a question that is closed: the student was away, came later, or gave none.

    `goals` are in the lesson's order. `answers` has an answer for each id of an answered question.
    `step` counts from 0 and is the number of steps when all are done. Times since 1970 are in seconds. `seat` is the
    presenter's to look into the student's private room. `earlier`: alone in a room of what the class did before.
    """

    id: str
    name: str
    initials: str
    pseudonym: str
    role: Role
    where: Where
    step: int
    goals: list[Cell]
    answers: dict[str, Given]
    points: int
    possible_points: int
    forks: int
    branch: str | None
    time_us: int | None
    done: bool
    control: bool
    joined: int
    last_act: int
    needs: list[Look]
    seat: Seat | None
    earlier: bool
    hand: int | None = None
    missed: dict[str, Missed] = Field(default_factory=dict)
    counted: dict[str, Given] = Field(default_factory=dict, description="the answers that are graded, as in `Me`")


class Bar(Document):
    """The number of students who chose an answer.

    `choice` is null for those who skipped. `right` is null until the run decides it. After a second round of votes,
    `first_count` is the number in the first. A form has a bar for each option of each blank, named `BLANK=OPTION`.
    """

    choice: str | None
    says: str
    count: int
    right: bool | None
    first_count: int | None = None


class Split(Document):
    """The distribution of answers to one question. `closed`: it takes no more answers. `own`: the presenter wrote it.

    Once it is closed, `missed` counts the students without an answer. If the class has voted again, the counts are
    those of the second round, and `first_answered` is the number of answers in the first.
    """

    question: str
    prompt: str
    step: int
    bars: list[Bar]
    answered: int
    of: int
    closed: bool
    came_true: str | None
    revealed: bool
    own: bool = False
    missed: dict[Missed, int] = Field(default_factory=dict)
    first_answered: int | None = None


class View(Document):
    """The presenter's current view. A null position is the live edge. `step` is the lesson's step on show.

    `opened` lists the panels that the presenter has opened in that step. `acted` has the lesson's actions that are
    done, `failed` one that did not work, and `rewound` the position at which the next one starts, if that is in the
    past. `turn` grows whenever another of the presenter's windows takes the lead. `why` names the open answer,
    and `timing` the action that is being moved.
    """

    branch: str
    position: int | None
    selection: str | None
    tab: str | None
    view: str | None
    step: str | None = None
    opened: list[str] | None = None
    acted: list[str] | None = None
    failed: str | None = None
    rewound: int | None = None
    turn: int | None = None
    why: str | None = None
    timing: str | None = None


class LectureDocument(ServerFrame):
    """The first frame: the lecture's whole state. Students get no rows, and only the splits that were revealed to them.

    `now_ms` is the server's time, so that a browser can tell how long a vote stays open.
    """

    type: Literal["class"] = "class"
    head: Head
    lesson: LectureLesson
    me: Me
    presence: Presence
    view: View | None
    splits: list[Split]
    rows: list[Row] | None
    now_ms: int = 0


class LectureChanges(ServerFrame):
    """The changes to a lecture, sent at most four times a second.

    Parts that did not change are null. Rows and splits are identified by their ids. `gone` has members who no
    longer have a row, and `hidden` has questions whose split is no longer shown.
    """

    type: Literal["changes"] = "changes"
    head: Head | None = None
    lesson: LectureLesson | None = None
    me: Me | None = None
    presence: Presence | None = None
    splits: list[Split] | None = None
    rows: list[Row] | None = None
    gone: list[str] | None = None
    hidden: list[str] | None = None


class LectureView(ServerFrame):
    """The presenter's view has changed. This frame is not sent while `follow_me` is off."""

    type: Literal["view"] = "view"
    view: View | None


class LectureCall(ServerFrame):
    """The presenter calls back everyone who explores alone.

    Private rooms are kept. `control`: only this student is called, to take control.
    """

    type: Literal["call"] = "call"
    control: bool = False


class LectureOver(ServerFrame):
    """The last frame: the lecture has ended, or the member was removed."""

    type: Literal["over"] = "over"
    code: Literal["class_over", "removed", "stopping"]
    says: str


class Show(BrowserFrame):
    """The current view of the presenter or the member in control.

    Followers see it too. This is the only frame that a browser sends.
    """

    type: Literal["view"]
    branch: BranchId
    position: Position | None = Field(description="null is the live edge")
    selection: str | None = Field(None, max_length=200, description="what is selected, as the lab names it")
    tab: str | None = Field(None, max_length=40, description="the open tab")
    view: str | None = Field(None, max_length=40, description="the view on the stage")
    step: str | None = Field(None, max_length=80, description="the step of the lesson on show")
    opened: list[Annotated[str, Field(max_length=40)]] | None = Field(
        None, max_length=16, description="the panels opened in that step"
    )
    room: str | None = Field(None, max_length=40, description="the view is ignored if the class has left this room")
    acted: list[Annotated[str, Field(max_length=100)]] | None = Field(
        None, max_length=200, description="the lesson's actions that are done"
    )
    failed: str | None = Field(None, max_length=100, description="the action that was refused or had no effect")
    rewound: Position | None = Field(None, description="the earlier position at which the next action starts")
    turn: int | None = Field(None, ge=0, lt=2**53, description="the view is ignored after one with a higher turn")
    why: str | None = Field(None, max_length=80, description="the open answer and its moment, as the lab names them")
    timing: str | None = Field(None, max_length=120, description="the moved action and its time, as the lab names them")


AnyLectureFrame = LectureDocument | LectureChanges | LectureView | LectureCall | LectureOver

LECTURE_UNION: Final[TypeAdapter[AnyLectureFrame]] = TypeAdapter(
    Annotated[AnyLectureFrame, Field(discriminator="type")]
)
