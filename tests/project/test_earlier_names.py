"""Module paths and calls of earlier releases that today's code translates."""

import json
import re
import subprocess
import sys
from collections import ChainMap
from dataclasses import fields, replace
from importlib import import_module
from pathlib import Path

import pytest
from app.lessons import AnswerRefused, Answers, Step, load
from app.lessons.judging import Asked
from app.offline import page_of_room
from app.offline.recording import recording_of_trace
from app.security import Signer

import app.earlier_names
import raft_core.earlier_names
from raft_core.explore import Case, Deed, RecordedAction
from raft_core.messages import RequestVote
from raft_core.protocol import after_commit, receive
from raft_core.reaction import Options, Reaction
from raft_core.rules import RAFT, Rules
from raft_core.script import parse, run
from raft_core.sim.step import advance
from raft_core.sim.timeline import MAIN, Branch
from raft_core.trace.read import read_trace
from raft_core.trace.record import Extras, Header, write_trace
from raft_core.variant import rules_for
from tests.lessons.samples import only_lesson, write_lesson
from tools.public_api import read_released

HERE = Path(__file__).parent
RENAMED = [
    (earlier, f"{package}.{module}", old, new)
    for package, table in (("app", app.earlier_names), ("raft_core", raft_core.earlier_names))
    for module, names in table.RENAMED.items()
    for earlier in raft_core.earlier_names.EarlierNames(package, table.MOVED).earlier_paths(f"{package}.{module}")
    for old, new in names.items()
]


@pytest.fixture
def session():
    return run(parse("cluster S1 S2 S3\ntimeout S1\nstep 2\n")).session


def test_released_module_paths_still_import():
    for name in (HERE / "earlier_modules.txt").read_text(encoding="utf-8").split():
        module = import_module(name)
        # A proxy imports its target only when a name is looked up.
        for exported in getattr(module, "__all__", ()):
            getattr(module, exported)


IMPORT_IN_ORDER = """
import gc, json, os, sys
from importlib import import_module

# Collecting garbage while importing, and again at the exit, takes a quarter of the time.
gc.disable()

def resolve(name):
    '''Describe what `from package import name` gives, or return None if that is no such import.'''
    package, _, last = name.rpartition(".")
    try:
        value = getattr(__import__(package, fromlist=[last]), last)
    except (ImportError, AttributeError):
        return None
    return getattr(value, "__wrapped__", value).__name__ if isinstance(value, type(sys)) else type(value).__name__

steps, names = json.load(sys.stdin)
for action, name in steps:
    import_module(name) if action == "import" else resolve(name)
print(json.dumps({name: resolve(name) for name in names}), flush=True)
os._exit(0)
"""


@pytest.mark.slow
def test_earlier_names_mean_the_same_in_each_order_of_importing():
    modules = sorted(name for name in (HERE / "earlier_modules.txt").read_text(encoding="utf-8").split() if "." in name)
    released = {name for api in read_released().values() for name in api}
    offered = sorted(name for name in released if name.rpartition(".")[0] in modules)
    imports, lookups = [("import", name) for name in modules], [("look up", name) for name in offered]
    orders = [imports, imports[::-1], lookups + imports, [("look up", name) for name in modules]]
    results = []
    for steps in orders:
        given = json.dumps([steps, modules + offered])
        ended = subprocess.run(
            [sys.executable, "-c", IMPORT_IN_ORDER], input=given, capture_output=True, text=True, check=True
        )
        results.append(json.loads(ended.stdout))
    assert all(result == results[0] for result in results)
    assert all(results[0][name] for name in modules)
    assert {results[0][name] for name in released.intersection(modules)} == {"function"}


def test_a_function_is_not_hidden_by_the_module_of_the_same_name(tmp_path):
    write_lesson(tmp_path)
    assert import_module("app.lessons.load").load is load
    assert only_lesson(import_module("app.lessons").load(tmp_path))


