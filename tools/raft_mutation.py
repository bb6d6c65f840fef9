"""Mutation testing of `orbital-raft test`: put one slip into a correct Raft, and judge the verdict.

A slip is a flipped comparison, an index off by one, or a dropped condition, statement or saved value. The three correct
Rafts send everything, a batch or one entry in a request. The mutants have a fixed random order, so disjoint ranges of
it are independent samples. Those below 340 have shaped the tests, and so have most about membership. Use `--first 340`
for a new figure.

outcomes:
  caught       fails up to the stage that teaches its line, with each script once and 30 schedules
  late         fails only in further tests
  harmless     passes every test; read the change to confirm that it does no harm

the step that a failure shows:
  right step   the first that the correct Raft answers differently, or the slip changes that very answer
  later step   the correct Raft answers differently, but only because of an earlier step
  false cause  it is blamed, although the correct Raft gives the same answer
  no step      no step is blamed

Before the slips, `tests/own_raft/sweep.py` crosses the planted faults with 73 designs.

Two gaps are known. A mistake that only a backlog longer than a batch shows is missed with batches of hundreds of
entries. A newer term that restarts a follower's timer fails only in `liveness`.
docs/contributors/testing.md has the measured figures.
"""

from __future__ import annotations

import argparse
import ast
import json
import re
import signal
import subprocess
import sys
from collections import Counter
from collections.abc import Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass
from hashlib import sha256
from typing import Final

from app.checking.own_raft.in_process import TICK_S, SourceProcess, SourceProcesses, tick
from app.checking.own_raft.process import Timeouts
from app.checking.own_raft.profile import Profile
from app.checking.own_raft.results import FailedCheck
from app.checking.own_raft.stage import SCHEDULES, STAGES, Stage, quickest_first, scenes
from app.checking.own_raft.talk import interview
from app.checking.own_raft.trial import schedules_break, seed_of, try_once
from app.checking.own_raft.verdict import of_scene, of_schedule
from app.common.memory import tune_garbage_collector
from raft_core.programs.moment import ProgramError
from tools.environment import ROOT
from tools.slips import alter_expressions, lines_of, omit_parts

PROGRAMS: Final = ROOT / "tests" / "own_raft" / "programs"
RESULTS: Final = ROOT / "build" / "raft_mutants.json"
OWN_SCHEDULES: Final = 30
TIMEOUTS: Final = Timeouts(later_working_s=0.5)
TOPICS: Final = {
    "membership": r"^(config|on_change) |not in (servers|self\.config)|^advance .*(step_down|leader = )|setdefault"
    r"|^on_election_timer .*(quorum|become_leader)|^append .*advance",
    "snapshots": r"(?i)snap|install|compact|last_included|\bbase\b",
    "persistence": r"persist|disk",
    "replication": r"(?i)log|last|index|match|next|commit|appl|entr|append|replicate|advance|prev|fresh|up_to_date"
    r"|^(on_request|refuse|acknowledge) |\.leader\b",
    "election": "",
}
"""The stage that teaches a line: the first whose pattern matches the name of its function, followed by its text."""
SWITCH: Final = """
class Mutant(Slipped):
    def on_other_timer(self, name):
        self.__class__ = Raft
play(Mutant)
"""
"""The end of a program that runs the mutant's code, and the correct code once an unknown timer has run out."""


@dataclass(frozen=True)
class Mutant:
    """A correct Raft with one slip, and the name of the stage that teaches the changed line."""

    name: str
    original: str
    source: str
    stage: str


def load_designs() -> dict[str, str]:
    """Return the correct Rafts, by what they put into a request."""
    batches = (PROGRAMS / "batches.py").read_text(encoding="utf-8")
    no_op = '        self.log.append({"term": self.current_term})\n        self.persist()\n'
    return {
        "everything": (PROGRAMS / "student_full.py").read_text(encoding="utf-8"),
        "batch": batches,
        "one": batches.replace("BATCH = 64", "BATCH = 1").replace(no_op, ""),
    }


def generate_mutants() -> list[Mutant]:
    """Return the mutants of all designs, in a fixed random order."""
    mutants = [mutant for design, source in load_designs().items() for mutant in _mutants_of(design, source)]
    return sorted(mutants, key=lambda mutant: sha256(mutant.name.encode()).digest())


def _mutants_of(design: str, source: str) -> Iterator[Mutant]:
    tree = ast.parse(source)
    owners = {
        line: node.name for node in ast.walk(tree) if isinstance(node, ast.FunctionDef) for line in lines_of(node)
    }
    seen: Counter[str] = Counter()
    for changed in dict.fromkeys((*alter_expressions(source, tree), *omit_parts(source, tree))):
        pairs = enumerate(zip(source.splitlines(), changed.splitlines(), strict=False), 1)
        number, (before, after) = next(pair for pair in pairs if pair[1][0] != pair[1][1])
        # Without `want`, a program is still correct, and only attempts fewer stages.
        if number in owners and "self.want" not in before:
            line = f"{owners[number]} {before.strip()}"
            stage = next(stage for stage, pattern in TOPICS.items() if re.search(pattern, line))
            seen[name := f"{design} {line} => {after.strip()}"] += 1
            yield Mutant(name if seen[name] == 1 else f"{name} ({seen[name]})", source, changed, stage)


