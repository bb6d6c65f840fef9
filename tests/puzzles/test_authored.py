"""An instructor's puzzle: making it, its variations, and the verdicts on hand-ins."""

import json
from dataclasses import replace

import pytest

from app.cli import main
from raft_core.explore.seeded_random import SeededRandom
from raft_core.export.script import script_text
from raft_core.notes import PuzzleTerms
from raft_core.practice.puzzles.authored import MAX_EVENTS, read_puzzle
from raft_core.practice.puzzles.goals import PuzzleError
from raft_core.practice.puzzles.hand_ins import judge_hand_in, same_student
from raft_core.practice.puzzles.making import make_puzzle, offer, suggest_start
from raft_core.practice.puzzles.ready import ready_puzzles
from raft_core.practice.puzzles.variations import FEWEST_TRIES
from raft_core.script import ScriptError, parse
from raft_core.script.format import format_script
from raft_core.script.forms import FORMS
from raft_core.script.puzzles import MOVES
from raft_core.script.run import run_silently
from raft_core.sim.renaming import new_names
from raft_core.trace.read import TraceError, read_trace
from tests.puzzles.runs import solution_of, trace_text

LED = "cluster S1 S2 S3 S4 S5 timing=classroom timers=manual latency=400ms fsync=0us\ntimeout S1; settle"
SOLUTION = "isolate S1; timeout S2; settle"


def few(text):
    """Return a puzzle with few variations, which is quick to prove."""
    lines = [f"{each} variations=1..12" if each.startswith("puzzle ") else each for each in text.split("\n")]
    return read_puzzle("\n".join(lines))


def two_leaders(solution=SOLUTION, options=""):
    return few(f'title "S1 stays"\n{LED}\npuzzle "Keep S1 leading." goal=two_leaders {options}\n{solution}')


def judge(puzzle, student, script):
    return judge_hand_in(read_puzzle(puzzle.handout), student, read_trace(trace_text(script)))


def with_other_variation(puzzle, student):
    names = (f"student {number}" for number in range(99))
    return next(each for each in names if puzzle.renaming_for(each) != puzzle.renaming_for(student))


@pytest.mark.parametrize("goal", ready_puzzles())
def test_a_ready_puzzle_can_be_solved_by_each_student(goal):
    text = ready_puzzles()[goal]
    puzzle = few(text)
    assert (puzzle.terms.goal, len(puzzle.terms.variations)) == (goal, 12)
    assert not run_silently(parse(text)).refused
    for student in ("Ada", "李明", 'a "b" \\'):
        script = puzzle.script_for(student)
        assert judge(puzzle, student, script).verdict == "not_reached"
        assert judge(puzzle, student, script + solution_of(puzzle, student)).is_solved


def test_students_get_nothing_after_the_start_and_none_of_the_notes():
    puzzle = two_leaders(f'note "secret one"; {SOLUTION}; note "secret two"; marks S2', 'explain="Why does S1 stay?"')
    assert puzzle.text.count("secret") == 2
    for text in (puzzle.handout, puzzle.script_for("Ada"), read_puzzle(puzzle.handout).text):
        assert "secret" not in text
        assert text.splitlines()[-1].startswith("puzzle ")
    leader = f"S{new_names(puzzle.renaming_for('Ada'))[1]}"
    terms = puzzle.terms_for("Ada")
    assert (terms.task, terms.explain) == (f"Keep {leader} leading.", f"Why does {leader} stay?")
    assert read_puzzle(puzzle.handout).id == puzzle.id
    assert not read_puzzle(puzzle.handout).has_solution


def test_a_name_gets_one_variation_however_it_is_typed():
    puzzle = two_leaders()
    assert same_student(" ada  LOVELACE", "\uff21da Lovelace")
    assert puzzle.renaming_for(" ada  LOVELACE") == puzzle.renaming_for("\uff21da Lovelace")
    assert len({puzzle.renaming_for(f"student {number}") for number in range(100)}) == 12
    with pytest.raises(PuzzleError, match="name"):
        puzzle.script_for(" ")


def test_released_renamings_never_change():
    assert [new_names(number) for number in (1, 200)] == [
        (0, 6, 1, 4, 5, 3, 7, 2, 9, 8),
        (0, 7, 6, 2, 9, 5, 1, 8, 4, 3),
    ]
    assert [two_leaders().renaming_for(each) for each in ("Ada", "李明")] == [1, 2]


