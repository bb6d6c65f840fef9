"""Handlers for the frames that a browser sends to a room."""

from __future__ import annotations

from contextlib import suppress
from typing import Final

from app.common.errors import RequestError
from app.common.texts import Errors, Legal, Locations, Parts
from app.common.wire.browser import (
    Act,
    AnalysisRequest,
    Answer,
    AnyBrowserFrame,
    CancelSearch,
    DeleteNote,
    Diagnose,
    EarlierAnswers,
    Explain,
    FindBreak,
    FindDecision,
    FindNearMiss,
    Finish,
    Fork,
    Intervene,
    JudgeGoal,
    MarkTargets,
    MoveAction,
    NextInteresting,
    NextStop,
    OpenStep,
    Pause,
    Play,
    Preview,
    PreviewMove,
    RenameBranch,
    RenameRun,
    RestartStep,
    Resume,
    SaveNote,
    Seek,
    SelectBranch,
    SkipQuestion,
    StepOn,
    SweepAction,
    WhatIf,
)
from app.common.wire.schema import frame_type
from app.common.wire.server import Accepted, Alternative, Refused, ServerFrame
from app.lab.live import branching
from app.lab.live.alternatives import keep_alternative, preview_frame
from app.lab.live.answers import decision_frame, describe_answers, is_withheld, name_deciders
from app.lab.live.branching import check_position
from app.lab.live.challenges import goal_verdict, near_miss_frame
from app.lab.live.counterexample_search import CounterexampleSearch, plan_for
from app.lab.live.diagnosis import diagnosis_frame
from app.lab.live.directives import count_steps, run_directive
from app.lab.live.fixed_runs import play_to
from app.lab.live.lesson_actions import (
    act_of,
    end_of_test,
    finish_action,
    line_now,
    moment_of,
    play_turn,
    schedule_lab_moves,
)
from app.lab.live.notes import edit_notes, write_annotation
from app.lab.live.queries import answer_query
from app.lab.live.questions import add_earlier_answers, check_question, submit_answer
from app.lab.live.read_only import check_writable
from app.lab.live.refusal_texts import refused_frame
from app.lab.live.room import Room
from app.lab.live.shown_run import find_shown_run
from app.lab.live.step_opening import Openings, find_step, open_step, pass_question
from app.lab.live.stepping import look_ahead, step_to_stop
from app.lab.live.timing import keep_moved_run, moved_run_frame, timing_frame
from app.lab.live.viewer import Viewer
from app.lab.saving.records import BranchNamed
from app.learning.explain.causes import subject_of
from app.learning.explain.why import explain, list_chain
from app.learning.lessons.acts import is_no_op
from app.learning.lessons.designing import WHO
from app.learning.lessons.lab_moves import LAB_MOVES
from raft_core.script import ScriptError, parse_directive
from raft_core.script.directive import Action, Query, Watch
from raft_core.script.notes import Annotation
from raft_core.sim.intervention import Intervention, Partition, Refusal
from raft_core.sim.timeline import Branch

MAX_GESTURE_LINES: Final = 40
EXAMPLE: Final = "example "
"""The prefix with which *Show how* asks for the lab's moves, and their author in the trace."""
WATCHER_FRAMES: Final = (Seek, Resume, Explain, FindDecision, Diagnose, Preview, SweepAction, PreviewMove)
Asking = (
    Intervene
    | Act
    | RestartStep
    | OpenStep
    | SkipQuestion
    | StepOn
    | NextInteresting
    | NextStop
    | Fork
    | Seek
    | Explain
    | FindDecision
    | Preview
    | WhatIf
    | SweepAction
    | PreviewMove
    | MoveAction
    | Diagnose
    | Answer
    | FindBreak
)


