"""The answers of a student that count, among their votes and private rooms in all rounds of a scenario.

The phones and the dashboard show these, and `archive` dates the answers so that a grader counts the same ones.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator

from app.teaching.lectures.state import LectureState, Member, Private, Round, Vote


def given_answers(state: LectureState, member: Member, each: Round) -> Iterator[tuple[str, Vote]]:
    """Yield a member's answers to the lesson's questions in one round, with those from private rooms first."""
    for private in member.rooms:
        if state.rounds[private.round] is each:
            yield from private.answers.items()
    for poll in each.polls.values():
        if not poll.own and member.id in poll.votes:
            yield poll.id, poll.votes[member.id]


def shown_outcomes(state: LectureState, private: Private) -> set[str]:
    """Return the questions that the class's run has decided, in a private room's round or a repetition of it."""
    rounds = _of_scenario(state.rounds[private.round :], state.rounds[private.round])
    return {poll.id for each in rounds for poll in each.polls.values() if poll.came_true is not None}


def _of_scenario(rounds: Iterable[Round], taught: Round) -> Iterator[Round]:
    return (each for each in rounds if (each.lesson, each.scenario) == (taught.lesson, taught.scenario))


def counted_answers(state: LectureState, member: Member, taught: Round) -> dict[str, Vote]:
    """Return a student's first answer to each question of a round's scenario, among those that a run has decided.

    The student may have given it as another member, if they have joined twice.
    """
    members = [state.members[each] for each in state.roster.matching.members_like(member.id)]
    rounds = _of_scenario(state.rounds, taught)
    answers = (answer for each in rounds for own in members for answer in given_answers(state, own, each))
    counted: dict[str, Vote] = {}
    for question, vote in sorted(answers, key=lambda answer: answer[1].order):
        if vote.is_decided:
            counted.setdefault(question, vote)
    return counted


def shown_answers(state: LectureState, member: Member, each: Round) -> dict[str, Vote]:
    """Return a member's answers in one round: their vote in the class, or else their first answer that was decided."""
    shown: dict[str, Vote] = {}
    for question, vote in sorted(given_answers(state, member, each), key=lambda a: (not a[1].is_decided, a[1].order)):
        # A private room skips the questions that the class had passed, but the student did not skip those.
        is_passed = question in each.polls and each.polls[question].closed
        if vote.choice is not None or vote.is_decided or not is_passed:
            shown.setdefault(question, vote)
    for poll in each.polls.values():
        if (cast := poll.votes.get(member.id)) is None:
            continue
        own = shown.get(poll.id)
        # An answer from a private room keeps the verdict of that room, where the run may have been another.
        if not cast.alone or own is None or not own.is_decided or (own.choice, own.right) == (cast.choice, cast.right):
            shown[poll.id] = cast
    return shown