@pytest.mark.parametrize("module", ["app.bench.failover", "tools.bench.failover"])
@pytest.mark.slow
def test_a_documented_module_still_runs_as_a_command(module):
    ended = subprocess.run([sys.executable, "-m", module, "--help"], capture_output=True, text=True, check=True)
    assert ended.stdout.startswith("usage: python -m app.bench.failover")


@pytest.mark.parametrize(("earlier", "current", "old", "new"), RENAMED)
def test_a_renamed_name_resolves_in_its_old_module(earlier, current, old, new):
    parts = [current, *(f"app.{part}" for part in app.earlier_names.SPLIT.get(current.removeprefix("app."), ()))]
    assert getattr(import_module(earlier), old) is ChainMap(*(vars(import_module(part)) for part in parts))[new]


@pytest.mark.parametrize("path", ["app.classroom.classes", "app.teaching.classroom.classes"])
def test_a_module_that_has_moved_twice_imports_at_both_old_paths(path):
    assert import_module(path).Classes is import_module("app.teaching.lectures.registry").LectureRegistry


def test_a_star_import_from_an_old_path_gives_old_and_new_names():
    names = {}
    exec("from raft_core.transition import *", names)  # noqa: S102 - a star import is not allowed in a function
    assert (names["Turn"], names["Options"]) == (Reaction, Options)


def test_an_unknown_module_is_not_found():
    with pytest.raises(ModuleNotFoundError, match="nowhere"):
        import_module("app.nowhere")


def test_options_take_and_offer_their_earlier_names(session):
    options = Options((1, 2), 3, False, pre_vote=True)
    assert (options.election_timeout_us, options.heartbeat_us, options.noop, options.pre_vote) == (
        (1, 2),
        3,
        False,
        True,
    )
    assert Options(heartbeat_us=3).heartbeat == 3
    world = session.world(session.main)
    assert world.options == world.settings.options == Options()


def test_a_split_module_has_the_names_of_all_its_parts(session):
    earlier = import_module("raft_core.sim.settings")
    assert earlier.Scenario((1, 2, 3), settings=earlier.Settings()) == session.timeline.scenario


def test_deed_is_recorded_action():
    assert Deed is RecordedAction


@pytest.mark.parametrize(
    ("args", "kwargs", "with_majority", "given"),
    [
        ((False, True), {}, False, True),
        ((True,), {"given": True}, False, True),
        ((True, True), {}, True, False),
        ((False, True), {"given": False}, True, False),
        ((False, True, False), {}, True, False),
    ],
)
def test_case_accepts_the_arguments_of_both_releases(session, args, kwargs, with_majority, given):
    case = Case(session.timeline.scenario, (), 0, "liveness", *args, **kwargs)
    assert (case.waits, case.with_majority, case.given) == (args[0], with_majority, given)


@pytest.mark.parametrize("release", ["695e81e", "736d5e8"])
@pytest.mark.parametrize("count", [5, 6, 40, None])
def test_rules_accept_the_positional_arguments_of_both_releases(release, count):
    signature = read_released()[release]["raft_core.rules.Rules"]
    # Copies of the default rules, so that an argument that is dropped is noticed.
    given = {field.name: getattr(RAFT, field.name).telling(print) for field in fields(RAFT)}
    names = [name.removesuffix("=") for name in signature.positional[:count]]
    assert Rules(*(given[name] for name in names)) == replace(RAFT, **{name: given[name] for name in names})


def test_rules_accept_old_positional_arguments_with_keywords():
    variant = rules_for(("forgets_sessions",))
    first = [getattr(RAFT, field.name) for field in fields(RAFT)[:5]]
    assert Rules(*first, RAFT.merged_log, may_execute=variant.may_execute) == variant


def test_branch_accepts_the_arguments_of_the_first_release(session):
    steps, worlds = list(session.main.steps), session.main.worlds
    for branch in (
        Branch("A", "A", None, 4, 0, steps, worlds),
        Branch("A", "A", None, fork_position=4, now_us=0, steps=steps, worlds=worlds),
    ):
        assert (list(branch.steps), branch.worlds, branch.last_position) == (steps, worlds, 4 + len(steps))
    empty = Branch("A", "A", None, 4, 0)
    assert (list(empty.steps), empty.worlds, empty.recorded, empty.last_position) == ([], {}, {}, 4)