async def handle_frame(room: Room, viewer: Viewer, frame: AnyBrowserFrame) -> ServerFrame | str | None:
    """Handle a frame and return the reply for its sender, if any. Raises RequestError if the request fails."""
    if room.owner is not None:
        taken = room.owner.handle_frame(room, viewer, frame)
        if taken is not None:
            return await taken
    if viewer.role != "control" and not isinstance(frame, WATCHER_FRAMES):
        legal = [frame_type(kind) for kind in WATCHER_FRAMES]
        raise RequestError("watching", Errors.watching_only(), where="type", legal=legal)
    if not isinstance(frame, WATCHER_FRAMES):
        check_writable(room)
    if isinstance(frame, Asking):
        return await _answer_to(room, viewer, frame)
    if isinstance(frame, JudgeGoal | FindNearMiss):
        return await judge_goal(room, frame)
    await _carry_out(room, viewer, frame)
    return None


async def _carry_out(room: Room, viewer: Viewer, frame: AnyBrowserFrame) -> None:
    """Dispatch a frame that has no reply."""
    match frame:
        case SaveNote() | DeleteNote() | RenameRun() | MarkTargets():
            await edit_notes(room, frame)
        case CancelSearch():
            cancel_search(room)
        case Play():
            play(room, frame)
        case Finish():
            await finish_action(room)
        case Pause():
            room.clock.pause()
            room.rest()
        case SelectBranch():
            await select_branch(room, frame)
        case RenameBranch():
            await rename_branch(room, frame)
        case Resume():
            resume(room, viewer, frame)
        case EarlierAnswers() if room.owner is None:
            add_earlier_answers(room, frame.shown_outcomes, frame.locked_answers)


async def _answer_to(room: Room, viewer: Viewer, frame: Asking) -> ServerFrame | str:
    """Dispatch a frame that expects a reply."""
    match frame:
        case Intervene():
            reply = await intervene(room, viewer, frame)
            # A query or a line that lets time pass is not a move, so no turn follows it.
            if isinstance(reply, Accepted) and isinstance(_parse(frame.directive), Intervention):
                play_turn(room)
            return reply
        case Act():
            return await act(room, viewer, frame)
        case RestartStep() | OpenStep():
            return await go_to_step(room, viewer, frame)
        case SkipQuestion():
            return await skip(room, frame)
        case StepOn() | NextInteresting() | NextStop():
            return await advance(room, viewer, frame)
        case Fork():
            return await fork(room, frame)
        case Seek():
            return seek(room, frame)
        case Explain() | FindDecision():
            return await explain_step(room, viewer, frame)
        case Preview() | WhatIf() | SweepAction() | PreviewMove() | MoveAction():
            return await what_if(room, viewer, frame)
        case Diagnose():
            return await diagnose(room, viewer, frame)
        case Answer():
            return await answer(room, frame)
        case FindBreak():
            return find_break(room, frame)


def play(room: Room, frame: Play) -> None:
    """Start playback. Raises RequestError if a question is open or the step limit is reached."""
    if not frame.starts and not room.clock.playing:
        room.clock.set_speed(frame.speed, is_auto=frame.auto)
        room.tell_pace(None)
        return
    room.check_steps()
    check_question(room)
    room.clock.set_speed(frame.speed, is_auto=frame.auto)
    if frame.starts:
        room.clock.pauses_for_texts = frame.pauses
    # A room that was loaded again has lost its stopping point.
    room.clock.moment = room.clock.moment or end_of_test(room)
    room.clock.play()


