"""A failure shows the step and the lines at which a program went wrong, and says nothing that is not so."""

import json
import sys

import pytest

from app.checking.own_raft.in_process import SourceProcesses, starter_file
from app.checking.own_raft.process import Timeouts
from app.checking.own_raft.selection import select
from app.checking.own_raft.source_lines import locate, locate_in_subprocess
from app.checking.own_raft.verdict import heading_of
from app.cli import main
from tests.own_raft import scripts
from tools.raft_mutation import Mutant, find_failure, generate_mutants, judge_step, load_designs

CORRECT = load_designs()["batch"]
TRUNCATE = "del self.log[index - self.last_included_index - 1 :]"
NO_OP = 'self.log.append({"term": self.current_term})'
APPLY = "self.apply(self.last_applied,"
SLIPS = {
    "truncates one late": (
        (TRUNCATE, "del self.log[index - self.last_included_index :]"),
        ("a longer log is not", "differs from index 2 on: terms 1, 1, 2, 4", "del self.log[", False),
    ),
    "truncates without the snapshot": (
        (TRUNCATE, "del self.log[index - 1 :]"),
        ("entries after a snapshot", "log differs from index 4 on", "del self.log[", True),
    ),
    "saves a snapshot without the log": (
        ("self.snapshot_data, log=self.log)", "self.snapshot_data)"),
        ("shortened log", "was asked to take a snapshot. Its log is now empty", "self.save(snapshot_data=", True),
    ),
    "saves no no-op": (
        (f"{NO_OP}\n        self.persist()", NO_OP),
        ("a newer term is kept", "check whether and what this handler saves", NO_OP, False),
    ),
    "stops committing at an old term": (
        ("self.term_at(index) == self.current_term:", "self.term_at(self.commit_index + 1) == self.current_term:"),
        ("commits the older ones", "all entries before it, regardless of their terms", "advance_commit ran", True),
    ),
    "applies no no-op": (
        (APPLY, f'if "command" in self.entry(self.last_applied): {APPLY}'),
        ("reaches everybody", "Index 1 is a no-op. Pass it to apply", "apply", False),
    ),
    "ends every batch at 64": (
        ("first : first + BATCH", "first:BATCH"),
        ("a long log", "entry 65", "entries = self.log[first:BATCH]", True),
    ),
}
"""Each slip's change, and its check, a part of its cause, a line to name, and whether it breaks the check's rule."""


def slipped(right, wrong):
    assert CORRECT.count(right) == 1
    return CORRECT.replace(right, wrong)


def failure(source, check):
    with SourceProcesses(source, Timeouts()) as program:
        return scripts.failure(program, select(None, None, check)[1], shrinks=False)


def printed(folder, capsys, source, *options):
    (folder / "protocol.py").write_text(starter_file("protocol.py"), encoding="utf-8")
    (folder / "my_raft.py").write_text(source, encoding="utf-8")
    assert main(["test", *options, sys.executable, str(folder / "my_raft.py")]) == 1
    return capsys.readouterr().out


@pytest.mark.parametrize("slip", SLIPS)
@pytest.mark.slow
def test_a_slip_leads_to_its_step_and_its_line(slip):
    change, (name, cause, line, breaks_rule) = SLIPS[slip]
    source = slipped(*change)
    check = failure(source, name)
    assert cause in check.cause.says
    assert judge_step(Mutant(slip, CORRECT, source, ""), check) == "right step"
    assert line in "\n".join(text for _, text in locate(source, check.step.inputs, check.step.answer, check.step.what))
    assert bool(check.rule) == breaks_rule
    compared = json.loads(check.log.splitlines()[check.cause.step])["note"]["compared"]
    assert any(row["reference"] not in ("", row["yours"]) for row in compared)


def test_a_disk_that_leaves_open_whether_saving_or_loading_failed_gives_no_cause():
    source = slipped("last_included_index=self.last_included_index, ", "").replace(NO_OP, "pass")
    assert failure(source, "an installed snapshot is saved").cause is None


def test_a_snapshot_term_that_is_not_saved_is_not_blamed_on_loading():
    source = slipped(", last_included_term=self.last_included_term", "")
    says = failure(source, "a restart keeps the last term").cause.says
    assert "what this handler saves" in says
    assert "restarted" not in says


def test_a_snapshot_term_that_is_not_loaded_fails():
    check = failure(slipped('disk.get("last_included_term", 0)', "0"), "a restart keeps the last term")
    assert check.property == "leader_completeness"
    assert "the one that your program loaded is up to index 3 of term 0" in check.cause.says
    assert "granted the vote" not in check.figure_2


def test_a_snapshot_index_that_is_not_loaded_is_not_blamed_on_a_later_handler():
    restores = "self.restore(self.last_included_index, self.snapshot_data)"
    check = failure(slipped(restores, f"{restores}; self.last_included_index = 0"), "the shortened log is on disk")
    assert "the one that your program loaded is none" in check.cause.says
    assert "timer" not in check.figure_2


def test_a_snapshot_of_an_older_term_must_be_refused():
    guard = "def on_install(self, sender, message):\n        if "
    assert "refuses InstallSnapshot" in failure(slipped(guard, f"{guard}False and "), "installs nothing").rule


def test_the_heading_is_what_broke():
    check = failure(slipped(*SLIPS["truncates one late"][0]), "a longer log is not")
    assert heading_of(check) == "log matching is broken"


def test_the_error_for_a_no_op_with_a_command_shows_the_right_format():
    source = slipped(NO_OP, NO_OP.replace("}", ', "command": "no-op"}'))
    assert 'A no-op has no "command", as in {"term": 3}' in failure(source, "somebody leads").says


def test_a_program_behind_another_command_is_not_traced(tmp_path):
    source = slipped(*SLIPS["saves no no-op"][0])
    (tmp_path / "my_raft.py").write_text(source, encoding="utf-8")
    step = failure(source, "a newer term is kept").step
    assert locate_in_subprocess(["nice", "python3", str(tmp_path / "my_raft.py")], step) == []


@pytest.mark.slow
def test_the_terminal_shows_the_step_and_names_the_line(tmp_path, capsys):
    source = slipped(*SLIPS["truncates one late"][0])
    said = printed(tmp_path, capsys, source, "--check", "a longer log is not")
    assert {"input", "before", "changed", "saved", "sent"} < {line[:14].strip() for line in said.splitlines()}
    assert "the paper log: terms 1, 2, 2, 4 at indices 1 to 4" in said
    number = CORRECT[: CORRECT.index(TRUNCATE)].count("\n") + 1
    assert f"my_raft.py:{number}  del self.log[" in said


@pytest.mark.slow
def test_an_exception_is_followed_by_its_message(tmp_path, capsys):
    said = printed(tmp_path, capsys, slipped("self.votes.add(sender)", "1 / 0"), "--only", "talk")
    assert "division by zero\n The server had received from S" in said
    assert '"voteGranted":true}.\n' in said


@pytest.mark.slow
def test_a_sample_of_mechanical_slips_gets_the_right_step():
    mutants = generate_mutants()
    assert len(mutants) > 400
    # These slips in elections and saving fail quickly. Others keep a cluster busy for many seconds.
    for mutant in (mutants[number] for number in (23, 27, 31, 43, 69)):
        outcome, check = find_failure(mutant.source, mutant.stage)
        assert (outcome, judge_step(mutant, check)) == ("caught", "right step"), mutant.name