@pytest.mark.parametrize("seed", range(6))
def test_a_run_with_running_timers_and_named_messages_survives_its_renamings(seed):
    choose = SeededRandom(seed)
    size = choose.pick([3, 5, 9])
    script = f"cluster {' '.join(f'S{each + 1}' for each in range(size))} timing=classroom loss=5% seed={seed + 1}\n"
    script += "run until leaders = 1\nrun 1s\nclient c1 put x 1\n"
    world = (outcome := run_silently(parse(script))).session.world(outcome.branch)
    flight, leader = world.flights()[-1], next(each.node for each in world.members() if each.node.role_name == "leader")
    script += f"delay {leader.name}>S{flight.message.target} 300ms id={flight.number}\n" * (
        flight.message.source == leader.id
    )
    script += f'run 100ms\npuzzle "Try." goal=two_leaders\nisolate {leader.name}\nrun until leaders = 2'
    puzzle = few(script)
    assert len(puzzle.terms.variations) == 12
    assert not run_silently(parse(puzzle.script_for("Ada"))).refused
    assert judge(puzzle, "Ada", puzzle.script_for("Ada") + solution_of(puzzle, "Ada")).is_solved


def test_a_condition_is_renamed_with_the_servers():
    puzzle = few(f'{LED}\npuzzle "Try." goal="S2.voters = S1,S2,S3,S4 and leader = S1"\nremove S5; settle')
    assert len(puzzle.terms.variations) == 12


def test_a_pasted_solution_earns_nothing():
    puzzle = two_leaders()
    friend = with_other_variation(puzzle, "Ada")
    whole = judge(puzzle, "Ada", puzzle.script_for(friend) + solution_of(puzzle, friend))
    assert (whole.verdict, whole.says) == ("other_student", "This run has the servers of another student's variation.")
    assert judge(puzzle, "Ada", puzzle.text).verdict == "edited_start"


@pytest.mark.parametrize(
    "move",
    [
        "force {0}",
        "pause {0}",
        "set variant=votes_twice",
        "set heartbeat=1us",
        "crash {0}",
        "client c1 get x read=local",
    ],
)
def test_a_forbidden_move_earns_nothing_unless_the_goal_came_first(move):
    puzzle = two_leaders(options="moves=isolate,timeout,client")
    move = move.format(f"S{new_names(puzzle.renaming_for('Ada'))[5]}") + "\n"
    script, solution = puzzle.script_for("Ada"), solution_of(puzzle, "Ada")
    result = judge(puzzle, "Ada", script.replace("moves=", "moves=force,wipe,set,crash,") + move + solution)
    assert (result.verdict, result.says) == ("forbidden", f"This puzzle doesn't allow the move “{move.strip()}”.")
    assert judge(puzzle, "Ada", script + solution + move).is_solved


@pytest.mark.parametrize(
    ("old", "new"),
    [("edition=3", "edition=2"), ("seed=1", "seed=2"), ("seed=1", "variant=votes_twice"), ("settle\n", "settle 3\n")],
)
def test_an_edited_start_earns_nothing(old, new):
    puzzle = two_leaders()
    result = judge(puzzle, "Ada", puzzle.script_for("Ada").replace(old, new) + solution_of(puzzle, "Ada"))
    assert (result.verdict, result.says) == ("edited_start", "This run doesn't begin with the puzzle's start.")


def test_an_edited_trace_earns_nothing():
    puzzle = two_leaders()
    lines = trace_text(puzzle.script_for("Ada") + "heal\n" + solution_of(puzzle, "Ada")).splitlines()
    for edited in (
        [each for each in lines if '"heal"' not in each],
        [each.replace('"heal"', '"settle"') for each in lines],
    ):
        result = judge_hand_in(puzzle, "Ada", read_trace("\n".join(edited)))
        assert result.verdict == "edited"
        assert result.says.startswith("This trace was edited.")


def test_the_goal_in_a_trace_is_ignored():
    puzzle = two_leaders()
    script = puzzle.script_for("Ada").replace("goal=two_leaders", 'goal="leaders = 1"')
    assert judge(puzzle, "Ada", script + "step 5").verdict == "not_reached"


def test_long_runs_that_differ_only_in_names_share_a_fingerprint():
    detour = "cut S1-S2; heal S2-S1; partition S1 S3 | S2 S4 S5; heal; "
    long, other, short = two_leaders(detour + SOLUTION), two_leaders(f"{detour}heal; {SOLUTION}"), two_leaders()

    def fingerprints(puzzle):
        students = [f"student {number}" for number in range(8)]
        return {
            judge(puzzle, each, puzzle.script_for(each) + solution_of(puzzle, each)).fingerprint for each in students
        }

    assert fingerprints(short) == {""}
    assert len(fingerprints(long)) == 1
    assert len(fingerprints(long) | fingerprints(other) | {""}) == 3


