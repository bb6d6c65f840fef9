"""`orbital-raft run`: run a Raft script, print its transcript and optionally save its state and trace."""

from __future__ import annotations

import argparse
import json
from typing import TYPE_CHECKING, Any

from app.cli.argument_types import whole_number
from app.cli.files import FileError, check_writable, print_error, read_bytes, write_text
from app.cli.other_commands import suggest_command
from raft_core.analysis.facts.action_sentences import describe_action_at

if TYPE_CHECKING:
    from raft_core.script import Outcome, Place, Script, ScriptError

RESULT_FORMAT = "orbital-raft-run"
RESULT_VERSION = 1
MAX_SEED = 2**63 - 1


def register(commands: argparse._SubParsersAction[argparse.ArgumentParser]) -> None:
    """Register the subcommand and its arguments."""
    parser = commands.add_parser(
        "run",
        help="run a script and print its transcript",
        description="Runs a Raft script. Exit code 0: it passes, 1: an expectation or its puzzle fails, 2: bad input.",
    )
    parser.add_argument("file", metavar="FILE", help="the script; - reads stdin")
    parser.add_argument("--seed", type=whole_number(0, MAX_SEED), metavar="N", help="replaces the script's own seed")
    parser.add_argument("--state", metavar="OUT", help="write the state at the end, as JSON")
    parser.add_argument("--trace", metavar="OUT", help="write the trace, for `orbital-raft verify`")
    instead = parser.add_mutually_exclusive_group()
    instead.add_argument("--json", action="store_true", help="print the result as JSON instead of the transcript")
    instead.add_argument(
        "--why", type=int, metavar="EVENT", help="explain the event with this number instead of printing the transcript"
    )
    instead.add_argument(
        "--timing",
        type=int,
        metavar="EVENT",
        help="move the action with this event number earlier and later, and print the outcomes instead",
    )
    parser.add_argument(
        "--subject",
        type=int,
        metavar="EVENT",
        help="with --timing: report on the request, election or membership change that began at this event",
    )
    parser.set_defaults(execute=execute)


def execute(args: argparse.Namespace) -> int:
    """Run the script and return the exit code."""
    from raft_core.script import MAX_BYTES, ScriptError, decode, parse, run, with_seed
    from raft_core.script.run import run_silently

    if args.subject is not None and args.timing is None:
        print_error("--subject needs --timing")
        return 2
    name = "<stdin>" if args.file == "-" else args.file
    content, script = b"", None
    try:
        check_writable(args.state, args.trace)
        content = read_bytes(args.file, MAX_BYTES)
        script = parse(decode(content, name), name)
        if args.seed is not None:
            script = with_seed(script, args.seed)
        has_question = args.why is not None or args.timing is not None
        outcome = run_silently(script) if has_question else run(script, None if args.json else print)
        puzzle = _check_puzzle(script, outcome) if outcome.passed and not has_question else None
        code = 0 if outcome.passed and (puzzle is None or puzzle["passed"]) else 1
        if args.json:
            print(json.dumps(_result(name, code, script, outcome) | ({"puzzle": puzzle} if puzzle else {}), indent=2))
        elif puzzle is not None:
            print(f"puzzle {'passed' if puzzle['passed'] else 'failed'}: {puzzle['says']}")
        elif has_question and not _answer(name, outcome, args):
            return 2
        _write(args, outcome)
    except (ScriptError, FileError) as error:
        advice = suggest_command("run", args.file, content) if script is None else ""
        print_error(advice or str(error))
        if args.json and isinstance(error, ScriptError):
            print(json.dumps(_bad_input(name, error), indent=2))
        return 2
    return code


def _check_puzzle(script: Script, outcome: Outcome) -> dict[str, Any] | None:
    """Return whether a script solves its puzzle, and the reason. Return None if it has no puzzle."""
    if (terms := outcome.session.notebook.puzzle) is None:
        return None
    from raft_core.practice.puzzles.authored import follow, prove, run_bounded
    from raft_core.practice.puzzles.goals import PuzzleError
    from raft_core.practice.puzzles.hand_ins import describe_play

    try:
        if terms.student:
            verdict, says = describe_play(follow(outcome.session, outcome.branch).play)
            return {"passed": verdict == "solved", "says": says}
        count = len(prove(run_bounded(script)).terms.variations)
    except PuzzleError as error:
        return {"passed": False, "says": error.says}
    return {"passed": True, "says": f"The solution reaches the goal with allowed moves, in {count} variations."}


