"""The state of a lecture, computed from its journal records."""

from __future__ import annotations

from collections import Counter
from collections.abc import Container, Iterable, Mapping
from dataclasses import dataclass, field, replace
from itertools import count
from typing import Any, Final

from app.common.wire.lectures import Cell, Demonstration, Given, Role
from app.learning.lessons.questions.repair_answer import rule_of
from app.learning.practice.attempts import Attempt
from app.teaching.lectures.records import (
    LECTURE_STREAM,
    ControlHanded,
    DemonstrationEnded,
    DemonstrationStarted,
    HandMoved,
    LectureEnded,
    LectureOpened,
    LectureSwitched,
    MemberExplored,
    MemberJoined,
    MemberRemoved,
    MemberRoleChanged,
    PollClosed,
    PollDecided,
    PollOpened,
    PollRecord,
    PollReleased,
    PollReopened,
    PollRevealed,
    PresenterLeft,
    ProblemAttempted,
    ProblemDismissed,
    ProblemPosed,
    RoundStarted,
    StandingChanged,
    StepPresented,
    VoteCast,
)
from app.teaching.roster.entries import RosterMember, offered_names
from app.teaching.roster_files.people import Person
from app.teaching.sessions.resource_link import ResourceLink
from app.teaching.sessions.state import SessionState
from raft_core.practice import ProblemKey, Response

CORRECT: Final = "correct"
OTHER: Final = "other"
"""The groups of answers to a problem that are not named after a misconception."""


@dataclass(slots=True)
class Private:
    """A member's private room, and the point at which it was forked from the presenter's, and its answers."""

    room: str
    round: int
    branch: str
    position: int
    time_us: int
    answers: dict[str, Vote] = field(default_factory=dict)


@dataclass(slots=True)
class Standing:
    """A member's progress in their private room."""

    step: int = 0
    goals: list[Cell] = field(default_factory=list)
    answers: dict[str, Given] = field(default_factory=dict)
    goal_points: int = 0
    forks: int = 0
    forks_at_one: int = 0
    done: bool = False
    watched: list[str] = field(default_factory=list)
    """The questions that the member has skipped, and whose outcome they have then seen."""

    def to_record(self, member: str, room: str) -> StandingChanged:
        """Return the record that stores this as a member's standing in their private room."""
        return StandingChanged(
            member=member,
            room=room,
            step=self.step,
            goals=[cell.model_dump() for cell in self.goals],
            answers={question: given.model_dump() for question, given in self.answers.items()},
            goal_points=self.goal_points,
            forks=self.forks,
            forks_at_one=self.forks_at_one,
            done=self.done,
            watched=self.watched,
        )


@dataclass(slots=True)
class Member:
    """A member of the lecture. `since` is the time at which their current step began."""

    id: str
    name: str
    pseudonym: str
    role: Role
    joined: int
    rooms: list[Private] = field(default_factory=list)
    own: Private | None = None
    standing: Standing | None = None
    since: int = 0
    last_act: int = 0
    removed: bool = False
    hand: int | None = None
    """The time at which the member raised their hand."""
    account: str = ""
    """The member's ID in a course or on a learning platform."""

    @property
    def presents(self) -> bool:
        """Whether the member may use the dashboard."""
        return self.role in ("owner", "presenter")


@dataclass(slots=True)
class Vote:
    """A member's answer to a poll. A `choice` of None is a skip, and `alone` marks an answer from a private room."""

    choice: str | None
    position: int
    at: int = 0
    right: bool | None = None
    feedback: str | None = None
    alone: bool = False
    marked: str | None = None
    """The blank whose choice makes the rule fail, if the vote is for a rule."""
    branch: str = ""
    """The presenter's branch on which the vote was cast. Versions before 0.8.0 did not record it."""
    is_void: bool = False
    """Whether the vote has no verdict, because only a run that the presenter changed afterwards contradicts it."""
    is_decided: bool = False
    """Whether a run has shown the member the outcome of their answer or skip."""
    is_class_vote: bool = False
    """Whether the answer was given while the class was voting, in the presenter's room or a private one."""
    order: int = 0
    """The place among all answers of the lecture. `at` cannot tell, because it has whole seconds."""