async def intervene(room: Room, viewer: Viewer, frame: Intervene) -> ServerFrame:
    """Run one line of Raft script. If its position is in the past, fork a new branch first."""
    _check_rate(room, viewer)
    action = _parse(frame.directive)
    if not isinstance(action, Intervention):
        await room.give_way()
    if isinstance(action, Query):
        return await _ask(room, viewer, frame, action)
    if frame.preview:
        return refused_frame(frame.request, action, Refusal("preview", Parts.preview_only()), viewer.words)
    if isinstance(action, Annotation):
        return await write_annotation(room, frame, action)
    if room.guide is not None and isinstance(action, Partition) and action.clients:
        return refused_frame(frame.request, action, Refusal("lesson", Parts.no_client_sides()), viewer.words)
    async with room.writing():
        room.check_steps()
        if not isinstance(action, Intervention):
            check_question(room)
        branch = room.broadcast.stream(frame.branch).branch
        position = branch.last_position if frame.position is None else frame.position
        check_position(branch, position)
        if isinstance(action, Intervention):
            room.puzzle.check_move(action)
        refusal = _refusal(room, branch, position, action)
        if refusal is not None:
            room.metrics.interventions.labels("refused").inc()
            if branch is room.branch and position == branch.last_position:
                if room.guide is not None:
                    room.log.refused(branch, refusal.rule, action.directive)
                room.observe(refusal.rule, action.directive)
            return refused_frame(frame.request, action, refusal, viewer.words)
        if position < branch.last_position:
            if frame.shown_us is not None and branching.can_replace(room, branch, position):
                branch = branching.replace(room, branch, position, frame.shown_us)
            else:
                branch = branching.fork(room, branch, position)
        elif branch is not room.branch:
            branching.activate(room, branch)
        room.is_running_script = bool(frame.is_whole)
        try:
            await run_directive(room, branch, action)
        finally:
            room.is_running_script = False
        gesture = frame.then[:MAX_GESTURE_LINES] if frame.then and isinstance(action, Intervention) else []
        followed = await _finish_gesture(room, branch, gesture)
        room.metrics.interventions.labels("accepted").inc(1 + followed)
        accepted = Accepted(request=frame.request, branch=branch.id, position=branch.last_position)
        return accepted.model_copy(update={"followed": followed}) if followed else accepted


async def _finish_gesture(room: Room, branch: Branch, lines: list[str]) -> int:
    """Apply the interventions with which some lines begin, and count them. The caller holds the write lock.

    The browser sends any other line again, and then learns what is wrong with it.
    """
    for count, line in enumerate(lines):
        try:
            action = parse_directive(line)
        except ScriptError:
            return count
        if not isinstance(action, Intervention) or action.refusal(room.session.world(branch)):
            return count
        if not room.puzzle.allows(action):
            return count
        await run_directive(room, branch, action)
    return len(lines)


async def _ask(room: Room, viewer: Viewer, frame: Intervene, query: Query) -> ServerFrame:
    """Answer a query about the run on the screen, unless that could give away the answer to an open question."""
    check_question(room)
    run = (await find_shown_run(room, frame.branch, frame.preview)).run
    position = run.branch.last_position if frame.preview or frame.position is None else frame.position
    check_position(run.branch, position)
    # The room may go on while a fork of its run is read.
    reply = await answer_query(room, run.fork(run.branch.last_position), position, query, frame.request, viewer.words)
    return reply.model_copy(update={"branch": frame.branch}) if isinstance(reply, Accepted) else reply


def is_analysis(frame: AnyBrowserFrame) -> bool:
    """Return whether a frame changes nothing and may take long, so that later frames need not wait for its reply."""
    if isinstance(frame, Intervene):
        with suppress(ScriptError):
            return isinstance(parse_directive(frame.directive), Watch)
    return isinstance(frame, AnalysisRequest)