@pytest.mark.parametrize(
    ("script", "says"),
    [
        (LED, "no line that starts with the word puzzle"),
        (f'{LED}\npuzzle "Try." goal=two_leaders', "no solution"),
        (f'{LED}\npuzzle "" goal=two_leaders\n{SOLUTION}', "needs a task"),
        (f'{LED}\npuzzle "Try." goal=two_leaders\ncrash S1; timeout S2; settle', "S1 no longer led"),
        (f'{LED}; {SOLUTION}\npuzzle "Try." goal=two_leaders\ncrash S5', "already reached"),
        (f'{LED}; isolate S1; timeout S2\npuzzle "Try." goal=two_leaders\ncrash S5; settle', "by waiting"),
        (f'{LED}\npuzzle "Try." goal=two_leaders\nisolate S2; force S2; timeout S2', "force a new cluster"),
        (f'{LED}\npuzzle "Try." goal=two_leaders moves=timeout\n{SOLUTION}', "Allow students to cut a server off"),
        (f'{LED}\npuzzle "Try." goal=two_leaders\n{SOLUTION}; expect leaders = 3', "Line 4"),
        (f'{LED}\npuzzle "Try." goal=two_leaders student="Ada"\n{SOLUTION}', "one student's variation"),
        ('cluster S1 S2 S3\npuzzle "Try." goal=two_leaders\nrun 80000s', f"within {MAX_EVENTS:,} events"),
        (f'{LED}\npuzzle "Try." goal=two_leader', "two_leaders"),
        (f'{LED}; isolate S1; set timers=auto\npuzzle "Try." goal=two_leaders\ntimeout S2; run 1s', "by waiting"),
        (f'{LED}\npuzzle "Try." goal="refused.already_up"\ncrash S2; restart S1', "isn't part of the run"),
    ],
)
def test_a_puzzle_that_cannot_be_set_is_refused_with_the_reason(script, says):
    with pytest.raises(PuzzleError, match=says):
        read_puzzle(script)


def test_an_author_is_offered_what_the_run_has_done():
    script = f"{LED}; client c1 put x 1; settle; {SOLUTION}; heal; heartbeat S2; settle"
    start = suggest_start(script)
    assert start == run_silently(parse(f"{LED}; client c1 put x 1; settle")).branch.last_position
    offered = offer(script, start)
    assert (list(offered.goals), offered.moves) == (["two_leaders"], ("heal", "isolate", "timeout", "heartbeat"))
    assert offer(script, 5).start == 1
    puzzle = make_puzzle(script, start, PuzzleTerms("Two\nleaders.", "two_leaders", ()), "Mine")
    assert (puzzle.title, puzzle.terms.task, puzzle.terms.moves) == ("Mine", "Two leaders.", ("isolate", "timeout"))
    assert len(puzzle.terms.variations) == 200
    assert few(puzzle.text.replace(" variations=1..200", "")).terms == replace(
        puzzle.terms, variations=(*range(1, 13),)
    )


def test_scripts_and_traces_carry_the_puzzle():
    options = 'moves=isolate,timeout points=0 explain="Why \\"two\\"?" explain_points=7 variations=1..3,9'
    script = parse(f'{LED}\npuzzle "Try." goal="LEADERS>=2" {options}\n{SOLUTION}')
    assert parse(format_script(script)) == script
    outcome = run_silently(script)
    notebook, timeline, branch = outcome.session.notebook, outcome.session.timeline, outcome.branch
    assert notebook.puzzle == PuzzleTerms(
        "Try.", "leaders >= 2", ("isolate", "timeout"), 'Why "two"?', 0, 7, (1, 2, 3, 9)
    )
    exported = script_text(
        timeline.scenario, timeline.steps(branch), timeline.recorded(branch), branch.now_us, notebook
    )
    text = trace_text(exported)
    assert read_trace(text).notebook == notebook
    with pytest.raises(TraceError, match="puzzle"):
        read_trace(text.replace("puzzle \\", "riddle \\"))


@pytest.mark.parametrize(
    "options",
    ["", "goal=x=", "goal=stale_read moves=fly", "goal=stale_read variations=0", "goal=stale_read explain_points=1"],
)
def test_a_wrong_puzzle_line_is_a_script_error(options):
    with pytest.raises(ScriptError):
        parse(f'{LED}\npuzzle "Try." {options}')


def test_every_action_is_a_kind_of_move():
    assert {form.verb for form in FORMS} == MOVES.keys() - {"lease_read", "local_read", "variant"}


@pytest.mark.parametrize(("solution", "code"), [(SOLUTION, 0), ("crash S1; timeout S2; settle", 1)])
def test_the_command_checks_a_solution(tmp_path, capsys, solution, code):
    file = tmp_path / "two.puzzle.raft"
    file.write_text(f'{LED}\npuzzle "Try." goal=two_leaders variations=1..3\n{solution}')
    assert main(["run", str(file)]) == code
    assert ("puzzle failed: The solution doesn't reach" if code else "in 3 variations.") in capsys.readouterr().out
    assert main(["run", str(file), "--json"]) == code
    assert json.loads(capsys.readouterr().out)["puzzle"]["passed"] is (not code)


def test_a_goal_within_a_partial_settle_is_proved():
    assert len(two_leaders("isolate S1; timeout S2; settle 9").terms.variations) == 12


def test_listed_variations_are_proved_within_the_budget():
    script = 'cluster S1 S2 S3\npuzzle "Try." goal="events > 1500 and cuts = 1" variations=1..200\ncut S1-S2; step 1500'
    assert read_puzzle(script).terms.variations == tuple(range(1, FEWEST_TRIES + 1))
