"""Functions that find the stages' scripts and run programs against them."""

from app.checking.own_raft.stage import STAGES, quickest_first
from app.checking.own_raft.trial import try_once
from app.checking.own_raft.verdict import of_scene

SEED = 1001
SCRIPTS = quickest_first(STAGES)
STAGE_BY_NAME = {stage.name: stage for stage in STAGES}


def script(words, stage_name=""):
    """Return the stage and the script that has some words as its name, or else the only one with them in its name."""
    found = [(stage, scene) for stage, scene in SCRIPTS if words in scene.name and stage_name in ("", stage.name)]
    (only,) = [(stage, scene) for stage, scene in found if scene.name == words] or found
    return only


def failure(program, words, **options):
    """Return the report on a script that a program fails."""
    return of_scene(program, *script(words), try_once(program, *script(words), SEED).broken, **options)


def check_only_the_wrong_one_fails(correct, wrong, words, stage_name=""):
    """Assert that a script tests and passes one program, and return how the other one fails it."""
    tried = try_once(correct, *script(words, stage_name), SEED)
    assert (tried.broken, tried.unmet) == (None, "")
    broken = try_once(wrong, *script(words, stage_name), SEED).broken
    assert broken
    return broken