async def act(room: Room, viewer: Viewer, frame: Act) -> ServerFrame:
    """Run a lesson action line by line, then start playback if the action asks for it.

    Stops at the first refused line. Lines that the learner has already carried out manually are skipped. If a line
    decides a question, playback waits for the user, because the verdict describes this moment.
    """
    wanted = act_of(frame.text)
    branch, position = room.broadcast.stream(frame.branch).branch, frame.position
    check_position(branch, position or 0)
    if frame.only_first and (branch.last_position or room.is_busy):
        return Accepted(request=frame.request, branch=branch.id, position=len(wanted.lines))
    room.clock.set_speed(frame.speed, is_auto=frame.auto)
    room.clock.pauses_for_texts = frame.pauses
    if wanted.to is not None:
        return await _play_fixed_run(room, viewer, frame, wanted.to)
    began = next(each for each in (frame.began, position, branch.last_position) if each is not None)
    ran = room.clock.playing
    if ran:
        # All lines of an action must run at the same simulated time.
        room.clock.pause()
    for line in wanted.lines:
        if LAB_MOVES.fullmatch(line.removeprefix(EXAMPLE)):
            await _let_lab_move(room, viewer, branch, position, line)
            branch, position = room.branch, None
            continue
        try:
            directive = line_now(room, branch, position if position is not None else branch.last_position, line)
        except RequestError as nobody:
            if nobody.code == "nobody_there" and line.startswith("crash "):
                continue
            raise
        each = Intervene(
            type="intervene", request=frame.request, directive=directive, branch=branch.id, position=position
        )
        done = await intervene(room, viewer, each)
        if isinstance(done, Refused) and is_no_op(directive, done.rule) and not wanted.tries:
            continue
        if not isinstance(done, Accepted):
            return done
        branch, position = room.branch, None
    decided = room.guide.note_stop(branch, began) if room.guide is not None else []
    for question in decided:
        room.tell_question(question)
    has_verdict = room.guide is not None and any(room.guide.stops_for_verdict(branch, each) for each in decided)
    if wanted.plays:
        room.check_steps()
        room.clock.play_until(moment_of(room, wanted), starts_paused=has_verdict)
    elif ran:
        room.clock.play_until(room.clock.moment, starts_paused=has_verdict)
    return Accepted(request=frame.request, branch=branch.id, position=branch.last_position)


async def _play_fixed_run(room: Room, viewer: Viewer, frame: Act, end: int) -> ServerFrame:
    _check_rate(room, viewer)
    await play_to(room, end)
    return Accepted(request=frame.request, branch=room.branch.id, position=room.branch.last_position)


async def _let_lab_move(room: Room, viewer: Viewer, branch: Branch, position: int | None, line: str) -> None:
    """Schedule the lab's moves. An example gets a branch of its own, so that the learner can return from it."""
    _check_rate(room, viewer)
    room.puzzle.check_no_puzzle()
    check_question(room)
    async with room.writing():
        room.check_steps()
        is_example, at = line.startswith(EXAMPLE), branch.last_position if position is None else position
        if is_example or at < branch.last_position or branch is not room.branch:
            branching.fork(room, branch, at, says=None)
        await schedule_lab_moves(room, line.removeprefix(EXAMPLE), EXAMPLE.strip() if is_example else WHO)


async def go_to_step(room: Room, viewer: Viewer, frame: RestartStep | OpenStep) -> ServerFrame:
    """Open a step of the lesson on a new branch. A restart goes no further than the learner has come."""
    guide = room.guide
    if guide is None:
        raise RequestError("no_lesson", Openings.no_lesson(), where="step")
    step = find_step(guide, frame.step) if isinstance(frame, OpenStep) else min(frame.step, guide.farthest_step)
    _check_rate(room, viewer)
    room.check_steps()
    room.clock.pause()
    async with room.writing():
        await open_step(room, guide, step, may_skip=isinstance(frame, OpenStep))
        return Accepted(request=frame.request, branch=room.branch.id, position=room.branch.last_position)


async def skip(room: Room, frame: SkipQuestion) -> ServerFrame:
    """Continue the run without an answer to the open question. That is not possible for a design."""
    async with room.writing():
        guide = room.guide
        held = guide.held(room.branch) if guide is not None else None
        if guide is None or held is None or held.id != frame.question or held.is_per_branch:
            raise RequestError("bad_answer", Errors.question_not_open(), where="question")
        await pass_question(room, guide, held)
        room.clock.go_on()
        return Accepted(request=frame.request, branch=room.branch.id, position=room.branch.last_position)