@dataclass(slots=True, frozen=True)
class ProblemAnswer:
    """A summary of an attempt. `group` is CORRECT, the name of a misconception, or OTHER."""

    response: Response
    group: str
    at: int = 0


@dataclass(slots=True)
class PosedProblem:
    """A practice problem with the answers by member. `key` is secret. `pending` members are being judged.

    `is_graded` is the presenter's choice. The lecture's weights may still give the problem no points.
    """

    key: ProblemKey
    digest: str
    answers: dict[str, ProblemAnswer] = field(default_factory=dict)
    pending: set[str] = field(default_factory=set)
    is_graded: bool = True

    def first_answer(self, members: Container[str]) -> ProblemAnswer | None:
        """Return the first answer of a student, who may have joined as several members."""
        return next((answer for member, answer in self.answers.items() if member in members), None)


@dataclass(slots=True)
class Poll:
    """A question with its wording at the time it was asked, and the votes by member.

    An `own` question was written by the presenter and is not part of the run. `asked` has the members at closing time,
    and `away` those who were absent. The votes on a `problem` only record who has answered.

    `votes` has each member's last vote, which is the one that is graded.
    """

    id: str
    prompt: str
    step: int
    options: list[tuple[str, str]]
    votes: dict[str, Vote] = field(default_factory=dict)
    closed: bool = False
    came_true: str | None = None
    revealed: bool = False
    own: bool = False
    asked: frozenset[str] = frozenset()
    away: frozenset[str] = frozenset()
    problem: PosedProblem | None = None
    is_held: bool = False
    """Whether the vote is closed, but the run still waits, so that the class can discuss and vote again."""
    first_votes: dict[str, Vote] | None = None
    """The votes of the first round, once there is a second."""
    repeaters: set[str] = field(default_factory=set)
    """The members who have voted in the second round."""
    answered_alone: set[str] = field(default_factory=set)
    """The members who may have seen the outcome in a private room, and so cannot change their vote."""
    blanks: tuple[str, ...] = ()
    """The blanks of a form. A vote then chooses one option for each."""
    right_options: frozenset[str | None] = frozenset()
    """The options of the repairs that hold, once the class has tested one."""

    def parts(self, choice: str | None) -> list[str | None]:
        """Return what a vote counts for: its answer, or an option of each blank."""
        if choice is None or not self.options:
            return [choice]
        answer = rule_of(choice)
        return [f"{blank}={option}" for blank, option in zip(self.blanks, answer.split("+"), strict=False)] or [answer]

    def count(self, votes: Iterable[Vote]) -> Counter[str | None]:
        """Count the votes for each answer or option."""
        return Counter(part for vote in votes for part in self.parts(vote.choice))

    @property
    def round_votes(self) -> dict[str, Vote]:
        """The votes of the latest round."""
        if self.first_votes is None:
            return self.votes
        return {member: vote for member, vote in self.votes.items() if member in self.repeaters}

    @property
    def all_votes(self) -> list[Vote]:
        """The votes of both rounds."""
        return [*(self.first_votes or {}).values(), *self.votes.values()]

    def is_barred(self, member: str) -> bool:
        """Return whether a member cannot take part in the second round, because they have answered alone."""
        is_repeated = self.first_votes is not None and member in self.votes
        return is_repeated and member in self.answered_alone and member not in self.repeaters

    def awaits(self, member: str) -> bool:
        """Return whether a member can vote now."""
        if self.closed or member not in self.votes:
            return not self.closed
        return self.first_votes is not None and member not in self.repeaters and member not in self.answered_alone


