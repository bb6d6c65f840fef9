"""The lab's own Raft as a program."""

import pytest

from app.checking.own_raft.stage import STAGES, scenes
from app.checking.own_raft.trial import scene_breaks
from app.local_cluster.supervisor import module_command
from tests.own_raft.replays import replayed_at_end


@pytest.mark.slow
def test_the_built_in_raft_passes_the_scripts_for_programs():
    scripts = [(stage, scene) for stage in STAGES if stage.needs != "change" for scene in scenes(stage.name)]
    with replayed_at_end(module_command("app.local_cluster.built_in")) as program:
        assert [scene.name for stage, scene in scripts if scene_breaks(program, stage, scene, (1,))] == []