async def advance(room: Room, viewer: Viewer, frame: StepOn | NextInteresting | NextStop) -> ServerFrame:
    """Pause playback and advance the active branch: by some steps, to an interesting one, or to a stop."""
    if isinstance(frame, NextStop):
        # It may deliver messages, which are actions.
        _check_rate(room, viewer)
    check_question(room)
    room.clock.pause()
    async with room.writing():
        match frame:
            case StepOn():
                await count_steps(room, frame.count)
            case NextInteresting():
                await look_ahead(room, lambda step: step.interesting)
            case NextStop():
                await step_to_stop(room, frame.topic)
        return Accepted(request=frame.request, branch=room.branch.id, position=room.branch.last_position)


async def select_branch(room: Room, frame: SelectBranch) -> None:
    """Switch the active branch."""
    branch = room.broadcast.stream(frame.branch).branch
    async with room.writing():
        if branch is not room.branch:
            branching.activate(room, branch)


async def fork(room: Room, frame: Fork) -> ServerFrame:
    """Fork a new branch at the requested position."""
    room.clock.pause()
    async with room.writing():
        branch = room.broadcast.stream(frame.branch).branch
        check_position(branch, frame.position)
        new_branch = branching.fork(room, branch, frame.position)
        return Accepted(request=frame.request, branch=new_branch.id, position=new_branch.last_position)


async def rename_branch(room: Room, frame: RenameBranch) -> None:
    name = " ".join(frame.name.split())
    if not name or not name.isprintable():
        raise RequestError("bad_name", Errors.branch_needs_name(), where="name", legal=Legal.branch_name())
    async with room.writing():
        room.broadcast.stream(frame.branch).branch.name = name
        room.log.note(BranchNamed(branch=frame.branch, name=name))
        branching.tell_branches(room)


async def answer(room: Room, frame: Answer) -> ServerFrame:
    """Submit the answer to a question.

    Answering a design question again forks a new branch at the position where it was asked.
    """
    guide = room.guide
    if guide is None:
        raise RequestError("no_question", Errors.no_questions_here(), where="question")
    async with room.writing():
        at = guide.asked_at(room.branch, frame.question)
        held = guide.held(room.branch)
        if at is not None and at < room.branch.last_position and (held is None or held.id != frame.question):
            room.check_steps()
            # The new branch starts paused at the question, like the original one.
            room.clock.hold()
            branching.fork(room, room.branch, at)
        await submit_answer(room, guide, frame.question, frame.choice)
        if (end := end_of_test(room)) is not None:
            room.clock.pauses_for_texts = True
            room.clock.play_until(end)
        return Accepted(request=frame.request, branch=room.branch.id, position=room.branch.last_position)


def find_break(room: Room, frame: FindBreak) -> ServerFrame:
    """Start searching for a schedule in which a rule variant violates a property."""
    room.puzzle.check_no_puzzle()
    if room.search is not None and room.search.runs:
        says = Errors.searching_already()
        raise RequestError("searching", says, where=room.search.variant, legal=Legal.cancel_search())
    plan = plan_for(room, frame.variant, frame.seed, any_cluster=frame.any_cluster)
    room.search = CounterexampleSearch(room, plan, any_cluster=frame.any_cluster)
    return Accepted(request=frame.request, branch=room.branch.id, position=room.branch.last_position)


def cancel_search(room: Room) -> None:
    """Cancel the counterexample search, if there is one."""
    if room.search is not None:
        room.search.cancel()


def seek(room: Room, frame: Seek) -> str:
    """Return the keyframe for the requested position."""
    branch = room.broadcast.stream(frame.branch).branch
    check_position(branch, frame.position)
    return room.broadcast.keyframe(branch, frame.position)


def resume(room: Room, viewer: Viewer, frame: Resume) -> None:
    """Move the viewer's cursor so that it receives the steps after the requested position."""
    stream = room.broadcast.stream(frame.branch)
    check_position(stream.branch, frame.position)
    if frame.until:
        viewer.cursor.fill(stream, frame.position, frame.until)
    else:
        viewer.cursor.resume(stream, frame.position)
    viewer.wake()


