"""The documents that describe a lecture to its members."""

from __future__ import annotations

from collections import Counter
from itertools import islice
from typing import Any, Final

from app.common.wire.lectures import (
    Asked,
    Ballot,
    Bar,
    Closing,
    Given,
    Head,
    LectureDocument,
    LectureGoal,
    LectureLesson,
    LectureQuestion,
    Me,
    Missed,
    Note,
    Presence,
    Present,
    Row,
    ShownProblem,
    Split,
    Voting,
)
from app.common.wire.server import Option, RuleForm
from app.learning.lessons import Scenario
from app.teaching.auth.codes import format_code
from app.teaching.lectures.answers import counted_answers, shown_answers
from app.teaching.lectures.asked import grades_problems
from app.teaching.lectures.capacity import low_limits
from app.teaching.lectures.snapshot import LectureSnapshot
from app.teaching.lectures.standing import looks
from app.teaching.lectures.state import LectureState, Member, Poll, Private
from app.teaching.roster.names import initials

MAX_SHOWN_PRESENT: Final = 3


def lecture_document(snapshot: LectureSnapshot, member: Member) -> LectureDocument:
    """Return a member's complete view of the lecture."""
    live = snapshot.live
    return LectureDocument(
        head=head(snapshot),
        lesson=lesson_for(lesson(snapshot), member.presents),
        me=me(snapshot, member),
        presence=presence(snapshot),
        view=live.view if live.state.follow_me else None,
        splits=list(splits(snapshot, member.presents).values()),
        rows=[row(snapshot, student) for student in live.state.students] if member.presents else None,
        now_ms=int(live.clock() * 1000),
    )


def earlier_document(snapshot: LectureSnapshot) -> dict[str, Any]:
    """Return a presenter's view of an earlier round."""
    students = snapshot.live.state.students
    return {
        "lesson": lesson(snapshot).model_dump(),
        "splits": [each.model_dump() for each in splits(snapshot, presents=True).values()],
        "rows": [row(snapshot, student).model_dump() for student in students],
    }


def head(snapshot: LectureSnapshot) -> Head:
    """Return the summary of the lecture that all members receive."""
    state = snapshot.live.state
    presenter = state.presenter
    control = snapshot.live.member(state.control)
    here = Counter(snapshot.wheres[student.id] for student in state.students)
    polls = [poll for poll in state.round.polls.values() if not poll.closed]
    until = {poll.id: snapshot.live.countdowns.until(poll.id) for poll in polls}
    solving = [each.standing for each in state.students if each.standing is not None] if state.round.puzzle else []
    return Head(
        id=state.id,
        code=format_code(state.code),
        title=state.settings.title,
        presenter=presenter.name if presenter is not None else "",
        locked=state.locked,
        frozen=state.frozen,
        names_hidden=state.names_hidden,
        follow_me=state.follow_me,
        control=control.id if control is not None else None,
        control_name=_shown_name(snapshot, control) if control is not None else None,
        members=len(state.students),
        following=here["following"],
        exploring=here["exploring"],
        ended=state.ended,
        hands=sum(student.hand is not None for student in state.students),
        refused=sum(student.id in snapshot.live.refused for student in state.students),
        low_limits=low_limits(state, snapshot.live.settings),
        asks=next((_asked(poll) for poll in polls if poll.own and poll.problem is None), None),
        problem=_shown_problem(state),
        demonstration=state.round.demonstration,
        course=state.public_course,
        rounds=[each.title for each in state.rounds],
        closing=next((Closing(question=name, until_ms=at) for name, at in until.items() if at is not None), None),
        voting=_voting(state),
        started=len(solving),
        solved=sum(each.done for each in solving),
    )


def _voting(state: LectureState) -> Voting | None:
    for poll in reversed(state.round.polls.values()):
        if not poll.own and (poll.is_held or not poll.closed):
            return Voting(question=poll.id, closed=poll.closed, is_repeated=poll.first_votes is not None)
    return None


def _shown_problem(state: LectureState) -> ShownProblem | None:
    poll = state.round.shown_problem
    if poll is None:
        return None
    answered = sum(student.id in poll.votes for student in state.students)
    graded = poll.problem is not None and poll.problem.is_graded and grades_problems(state)
    return ShownProblem(question=poll.id, closed=poll.closed, revealed=poll.revealed, answered=answered, graded=graded)


def _asked(poll: Poll) -> Asked:
    options = [Option(id=identity, says=says) for identity, says in poll.options]
    return Asked(question=poll.id, prompt=poll.prompt, options=options)


