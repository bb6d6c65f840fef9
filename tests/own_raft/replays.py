"""Processes of a correct program, whose determinism is checked once, in one batch.

The tester starts a new process for each server of each script, and repeats its input line by line. Those starts and
round trips take longer than the scripts.
"""

import subprocess
from contextlib import contextmanager

from app.checking.own_raft.processes import ProgramProcesses, _path


class _CollectingProcesses(ProgramProcesses):
    def __init__(self, command):
        super().__init__(command)
        self.histories = []

    def contradiction(self):
        for running in self._processes.values():
            if running.at is not running.confirmed:
                self.histories.append(_path(running.at, None))
                running.confirmed = running.at
        return ""


@contextmanager
def replayed_at_end(command):
    """Yield a program's processes, and then assert that a new process gives the same answers.

    It gets the servers in the opposite order, so that no state that one of them left behind can explain its answers.
    """
    with _CollectingProcesses(command) as processes:
        yield processes
    states = [state for history in reversed(processes.histories) for state in history]
    assert states
    inputs = b"".join(state.line for state in states)
    answers = subprocess.run(command, input=inputs, capture_output=True, check=True).stdout.splitlines(keepends=True)
    for state, answer in zip(states, answers, strict=True):
        assert answer == state.text, state.line