async def explain_step(room: Room, viewer: Viewer, frame: Explain | FindDecision) -> ServerFrame:
    """Explain a step in the viewer's language, or only say what was compared in it."""
    if isinstance(frame, FindDecision):
        return await decision_frame(room, frame, viewer.words)
    branch = room.broadcast.stream(frame.branch).branch
    check_position(branch, max(frame.position, frame.now))
    position, subject, words = frame.position, subject_of(frame), viewer.words
    if is_withheld(room, branch, max(position, frame.now)):
        found: dict[str, object] = {"is_withheld": True, "deciders": await name_deciders(room, branch, subject) or None}
    else:
        found = {"answers": await describe_answers(room, branch, subject, words) or None}
    chain = await room.answers.get((branch.id, position), list_chain(room.session, branch, position), "chain")
    wrong_answers = room.broadcast.stream(branch.id).status.at(position).wrong_answers
    why = explain(room.session, branch, position, frame.server, frame.request, words, wrong_answers, chain)
    return why.model_copy(update=found)


async def what_if(
    room: Room, viewer: Viewer, frame: Preview | WhatIf | SweepAction | PreviewMove | MoveAction
) -> ServerFrame | str:
    """Repeat a branch with Raft's rule, or with an action moved or left out: for one viewer, or on a branch for all."""
    branch = room.broadcast.stream(frame.branch).branch
    # A drag asks for many moments each second. These take turns with other rooms, and so need no limit.
    if isinstance(frame, SweepAction):
        return await timing_frame(room, branch, frame, viewer.words)
    if isinstance(frame, PreviewMove):
        return await moved_run_frame(room, branch, frame, viewer.words)
    _check_rate(room, viewer)
    if isinstance(frame, Preview):
        return await preview_frame(room, branch, frame, viewer.words)
    room.clock.pause()
    async with room.writing():
        if isinstance(frame, MoveAction):
            says = await keep_moved_run(room, branch, frame)
        else:
            says = await keep_alternative(room, branch, frame)
        return Alternative(request=frame.request, branch=room.branch.id, original=branch.id, says=viewer.words(says))


async def diagnose(room: Room, viewer: Viewer, frame: Diagnose) -> ServerFrame:
    """Explain a stall. This looks into the future, so it is refused while a question is open."""
    check_question(room)
    branch = room.broadcast.stream(frame.branch).branch
    check_position(branch, frame.position)
    return await diagnosis_frame(room, branch, frame.position, frame.request, viewer.words)


async def judge_goal(room: Room, frame: JudgeGoal | FindNearMiss) -> ServerFrame:
    """Say whether a changed rule has done the harm that its challenge asks for, or how close it has come."""
    branch = room.broadcast.stream(frame.branch).branch
    if isinstance(frame, FindNearMiss):
        return await near_miss_frame(room, branch, frame)
    check_position(branch, frame.position)
    return await goal_verdict(room, branch, frame)


def _check_rate(room: Room, viewer: Viewer) -> None:
    if not viewer.rate.take():
        raise RequestError(
            "rate_limit", Errors.too_fast(), legal=Legal.interventions_per_second(room.settings.max_rate)
        )


def _parse(line: str) -> Action:
    try:
        return parse_directive(line)
    except ScriptError as error:
        where = Locations.directive(error.column)
        found, problem = error.found, error.problem
        says = Errors.unexpected_because(found=found, problem=problem) if problem else Errors.unexpected(found)
        raise RequestError("bad_directive", says, where=where, legal=error.legal) from None


def _refusal(room: Room, branch: Branch, position: int, action: Action) -> Refusal | None:
    """Return the reason why an action cannot run at a position, or None if it can.

    Interventions check their own preconditions. Other actions run only at the end of a branch.
    """
    if isinstance(action, Intervention):
        return action.refusal(room.session.timeline.world(branch, position))
    if position < branch.last_position:
        return Refusal("edge_only", Parts.edge_only(action.directive))
    return None