def find_failure(source: str, last_stage: str, more_schedules: int = 0) -> tuple[str, FailedCheck | None]:
    """Return "caught" and the first failure up to a stage, "late" and one from further tests, or "harmless"."""
    with SourceProcesses(source, TIMEOUTS) as program:
        talk = interview(program, STAGES[0], scenes("talk")[0], seed_of(1, 1))
    with SourceProcesses(source, TIMEOUTS, use_cache=False) as program:
        if failed := [check for check in talk.checks if isinstance(check, FailedCheck)]:
            return "caught", failed[0]
        stages = [talk.profile.fit(stage) for stage in STAGES[1:] if not talk.profile.skips_stage(stage)]
        taught = [stage.name for stage in STAGES].index(last_stage)
        for outcome, part, seed, count in (
            ("caught", stages[:taught], 1, OWN_SCHEDULES),
            ("late", stages[taught:], 2, more_schedules),
        ):
            if part and (
                check := _run_scripts(program, part, talk.profile) or _run_schedules(program, part[-1], seed, count)
            ):
                return outcome, check
    return "harmless", None


def _run_scripts(program: SourceProcesses, stages: Sequence[Stage], profile: Profile) -> FailedCheck | None:
    """Run each script once, in the order in which `orbital-raft test` looks for its first failure."""
    for stage, scene in quickest_first(stages):
        if not profile.skips_scene(scene) and (broken := try_once(program, stage, scene, seed_of(1, 1)).broken):
            return of_scene(program, stage, scene, broken, shrinks=False)
    return None


def _run_schedules(program: SourceProcesses, stage: Stage, seed: int, count: int) -> FailedCheck | None:
    broken = schedules_break(program, stage, seed, range(count))
    return of_schedule(program, SCHEDULES, seed, broken, shrinks=False, stage=stage) if broken else None


def judge_step(mutant: Mutant, check: FailedCheck) -> str:
    """Judge the step that a failure shows, by giving the same inputs to the correct Raft."""
    if check.step is None:
        return "no step"
    inputs = check.step.inputs
    wrong, right = _answers(mutant.source, inputs), _answers(mutant.original, inputs)
    if wrong[-1] != right[-1] and wrong[:-1] == right[:-1]:
        return "right step"
    both = mutant.source.replace("play(Raft)", "Slipped = Raft") + mutant.original.replace("play(Raft)", SWITCH)
    if inputs[1:] and _answers(both, [*inputs[:-1], b'{"now":0,"timer":"switch"}', inputs[-1]])[-1] != wrong[-1]:
        return "right step"
    if wrong[-1] != right[-1]:
        return "later step"
    return "false cause" if check.cause else "no step"


def _answers(source: str, inputs: Sequence[bytes]) -> list[object]:
    """Return a program's answer to each input, with None from its first error on."""
    process = SourceProcess(source, TIMEOUTS)
    answers: list[object] = [None] * len(inputs)
    with suppress(ProgramError):
        for place, line in enumerate(inputs):
            answers[place] = json.loads(process.ask(line)[0])
    return answers


def main(arguments: list[str]) -> int:
    """Run the sweep of designs and test a sample of slips. Return 1 if either finds a wrong verdict."""
    parser = argparse.ArgumentParser(
        "python3 -m tools mutate-rafts", description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter
    )
    parser.add_argument("--first", type=int, default=0, help="the number of the first mutant (0)")
    parser.add_argument("--count", type=int, default=200, help="the size of the sample (200)")
    parser.add_argument("--stages", nargs="+", choices=TOPICS, default=TOPICS, help="take only these stages' slips")
    parser.add_argument("--verbose", action="store_true", help="also print the causes of the ideal verdicts")
    parser.add_argument("--schedules", type=int, default=40, help="further schedules to judge a survivor by (40)")
    parser.add_argument("--keep", nargs="+", default=[], metavar="OUTCOME", help="reuse these results of earlier runs")
    parser.add_argument("--only", choices=("designs", "slips"), help="run only the sweep of designs, or only the slips")
    options = parser.parse_args(arguments)
    sweep = [sys.executable, "-m", "tests.own_raft.sweep"]
    code = 0 if options.only == "slips" else subprocess.run(sweep, cwd=ROOT, check=False).returncode
    return code if options.only == "designs" else _test_slips(options) or code


def _test_slips(options: argparse.Namespace) -> int:
    """Print each mutant of a sample without the ideal verdict, and return 1 if one got a false cause."""
    tune_garbage_collector()
    signal.signal(signal.SIGVTALRM, lambda *_: tick())
    signal.setitimer(signal.ITIMER_VIRTUAL, TICK_S, TICK_S)
    RESULTS.parent.mkdir(exist_ok=True)
    results = json.loads(RESULTS.read_bytes()) if RESULTS.exists() else {}
    counts: Counter[str] = Counter()
    numbered = list(enumerate(generate_mutants()))[options.first :]
    for number, mutant in [pair for pair in numbered if pair[1].stage in options.stages][: options.count]:
        if results.get(mutant.name) not in options.keep:
            outcome, check = find_failure(mutant.source, mutant.stage, options.schedules)
            results[mutant.name] = f"{outcome}, {judge_step(mutant, check)}" if check else outcome
            RESULTS.write_text(json.dumps(results, indent=1), encoding="utf-8")
            if options.verbose or results[mutant.name] != "caught, right step":
                verdict = f"\n    {check.name}: {(check.cause or check).says}" if check else ""
                print(f"{number} {results[mutant.name]} ({mutant.stage}): {mutant.name}{verdict}", flush=True)
        counts.update(["tried", *results[mutant.name].split(", ")])
    signal.setitimer(signal.ITIMER_VIRTUAL, 0)
    print(", ".join(f"{outcome}: {count}" for outcome, count in counts.most_common()))
    return min(1, counts["false cause"])


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
