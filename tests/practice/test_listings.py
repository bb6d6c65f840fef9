"""Every form and every fault of `find-the-bug` is run, and must behave like Raft or like the fault's variant."""

import json
import shutil
import subprocess
from dataclasses import replace
from pathlib import Path
from string import Template

import pytest

from raft_core import parse
from raft_core.explore.seeded_random import SeededRandom
from raft_core.practice import ProblemKey, pose
from raft_core.practice.listings import elections, replication
from raft_core.practice.listings.languages import FIELD_NAMES
from raft_core.practice.listings.listing import Handler, Listing
from raft_core.practice.problems.find_the_bug import FindTheBug
from raft_core.practice.reactions import rules_of
from raft_core.script.run import run_silently
from raft_core.sim.world import World
from tests.practice.listing_repairs import find_repair
from tests.practice.listing_runs import CASES, cases_of, encode, expected_results, method_name, run_python

HANDLERS = [each for module in (elections, replication) for each in vars(module).values() if isinstance(each, Handler)]
INPUTS = {
    "on_request_vote": ("RequestVote",),
    "on_election_timeout": ("NoneType",),
    "on_vote_reply": ("RequestVoteReply",),
    "on_append_entries": ("AppendEntries",),
    "store_entries": ("AppendEntries",),
    "on_append_reply": ("AppendEntriesReply",),
    # Its note says that elections need as many servers.
    "advance_commit_index": ("AppendEntriesReply", "RequestVoteReply"),
}
"""The types of the simulator's inputs for which each handler runs."""


def every_listing(language):
    """Yield each form of each step, correct and with each of its faults. The other steps and the names vary."""
    random = SeededRandom(1)
    for handler in HANDLERS:
        for step in handler.steps:
            for form in step.forms:
                for fault in (None, *form.faults):
                    drawn = Listing.draw(random, handler)
                    forms = [(each, form if each is step else chosen) for each, chosen in drawn.forms]
                    yield replace(drawn, language=language, forms=forms, fault=fault)


def code_of(listing):
    return "\n".join(line.text for line in listing.lines())


def check(listing, results):
    variant = listing.fault.misconception.variant if listing.fault else ""
    expected = expected_results(listing.handler, variant)
    for case, result, wanted in zip(cases_of(listing.handler), results, expected, strict=True):
        assert result == wanted, f"{variant or 'Raft'} differs on {case}:\n{code_of(listing)}"


@pytest.mark.parametrize("handler", HANDLERS, ids=method_name)
@pytest.mark.slow
def test_cases_tell_each_fault_from_raft_and_show_me_has_a_run(handler):
    for misconception in handler.misconceptions:
        assert expected_results(handler, misconception.variant) != expected_results(handler, ""), misconception.name
        assert f"variant={misconception.variant}" in misconception.harm.script


@pytest.mark.slow
def test_python_listings_behave_like_the_engine():
    for listing in every_listing("python"):
        check(listing, run_python(listing))
        assert any(line.is_wrong for line in listing.lines()) == (listing.fault is not None)


def test_other_line_that_can_fix_a_fault_is_accepted():
    listings = [each for each in every_listing("python") if each.fault and each.fault.also_at]
    assert listings
    for listing in listings:
        others = [number for number, line in enumerate(listing.lines(), 1) if line.can_fix]
        assert len(others) >= len(listing.fault.also_at)
        for number in others:
            verdict = FindTheBug(listing).judge({"answer": number})
            assert verdict.correct
            assert any(each.startswith(f"Line {number} counts too") for each in verdict.explanation)


@pytest.mark.slow
def test_every_line_in_which_a_small_change_repairs_the_code_is_accepted():
    missed = {}
    for listing in (each for each in every_listing("python") if each.fault):
        if listing.fault.misconception in listing.handler.harmless:
            continue
        problem, lines = FindTheBug(listing), listing.lines()
        step = next(line.step for line in lines if line.is_wrong)
        for number, line in enumerate(lines, 1):
            if line.step is step and not problem.is_correct({"answer": number}):
                missed |= {line.text: repair} if (repair := find_repair(listing, number)) else {}
    assert missed == {}