@dataclass(slots=True)
class Round:
    """The part of a lecture that takes place in one presenter's room.

    `standings` has each member's progress at the end of the round. `revision` is that of the lesson; rounds of early
    versions have none, and their rooms are matched to one.
    """

    room: str
    lesson: str | None
    scenario: str | None
    title: str
    polls: dict[str, Poll] = field(default_factory=dict)
    standings: dict[str, Standing] = field(default_factory=dict)
    revision: str = ""
    puzzle: str = ""
    """The handout of the round's puzzle, if it has one."""
    shown_problem: Poll | None = None
    demonstration: Demonstration | None = None
    demonstration_rooms: list[str] = field(default_factory=list)
    presented_steps: set[str] = field(default_factory=set)
    """The IDs of the steps that the class has followed. Early versions did not record them."""
    was_followed: bool = True
    """Whether the class has followed the presenter's view throughout."""

    @property
    def shown_room(self) -> str:
        """The room that the class follows: that of the demonstration while there is one."""
        return self.demonstration.room if self.demonstration is not None else self.room

    @property
    def question_polls(self) -> list[Poll]:
        """The polls other than practice problems."""
        return [poll for poll in self.polls.values() if poll.problem is None]


class LectureState(SessionState):
    """A lecture's settings, members and rounds."""

    def __init__(self, identity: str) -> None:
        super().__init__(identity)
        self.opened = 0
        self.grading_version = 1
        self.ended = False
        self.locked = False
        self.frozen = False
        self.names_hidden = False
        self.follow_me = True
        self.control: str | None = None
        self.members: dict[str, Member] = {}
        self.private_rooms: dict[str, tuple[Member, Private]] = {}
        """Each private room with its member, by room ID."""
        self.former_presenters = 0
        """The number of times that a presenter was demoted or removed."""
        self.rounds: list[Round] = []
        self.durations: dict[int, list[int]] = {}
        """By step, the seconds that members needed for it in this round."""
        self._orders = count()

    @property
    def round(self) -> Round:
        """The current round."""
        return self.rounds[-1]

    @property
    def lessons(self) -> set[str]:
        """The IDs of the lessons of all rounds."""
        return {each.lesson for each in self.rounds if each.lesson is not None}

    @property
    def present_members(self) -> list[Member]:
        """The members who have not been removed."""
        return [member for member in self.members.values() if not member.removed]

    @property
    def students(self) -> list[Member]:
        """The members who have a row on the dashboard."""
        return [member for member in self.present_members if member.role == "learner"]

    @property
    def free_names(self) -> list[str]:
        """The unclaimed names on the roster, or none while names are hidden."""
        return offered_names(self.roster.free) if not self.names_hidden else []

    @property
    def room_names(self) -> list[str]:
        """The IDs of all rooms, past and present."""
        return [*(room for each in self.rounds for room in (each.room, *each.demonstration_rooms)), *self.private_rooms]

    @property
    def last_active_at(self) -> int:
        """The time of the last vote or step."""
        votes = (vote.at for each in self.rounds for poll in each.polls.values() for vote in poll.votes.values())
        return max([self.opened, *(member.since for member in self.members.values()), *votes])

    @property
    def presenter(self) -> Member | None:
        """The member who created the lecture."""
        return next((member for member in self.members.values() if member.role == "owner"), None)

    def apply(self, kind: str, data: Mapping[str, Any]) -> None:  # noqa: C901 - one case for each kind
        """Apply a stored record."""
        match record := LECTURE_STREAM.read(kind, data):
            case LectureOpened():
                self.code, self.opened, self.course = record.code, record.at, record.course
                self.grading_version = record.grading_version
                self._change_settings(record)
                self.resource_link = ResourceLink(**record.place) if record.place else None
            case RoundStarted():
                self._start_round(record)
            case StepPresented():
                self.round.presented_steps.add(record.step)
            case LectureSwitched():
                self._switch(record)
            case ControlHanded():
                self.control = record.member
            case LectureEnded():
                self.ended = True
            case MemberJoined():
                self._add_member(record)
            case MemberRoleChanged():
                self._change_role(record)
            case MemberRemoved():
                self._remove_member(record.member)
            case PresenterLeft():
                self.former_presenters += 1
            case MemberExplored():
                self._add_private_room(record)
            case StandingChanged():
                self._change_standing(record)
            case HandMoved():
                self.members[record.member].hand = record.at if record.up else None
            case PollOpened():
                self._open_poll(record)
            case VoteCast():
                self._add_vote(record)
            case PollClosed():
                poll = self._poll(record)
                poll.closed, poll.is_held = True, record.held
                poll.asked, poll.away = frozenset(self.members), frozenset(record.away)
            case PollReopened():
                self._reopen_poll(self._poll(record))
            case PollReleased():
                self._poll(record).is_held = False
            case PollDecided():
                self._decide_poll(record)
            case PollRevealed():
                self._poll(record).revealed = record.revealed
            case ProblemPosed():
                self._pose_problem(record)
            case ProblemAttempted():
                self._add_attempt(record)
            case ProblemDismissed():
                self.round.shown_problem = None
            case DemonstrationStarted():
                self._start_demonstration(record)
            case DemonstrationEnded():
                self.round.demonstration = None
            case None:
                pass
            case _:
                # The type checker refuses this call if a kind of the lecture has no case above.
                self._apply_shared(record)

    # Records about the lecture

    def _start_round(self, record: RoundStarted) -> None:
        if self.rounds:
            standings = {member.id: member.standing for member in self.members.values()}
            self.round.standings = {name: standing for name, standing in standings.items() if standing is not None}
        self.rounds.append(Round(record.room, record.lesson, record.scenario, record.title, revision=record.revision))
        self.round.puzzle, self.round.was_followed = record.puzzle, self.follow_me
        self.control = None
        self.durations = {}
        for member in self.members.values():
            member.own, member.standing, member.since, member.hand = None, None, record.at, None

    def _switch(self, record: LectureSwitched) -> None:
        self._change_settings(record)
        self.locked = self.locked if record.locked is None else record.locked
        self.frozen = self.frozen if record.frozen is None else record.frozen
        self.names_hidden = self.names_hidden if record.names_hidden is None else record.names_hidden
        self.follow_me = self.follow_me if record.follow_me is None else record.follow_me
        if self.rounds and not self.follow_me:
            self.round.was_followed = False

    # Records about members

    def _add_member(self, record: MemberJoined) -> None:
        at = record.at
        member = self.members[record.member] = Member(
            record.member, record.name, record.pseudonym, record.role, at, since=at, last_act=at, account=record.account
        )
        person = Person(**record.person) if record.person is not None else Person(member.name)
        self.roster.enrol(RosterMember(member.id, person, member.name, member.account, member.role == "learner"))

    def _change_role(self, record: MemberRoleChanged) -> None:
        self.members[record.member].role = record.role
        if record.member in self.roster.members:
            self.roster.set_graded(record.member, record.role == "learner")

    def _remove_member(self, member: str) -> None:
        self.members[member].removed = True
        self.roster.forget(member)
        if self.control == member:
            self.control = None

    def _add_private_room(self, record: MemberExplored) -> None:
        member, index = self.members[record.member], self._round_of(record.of)
        private = Private(record.room, index, record.branch, record.position, record.time_us)
        member.rooms.append(private)
        self.private_rooms[private.room] = member, private
        member.last_act = record.at
        if self.rounds[index] is self.round:
            member.own, member.standing, member.since = private, None, record.at

    def _change_standing(self, record: StandingChanged) -> None:
        member, at = self.members[record.member], record.at
        private = next((each for each in member.rooms if each.room == record.room), None) if record.room else member.own
        standing = Standing(
            record.step,
            [Cell.model_validate(cell) for cell in record.goals],
            {question: Given.model_validate(given) for question, given in record.answers.items()},
            record.goal_points,
            record.forks,
            record.forks_at_one,
            record.done,
            list(record.watched),
        )
        if private is not None:
            self._add_private_answers(member, private, standing, at)
        if record.room is not None and (private is None or private is not member.own):
            return
        before, member.standing = member.standing, standing
        if before is not None and standing.step > before.step:
            self.durations.setdefault(before.step, []).append(at - member.since)
        if before is None or standing.step != before.step:
            member.since = at

    def _add_private_answers(self, member: Member, private: Private, standing: Standing, at: int) -> None:
        polls = self.rounds[private.round].polls
        for question, given in standing.answers.items():
            vote = private.answers.setdefault(question, Vote(None, 0, at, alone=True, order=next(self._orders)))
            vote.choice, vote.right = given.choice, given.right
            vote.is_decided = given.right is not None or question in standing.watched
            if question in polls:
                polls[question].answered_alone.add(member.id)

    def _forget(self, member: str) -> None:
        super()._forget(member)
        self.members.pop(member, None)
        self.private_rooms = {room: each for room, each in self.private_rooms.items() if each[0].id != member}
        if self.control == member:
            self.control = None
        for each in self.rounds:
            each.standings.pop(member, None)
            for poll in each.polls.values():
                poll.votes.pop(member, None)
                if poll.first_votes is not None:
                    poll.first_votes.pop(member, None)
                if poll.problem is not None:
                    poll.problem.answers.pop(member, None)

    # Records about questions

    def _open_poll(self, record: PollOpened) -> None:
        options = [(option[0], option[1]) for option in record.options]
        polls = self.rounds[self._round_of(record.room)].polls
        known = polls.get(record.question)
        poll = Poll(record.question, record.prompt, record.step, options, own=record.own)
        if known is not None:
            poll = replace(known, prompt=poll.prompt, options=options, closed=False, came_true=None)
        poll.blanks = tuple(record.blanks)
        polls[poll.id] = poll
        if poll.own:
            self.round.shown_problem = None

    def _add_vote(self, record: VoteCast) -> None:
        poll, member = self._poll(record), record.member
        vote = Vote(record.choice, record.position, record.at, alone=record.alone, branch=record.branch)
        vote.order, vote.is_class_vote = next(self._orders), record.in_time or not record.alone
        poll.votes[member] = vote
        if poll.first_votes is not None:
            poll.repeaters.add(member)
        if record.alone:
            poll.answered_alone.add(member)
        self.members[member].last_act = record.at

    def _reopen_poll(self, poll: Poll) -> None:
        poll.closed = poll.is_held = poll.revealed = False
        if poll.first_votes is None and poll.votes:
            poll.first_votes = dict(poll.votes)
        poll.repeaters = set()

    def _decide_poll(self, record: PollDecided) -> None:
        poll = self._poll(record)
        poll.closed, poll.came_true = True, record.came_true
        for vote in poll.all_votes:
            vote.right, vote.feedback = record.verdicts.get(vote.choice or "", (None, None))
            vote.is_void = vote.right is False and [vote.branch, vote.position] in (record.outdated or ())
            if vote.is_void:
                vote.right = vote.feedback = None
            # A student who skips a question in a private room may still be waiting for its outcome there.
            vote.is_decided = not vote.is_void and (vote.choice is not None or not vote.alone)
            vote.marked = (record.marked or {}).get(vote.choice or "")
        poll.right_options = frozenset(part for choice in record.right or () for part in poll.parts(choice))

    # Records about practice problems

    def _pose_problem(self, record: ProblemPosed) -> None:
        problem = PosedProblem(ProblemKey.from_json(record.key), record.digest, is_graded=record.graded)
        poll = Poll(record.question, "", 0, [], own=True, problem=problem)
        self.round.polls[poll.id] = self.round.shown_problem = poll

    def _add_attempt(self, record: ProblemAttempted) -> None:
        poll, attempt, member = self._poll(record), Attempt.from_json(record.attempt), self.members[record.member]
        # `Attempt.correct` needs all parts, but a lecture poses only the first.
        first = attempt.parts[0]
        group = CORRECT if first.verdict["correct"] else attempt.misconception or OTHER
        if poll.problem is not None:
            poll.problem.answers[member.id] = ProblemAnswer(first.response, group, record.at)
        poll.votes[member.id] = Vote(None, 0, record.at)
        member.last_act = record.at

    def _start_demonstration(self, record: DemonstrationStarted) -> None:
        shown = Demonstration(room=record.room, title=record.title, caption=record.caption, start=record.start)
        self.round.demonstration, self.control = shown, None
        self.round.demonstration_rooms.append(record.room)

    # A record can be written while the class moves to another room, and then comes after the record of the move.

    def _round_of(self, room: str | None) -> int:
        """Return the index of a room's round, or of the current round if the room is unknown."""
        rooms = [each.room for each in self.rounds]
        return rooms.index(room) if room in rooms else len(rooms) - 1

    def _poll(self, record: PollRecord) -> Poll:
        """Return a question's poll from the newest round that asked it."""
        return next(each.polls[record.question] for each in reversed(self.rounds) if record.question in each.polls)
