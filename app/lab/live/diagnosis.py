"""The reply to "Why is there no progress?"."""

from app.common.errors import RequestError
from app.common.languages import Words
from app.common.wire import diagnosis as wire
from app.common.wire.server import Diagnosis
from app.lab.live.answers import run_of
from app.lab.live.room import Room
from raft_core.analysis.stalls.answer import find_diagnosis
from raft_core.analysis.stalls.chances import Chance
from raft_core.analysis.stalls.exchange import RequestRound
from raft_core.ids import server_name
from raft_core.phrase import Text, Texts
from raft_core.sim.timeline import Branch


class Diagnoses(Texts):
    """The limits of a diagnosis in a room."""

    own_program = Text("The lab can't explain why your own program stalls, because it doesn't know its rules.")
    graded = Text("In a class or homework, it's up to you to find the fix.")


async def diagnosis_frame(room: Room, branch: Branch, position: int, request: int, words: Words) -> Diagnosis:
    """Diagnose a position in the viewer's language. Raises RequestError if a student's program runs the servers."""
    if room.session.timeline.start.external is not None:
        raise RequestError("has_own_rules", Diagnoses.own_program())
    run = run_of(room, branch)
    # Only the end of a branch has a time of its own, which may be later than its last step.
    key = "diagnosis", branch.id, position, position == branch.last_position and branch.now_us
    found = await room.answers.get(key, find_diagnosis(run.session, run.branch, position))
    # A goal often is to get the cluster going again.
    is_graded = room.owner is not None and room.guide is not None and bool(found.cures or found.caveats)
    return Diagnosis(
        request=request,
        branch=branch.id,
        position=position,
        stalled=found.is_stalled,
        summary=[words(sentence) for sentence in found.summary],
        attempts=[_attempt_document(attempt, words) for attempt in found.attempts],
        chances=[_chance_document(chance, words) for chance in found.chances],
        caveats=[words(caveat) for caveat in ([Diagnoses.graded()] if is_graded else found.caveats)],
        cures=[] if is_graded else [wire.Cure(says=words(cure.says), script=cure.script) for cure in found.cures],
    )


def _attempt_document(attempt: RequestRound, words: Words) -> wire.QuorumAttempt:
    responses = [
        wire.VoterResponse(servers=list(map(server_name, each.servers)), result=each.result, says=words(each.says))
        for each in attempt.responses
    ]
    notes = [words(note) for note in attempt.notes]
    return wire.QuorumAttempt(
        server=server_name(attempt.server), says=words(attempt.says), responses=responses, notes=notes
    )


def _chance_document(chance: Chance, words: Words) -> wire.ElectionChance:
    return wire.ElectionChance(
        server=server_name(chance.server),
        voters=list(map(server_name, chance.voters)),
        voters_now=list(map(server_name, chance.voters_now)),
        can_win_now=chance.can_win,
        says=words(chance.says),
    )
