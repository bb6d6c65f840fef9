"""The lab's own Raft as a program. The tests of `orbital-raft cluster` run it in real processes."""

import json

import pytest

from app.checking.own_raft.processes import ProgramProcesses
from app.checking.own_raft.stage import STAGES, scenes
from app.checking.own_raft.trial import scene_breaks
from app.local_cluster.built_in import BuiltInProgram


class BuiltInResponder:
    def ask(self, line):
        told = json.loads(line)
        if "start" in told:
            self._program = BuiltInProgram(told["start"])
        return json.dumps(self._program.answer(told)).encode() + b"\n", ""

    def end(self):
        pass


class BuiltInResponders(ProgramProcesses):
    def _spawn(self):
        return BuiltInResponder()


@pytest.mark.slow
def test_the_built_in_raft_passes_the_scripts_for_programs():
    scripts = [(stage, scene) for stage in STAGES if stage.needs != "change" for scene in scenes(stage.name)]
    with BuiltInResponders(()) as program:
        assert [scene.name for stage, scene in scripts if scene_breaks(program, stage, scene, (1,))] == []