def _answer(name: str, outcome: Outcome, args: argparse.Namespace) -> bool:
    """Print the answer to `--why` or `--timing`, and return whether the event has one."""
    from app.cli.timing import print_sweep

    position, last = args.timing if args.why is None else args.why, outcome.branch.last_position
    if failure := outcome.failure:
        print_error(f"{failure.place}: the run ended early, because '{failure.directive}' {failure.says}")
    if not 1 <= position <= last:
        events = f"its events are 1 to {last}" if last else "it has no events"
        print_error(f"{name} has no event {position}: {events}")
        return False
    if args.why is None:
        return print_sweep(name, outcome, position, args.subject)
    _print_explanation(outcome, position)
    return True


def _print_explanation(outcome: Outcome, position: int) -> None:
    """Print why an event happened."""
    from app.learning.explain.why import account
    from raft_core.analysis.reruns.run import Run
    from raft_core.analysis.why.alternative import describe_with_raft
    from raft_core.analysis.why.answer import find_answers
    from raft_core.analysis.why.model import Subject
    from raft_core.analysis.work import finish
    from raft_core.script.telling import clock

    session, branch = outcome.session, outcome.branch
    run = Run.judge(session, branch)
    for answer in finish(find_answers(run, Subject(position), limit=1)):
        print(answer.question, answer.says, sep="\n")
        for moment in answer.moments:
            directive = f" [{moment.directive}]" if moment.directive else ""
            print(f"{moment.position:>8}  {clock(moment.time_us)}  {moment.says}{directive}")
        for moment in answer.moments:
            if moment.instead:
                print(f"The decision is event {moment.position}. {moment.instead}")
        if with_raft := describe_with_raft(run, answer):
            print(with_raft)
        return
    timeline = session.timeline
    step = timeline.step(branch, position)
    action = describe_action_at(timeline, branch, position)
    told = account(timeline.world(branch, position), step, None, timeline.explain(branch, position), action=action)
    directive = f" [{step.cause.directive}]" if step and step.cause.directive else ""
    print(f"{told.headline}{directive}", told.text, sep="\n")


def _write(args: argparse.Namespace, outcome: Outcome) -> None:
    """Write the final state and the trace, if requested. Raises FileError."""
    from raft_core.trace.document import state_document
    from raft_core.trace.record import Header, write_trace

    session, branch = outcome.session, outcome.branch
    if args.state is not None:
        checks = session.checks(branch)
        document = state_document(session.world(branch), checks.findings, checks.linearizable)
        # The clock may have advanced since the last step.
        document["time_us"] = branch.now_us
        write_text(args.state, json.dumps(document, indent=2) + "\n")
    if args.trace is not None:
        write_text(args.trace, write_trace(session, branch, Header()))


def _result(name: str, code: int, script: Script, outcome: Outcome) -> dict[str, Any]:
    """Build the document that `--json` prints."""
    from raft_core.trace.document import finding_document

    session, branch, failure = outcome.session, outcome.branch, outcome.failure
    checks = session.checks(branch)
    failed: dict[str, Any] | None = None
    if failure is not None:
        failed = {
            **_at(failure.place),
            "directive": failure.directive,
            "says": failure.says,
            "position": failure.position,
            "time_us": failure.time_us,
            "monitor": None if failure.monitor is None else _at(failure.monitor),
        }
    return {
        "format": RESULT_FORMAT,
        "version": RESULT_VERSION,
        "file": name,
        "exit": code,
        "seed": script.scenario.settings.seed,
        "position": branch.last_position,
        "time_us": branch.now_us,
        "expectations_held": outcome.held,
        "failure": failed,
        "error": None,
        "refused": [
            {
                **_at(refused.place),
                "directive": refused.directive,
                "rule": refused.refusal.rule,
                "says": refused.refusal.says,
                "citation": refused.refusal.citation or None,
                "position": refused.position,
                "time_us": refused.time_us,
            }
            for refused in outcome.refused
        ],
        "violations": [finding_document(finding) for finding in checks.findings],
        "linearizable": checks.linearizable,
        "transcript": outcome.transcript,
    }


def _bad_input(name: str, error: ScriptError) -> dict[str, Any]:
    wrong = {**_at(error.place), "found": error.found, "problem": error.problem or None, "legal": error.legal}
    return {"format": RESULT_FORMAT, "version": RESULT_VERSION, "file": name, "exit": 2, "error": wrong}


def _at(place: Place) -> dict[str, Any]:
    return {"line": place.line, "column": place.column}
