"""Every form and every fault of `find-the-bug` is run, and must behave like Raft or like the fault's variant."""

import json
import shutil
import subprocess
from dataclasses import replace
from pathlib import Path
from string import Template

import pytest

from raft_core.explore.seeded_random import SeededRandom
from raft_core.practice.listings import elections, replication
from raft_core.practice.listings.languages import FIELD_NAMES
from raft_core.practice.listings.listing import Handler, Listing
from raft_core.practice.problems.find_the_bug import FindTheBug
from tests.practice.listing_runs import CASES, cases_of, encode, expected_results, method_name, run_python

HANDLERS = [each for module in (elections, replication) for each in vars(module).values() if isinstance(each, Handler)]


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
        ((number, line),) = [(number, line) for number, line in enumerate(listing.lines(), 1) if line.can_fix]
        assert not line.is_wrong
        verdict = FindTheBug(listing).judge({"answer": number})
        assert verdict.correct
        assert verdict.explanation[1].startswith(f"Line {number} counts too")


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