@pytest.mark.parametrize("handler", HANDLERS, ids=method_name)
@pytest.mark.plain
def test_every_planted_bug_does_harm_if_only_its_handler_has_it(handler, monkeypatch):
    def expectations_hold(script, inputs):
        def react(world, server, handle, cause):
            world.rules = rules_of(",".join(world.settings.variant) if type(cause).__name__ in inputs else "")
            world._reaction = None
            original(world, server, handle, cause)

        monkeypatch.setattr(World, "react", react)
        return run_silently(parse(script)).passed

    original = World.react
    for misconception in set(handler.misconceptions) - set(handler.harmless):
        script = handler.harm(misconception).script
        assert expectations_hold(script, INPUTS[method_name(handler)]), misconception.name
        assert not expectations_hold(script, ()), misconception.name


def test_harmless_changes_are_not_planted():
    listings = [each.listing for seed in range(40) for each in pose(ProblemKey("find-the-bug", 2, seed)).problems]
    planted = {(method_name(each.handler), each.fault.misconception.name) for each in listings if each.fault}
    assert not planted & {("on_election_timeout", "votes-before-fsync"), ("on_append_entries", "keeps-old-vote")}


def test_a_right_line_that_looks_wrong_is_explained_without_a_misconception():
    blamed = [
        FindTheBug(listing).judge({"answer": number})
        for listing in every_listing("python")
        for number, line in enumerate(listing.lines(), 1)
        if "self.size" in line.text and not (line.is_wrong or line.can_fix)
    ]
    assert {verdict.misconception for verdict in blamed} == {None}
    assert all("3 of 4" in verdict.explanation[1] for verdict in blamed)
    assert any("leaves out the leader" in verdict.explanation[1] for verdict in blamed)


def rust_program(listings):
    """Return one program that runs all listings. A trait for each lets methods of the same name coexist."""
    server = Template(Path(__file__).with_name("listing_server.rs").read_text(encoding="utf-8"))
    parts = [f"mod names_{at} {{\n{server.substitute(names)}}}" for at, names in enumerate(FIELD_NAMES)]
    for handler in HANDLERS:
        cases = "\n".join(" ".join(map(str, encode(case))) for case in cases_of(handler))
        parts.append(f'const {method_name(handler).upper()}: &str = "{cases}";')
    for number, listing in enumerate(listings):
        names = next(at for at, names in enumerate(FIELD_NAMES) if names.items() <= listing.names.items())
        code, name = code_of(listing), method_name(listing.handler)
        signature = code.partition(" {")[0]
        arguments = "server, message" if "," in signature else "server"
        parts.append(
            f"mod listing_{number} {{ use crate::names_{names}::*;\n"
            f"trait Listing {{ {signature}; }}\nimpl Listing for Server {{\n{code}\n}}\n"
            f"pub fn main() {{ run(crate::{name.upper()}, |server, message| Listing::{name}({arguments})); }} }}"
        )
    calls = "".join(f"listing_{number}::main();" for number in range(len(listings)))
    return "\n".join([*parts, f"fn main() {{ {calls} }}"])


@pytest.mark.slow
def test_rust_listings_compile_and_behave_like_the_engine(tmp_path):
    if shutil.which("rustc") is None:
        pytest.skip("THE RUST LISTINGS ARE NOT TESTED: there is no rustc here")
    listings = list(every_listing("rust"))
    (tmp_path / "listings.rs").write_text(rust_program(listings), encoding="utf-8")
    command = ["rustc", "--edition=2021", "-Awarnings", "-Ccodegen-units=1", "listings.rs"]
    compiled = subprocess.run(command, cwd=tmp_path, capture_output=True, text=True, check=False)
    assert compiled.returncode == 0, compiled.stderr
    lines = subprocess.run([tmp_path / "listings"], capture_output=True, text=True, check=True).stdout.splitlines()
    for number, listing in enumerate(listings):
        check(listing, [json.loads(line) for line in lines[number * CASES : (number + 1) * CASES]])