def lesson(snapshot: LectureSnapshot) -> LectureLesson:
    """Return the round's scenario with its goals, questions and presenter's notes."""
    now, scenario = snapshot.round, snapshot.scenario
    goals = [
        LectureGoal(id=goal.id, title=goal.title, step=goal.step, required=goal.required)
        for goal in (scenario.goals if scenario is not None else ())
    ]
    return LectureLesson(
        lesson=now.lesson,
        scenario=now.scenario,
        title=now.title,
        steps=len(scenario.steps) if scenario is not None else 0,
        is_puzzle=bool(now.puzzle),
        goals=[LectureGoal(id="puzzle", title=now.title, step=0, required=True)] if now.puzzle else goals,
        questions=[
            LectureQuestion(
                id=question.id,
                prompt=question.prompt,
                step=question.step,
                kind=question.kind,
                options=[Option(id=id_, says=says) for id_, says in question.labels()],
                form=RuleForm(**form) if (form := question.form()) else None,
                graded=question.id not in snapshot.ungraded,
            )
            for question in (scenario.questions if scenario is not None else ())
        ],
        notes=_notes(scenario) if scenario is not None else [],
    )


def _notes(scenario: Scenario) -> list[Note]:
    first, *rest = scenario.steps
    return [Note(step=first.id, html=scenario.notes + first.notes), *(Note(step=s.id, html=s.notes) for s in rest)]


def lesson_for(document: LectureLesson, presents: bool) -> LectureLesson:
    """Remove the questions and the presenter's notes from a lesson document, unless the recipient `presents`."""
    return document if presents else document.model_copy(update={"questions": [], "notes": []})


def me(snapshot: LectureSnapshot, member: Member) -> Me:
    """Return a member's own role, rooms and votes."""
    live, state = snapshot.live, snapshot.live.state
    own, before = _kept(snapshot, member.own), _kept(snapshot, member.rooms[-1] if member.rooms else None)
    polls = state.round.polls
    return Me(
        id=member.id,
        name=member.name,
        pseudonym=member.pseudonym,
        role=member.role,
        where=snapshot.wheres[member.id],
        control=member.presents or state.control == member.id,
        room=live.seat(member, state.round.shown_room),
        own=live.seat(member, own) if own is not None else None,
        earlier=live.seat(member, before) if before is not None and member.own is None else None,
        ballots=[
            Ballot(
                question=question,
                choice=vote.choice,
                right=vote.right,
                feedback=vote.feedback,
                marked=vote.marked,
                is_void=vote.is_void,
                is_barred=polls[question].is_barred(member.id),
                is_graded=question not in snapshot.ungraded,
            )
            for question, vote in shown_answers(state, member, state.round).items()
            if question in polls and not polls[question].awaits(member.id)
        ],
        hand=member.hand is not None,
        counted=_counted(snapshot, member),
    )


def presence(snapshot: LectureSnapshot) -> Presence:
    """Return the members who are connected. While names are hidden, only the presenter is named."""
    state = snapshot.live.state
    here = [
        member for member in state.present_members if snapshot.wheres[member.id] != "away" and member.role != "viewer"
    ]
    presenter = state.presenter
    others = () if state.names_hidden else (member for member in here if member.role == "learner")
    return Presence(
        presenter=_present(presenter) if presenter is not None else None,
        others=[_present(member) for member in islice(others, MAX_SHOWN_PRESENT)],
        count=len(here),
    )


def row(snapshot: LectureSnapshot, member: Member) -> Row:
    """Return a student's dashboard row. A student who follows has the presenter's step, but their own goals."""
    live, state, standing = snapshot.live, snapshot.live.state, snapshot.standings.get(member.id)
    where, presenter, earlier = (
        snapshot.wheres[member.id],
        snapshot.live.state.presenter,
        snapshot.earlier.get(member.id),
    )
    own = earlier or snapshot.own.get(member.id)
    own_id = own.id if own is not None else _kept(snapshot, member.own) if snapshot.round is state.round else None
    answers, counted = answers_of(snapshot, member), _counted(snapshot, member)
    right = sum(snapshot.points.get(question, 0) for question, given in (answers | counted).items() if given.right)
    here = own if where == "exploring" else snapshot.room if where == "following" else None
    is_alone = standing is not None and where != "following"
    return Row(
        id=member.id,
        name=_shown_name(snapshot, member),
        initials="" if state.names_hidden else initials(member.name),
        pseudonym=member.pseudonym,
        role=member.role,
        where=where,
        step=standing.step if standing is not None and is_alone else snapshot.step,
        goals=standing.goals if standing is not None and standing.goals else snapshot.blank,
        answers=answers,
        counted=counted,
        points=right + (standing.goal_points if standing is not None else 0),
        possible_points=snapshot.possible_points,
        forks=standing.forks if standing is not None else 0,
        branch=here.branch.id if here is not None else None,
        time_us=here.branch.now_us if here is not None else None,
        done=standing.done if standing is not None else False,
        control=state.control == member.id,
        joined=member.joined,
        last_act=member.last_act,
        needs=looks(state, member, where, sum(given.right is False for given in answers.values()), live.clock()),
        seat=live.seat_for_version(presenter, own_id, snapshot.watch_key_version) if own_id and presenter else None,
        earlier=earlier is not None,
        hand=member.hand,
        missed={
            poll.id: missed_by(poll, member)
            for poll in snapshot.round.question_polls
            if poll.closed and poll.id not in answers
        },
    )