@pytest.mark.parametrize("keyword", ["turn", "reaction"])
def test_protocol_functions_accept_both_keywords(session, keyword):
    node = session.world(session.main).server(3).node.copy()
    reaction = Reaction(node, RAFT, Options(), 0, 1, [], [], None)
    receive(**{keyword: reaction}, message=RequestVote(2, 3, 7, 0, 0))
    after_commit(**{keyword: reaction})
    assert (node.current_term, node.voted_for) == (7, 2)


@pytest.mark.slow
def test_page_of_room_accepts_both_keywords(session, tmp_path):
    header = Header()
    recording = recording_of_trace(read_trace(write_trace(session, session.main, header)), "run", None)
    rest = {"traces": {MAIN: (header, Extras())}, "signer": Signer(tmp_path)}
    assert page_of_room(tape=recording, **rest) == page_of_room(recording=recording, **rest)


@pytest.fixture
def answers(tmp_path):
    write_lesson(tmp_path)
    [question] = only_lesson(load(tmp_path)).scenarios[0].questions
    answers = Answers()
    answers.ask(question, Asked({}, 3, 0))
    return answers


@pytest.mark.parametrize(
    ("args", "kwargs", "choice"), [(("waits",), {}, "waits"), ((), {"choice": "waits"}, "waits"), ((None,), {}, None)]
)
def test_answers_close_the_open_question_given_only_a_choice(answers, args, kwargs, choice):
    answer = answers.close(*args, **kwargs)
    assert (answer.choice, answer.position, answers.open, answers.given) == (choice, 3, None, {"what": answer})
    with pytest.raises(ValueError, match="no question is open"):
        answers.close(*args, **kwargs)


def test_a_step_takes_and_returns_the_fields_that_are_now_in_its_parts():
    first = ("a", "A", "", "", (), (), None, (), "", "", (), ())
    later = {"pace": 0.5, "shows": ("stage",), "begins_us": 7, "claims": (), "views": ("logs",), "targets": ("S1",)}
    later |= {"gestures": ("links",), "solution": "<p>Cut it.</p>"}
    step = Step(*first, *later.values())
    assert step == Step(*first, **later)
    assert {name: getattr(step, name) for name in later} == later
    changed = replace(step, pace=2, solution="")
    assert {name: getattr(changed, name) for name in later} == later | {"pace": 2, "solution": ""}


def test_answers_check_a_question_by_its_id(answers):
    answers.check("what", "waits")
    with pytest.raises(AnswerRefused, match="isn't an answer"):
        answers.check("what", "flies")
    with pytest.raises(AnswerRefused, match="isn't open"):
        answers.check("other", "waits")
    answers.close("waits")
    with pytest.raises(AnswerRefused, match="already answered"):
        answers.check("what", "waits")


def test_a_world_collects_verdicts_in_a_given_list(session):
    world = session.timeline.start.copy()
    assert world.verdicts is None
    world.verdicts = collected = []
    advance(world)
    assert collected
    assert world.verdicts is collected


def test_a_verdict_has_its_templates_and_operands(session):
    verdict = session.timeline.explain(session.main, 1)[0]
    clause = verdict.clauses[0]
    assert verdict.operands
    for text, template, operands in (
        (verdict.title, verdict.heading, verdict.operands),
        (clause.says, clause.template, clause.operands),
    ):
        assert re.sub(r"\{(.*?)\}", "{}", template).format(*operands.values()) == text


def test_a_candidate_has_a_vote_count(session):
    node = session.world(session.main).server(1).node
    assert node.vote_count == len(node.votes) == 1


def test_a_leftover_cache_folder_does_not_hide_a_moved_package(tmp_path):
    (tmp_path / "journal" / "__pycache__").mkdir(parents=True)
    code = "import app, sys; app.__path__.append(sys.argv[1]); from app.journal import Journal"
    subprocess.run([sys.executable, "-c", code, tmp_path], check=True)
