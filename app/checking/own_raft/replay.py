"""Verbose replay of a script, showing each server's inputs, responses and deviations from Figure 2."""

from __future__ import annotations

import json
from collections.abc import Callable, Collection

from app.checking.own_raft.trial import Program
from app.checking.own_raft.wording import Wording
from raft_core.check import PROPERTIES
from raft_core.ids import SERVER_NAMES, ServerId
from raft_core.node import Node
from raft_core.programs.moment import ProgramState
from raft_core.programs.player import MANUAL_TIMERS
from raft_core.programs.reference import Reference
from raft_core.programs.transcript import Transcript
from raft_core.script import Script, run
from raft_core.sim.server import Server
from raft_core.sim.world import World


class Printer:
    """An observer that prints each exchange with the program once, and counts the ticks that change nothing."""

    def __init__(self, tell: Callable[[str], None], wording: Wording) -> None:
        self._tell = tell
        self._wording = wording
        self._reference = Reference()
        self._seen: set[tuple[int, ServerId, bytes]] = set()
        self._idle_ticks = 0

    def observe_answer(self, world: World, before: Node, machine: Server, moment: ProgramState, cause: object) -> None:
        """Print an input, the program's response, and any deviation from Figure 2."""
        # A script's directives may repeat earlier steps to find a state.
        if (key := (world.position, machine.id, moment.line)) in self._seen:
            return
        self._seen.add(key)
        known = len(self._reference.deviations)
        self._reference.observe_answer(world, before, machine, moment, cause)
        deviations = self._reference.deviations[known:]
        if _is_idle_tick(moment) and not deviations:
            self._idle_ticks += 1
            return
        self.flush()
        when = f"{world.time_us / 1_000_000:9.6f} s  {SERVER_NAMES[machine.id]}"
        for row, (label, text) in enumerate(self._wording.exchange(moment.line, moment.text)):
            self._tell(f"{'' if row else when:<15} {label:<8} {text}")
        for remark in moment.remarks.splitlines():
            self._tell(f"{'':>16}stderr   {remark}")
        for deviation in deviations:
            self._tell(f"{'':>16}Figure 2 {deviation.differs}. {deviation.clause}")

    def flush(self) -> None:
        """Print the number of idle ticks since the last exchange."""
        if self._idle_ticks:
            self._tell(f"{'':>16}({self._idle_ticks:,} idle tick{'s' * (self._idle_ticks > 1)})")
        self._idle_ticks = 0


def _is_idle_tick(moment: ProgramState) -> bool:
    """Return whether a timer of the program's own has run out, and has only been set again."""
    name = json.loads(moment.line).get("timer")
    if name is None or name in MANUAL_TIMERS or moment.remarks or moment.answer.timers.keys() != {name}:
        return False
    return not any(value for field, value in json.loads(moment.text).items() if field not in ("timers", "locations"))


def replay(
    program: Program,
    script: Script,
    tell: Callable[[str], None],
    keep: Callable[[str], None] | None = None,
    judges: Collection[str] = PROPERTIES,
    wording: Wording | None = None,
) -> bool:
    """Run a script, pass each line of output to `tell`, and return whether it passed.

    `keep` receives a log of the run. Only the properties in `judges` count. Raises OSError if the program cannot be
    started.
    """
    wording = wording or Wording()
    with program.start() as processes:
        transcript = Transcript(Reference())
        printer = Printer(tell, wording)
        processes.witnesses = (printer, transcript)
        outcome = run(
            script, observe=lambda session, _: transcript.look(session.world(session.main)), players=processes
        )
    printer.flush()
    if keep is not None:
        keep(transcript.text)
    for refused in outcome.refused:
        tell(f"{refused.time_us / 1_000_000:9.6f} s  '{refused.directive}' had no effect: {refused.refusal.says}.")
    findings = [finding for finding in outcome.session.checks(outcome.branch).findings if finding.property in judges]
    for finding in findings:
        tell(f"{finding.time_us / 1_000_000:9.6f} s  {finding.property}: {wording.message(finding.says)}")
    failure = outcome.failure
    if failure is not None and not findings and failure.directive.startswith("expect violated."):
        # A script that reproduces a bug ends by expecting the violation, so this failure means the bug is fixed.
        tell("The mistake is gone: nothing breaks anymore.")
        return True
    if failure is not None:
        tell(f"{failure.place}: '{failure.directive}' {failure.says}.")
    return failure is None and not findings