def answers_of(snapshot: LectureSnapshot, member: Member) -> dict[str, Given]:
    """Return a student's answers in the round, by question. Practice problems are left out."""
    problems = {poll.id for poll in snapshot.round.polls.values() if poll.problem is not None}
    answers = shown_answers(snapshot.live.state, member, snapshot.round).items()
    return {name: Given(choice=vote.choice, right=vote.right) for name, vote in answers if name not in problems}


def _counted(snapshot: LectureSnapshot, member: Member) -> dict[str, Given]:
    """Return the answers that are graded, in whichever round and room they were given. A design may be retried."""
    questions = snapshot.scenario.questions if snapshot.scenario is not None else ()
    counted = counted_answers(snapshot.live.state, member, snapshot.round)
    return {
        each.id: Given(choice=vote.choice, right=vote.right)
        for each in questions
        if (vote := counted.get(each.id)) is not None and not each.is_per_branch
    }


def missed_by(poll: Poll, member: Member) -> Missed:
    """Return the reason why a student did not answer a closed question."""
    if member.id not in poll.asked:
        return "late"
    return "away" if member.id in poll.away else "silent"


def splits(snapshot: LectureSnapshot, presents: bool) -> dict[str, Split]:
    """Return the results by question: all of them for presenters, and the revealed ones for other members."""
    state = snapshot.live.state
    return {poll.id: split(state, poll) for poll in snapshot.round.question_polls if presents or poll.revealed}


def split(state: LectureState, poll: Poll) -> Split:
    """Count the answers to a question: each option, then other answers by frequency, then skips."""
    students = state.students
    known = {member.id for member in students}
    votes = [vote for voter, vote in poll.round_votes.items() if voter in known]
    first_votes = [vote for voter, vote in (poll.first_votes or {}).items() if voter in known]
    is_repeated = poll.first_votes is not None
    missed = Counter(missed_by(poll, each) for each in students if poll.closed and each.id not in poll.votes)
    counts, first = poll.count(votes), poll.count(first_votes)
    # Earlier versions stored no verdict for a first vote that was changed.
    judged = [*(vote for vote in first_votes if vote.right is not None), *poll.votes.values()]
    right = {vote.choice: vote.right for vote in judged} | dict.fromkeys(poll.right_options, True)
    both = counts + first
    says = dict(poll.options)
    # The options of an ordering question are the items to sort, not answers.
    listed = list(says) if any(choice in says for choice in both) or not both else []
    others = [choice for choice, _ in both.most_common() if choice is not None and choice not in listed]
    skipped: list[str | None] = [None] if both[None] and poll.problem is None else []
    return Split(
        question=poll.id,
        prompt=poll.prompt,
        step=poll.step,
        bars=[
            Bar(
                choice=choice,
                says=_says(choice, says),
                count=counts[choice],
                right=right.get(choice, choice == poll.came_true if poll.came_true is not None else None),
                first_count=first[choice] if is_repeated else None,
            )
            for choice in [*listed, *others, *skipped]
        ],
        answered=len(votes),
        of=sum(not poll.is_barred(member) for member in known),
        closed=poll.closed,
        came_true=poll.came_true,
        revealed=poll.revealed,
        own=poll.own,
        missed=dict(missed),
        first_answered=len(first_votes) if is_repeated else None,
    )


def _says(choice: str | None, says: dict[str, str]) -> str:
    """Return the text of the chosen option, or the texts of several options in the chosen order."""
    if choice is None:
        return ""
    parts = choice.split(",")
    return ", ".join(says[part] for part in parts) if all(part in says for part in parts) else choice


def _kept(snapshot: LectureSnapshot, private: Private | None) -> str | None:
    """Return a private room's ID if the room still exists."""
    return private.room if private is not None and snapshot.live.rooms.has(private.room) else None


def _present(member: Member) -> Present:
    return Present(id=member.id, name=member.name, initials=initials(member.name))


def _shown_name(snapshot: LectureSnapshot, member: Member) -> str:
    return member.pseudonym if snapshot.live.state.names_hidden else member.name
