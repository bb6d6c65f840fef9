"""Every directive, setting and name in the script reference is run."""

import re
from itertools import product

import pytest

from raft_core import parse, run
from raft_core.script.forms import FORMS, OPERATIONS
from tools.environment import ROOT

REFERENCE = (ROOT / "docs" / "reference" / "script.md").read_text(encoding="utf-8")
CLUSTER = "cluster S1 S2 S3 leader_stickiness=on\ntimeout S1; run 400ms; client c1 put x 1; run 100ms; heartbeat S1\n"
EXAMPLES = {"TYPE": "AppendEntries", "N": "3", "PREDICATE": "S1.up", "PROPERTY": "log_matching", "KEY": "heartbeat"}
EXAMPLES["RULE"] = "no_such_message"


def section(title):
    return re.search(rf"^##+ {title}\n(.*?)(?=^##|\Z)", REFERENCE, re.MULTILINE | re.DOTALL)[1]


def quoted(text):
    """Return the pieces of code in a text, with and without each optional part, and with examples for placeholders."""
    found = []
    for code in re.findall(r"`([^`]+)`", text.replace("\\|", "|")):
        parts = re.split(r"\[(.*?)\]", re.sub(r"\b[A-Z]+\b", lambda word: EXAMPLES.get(word[0], word[0]), code))
        choices = [("", part) if at % 2 else (part,) for at, part in enumerate(parts)]
        found += [" ".join("".join(choice).split()) for choice in product(*choices)]
    return found


def rows(title):
    """Return the cells of each row of a section's tables that begins with code."""
    return [re.split(r" \| ", line[2:]) for line in section(title).splitlines() if line.startswith("| `")]


def first_column(title):
    return [code for row in rows(title) for code in quoted(row[0])]


def run_lines(lines):
    outcome = run(parse(CLUSTER + lines))
    assert outcome.passed, outcome.failure
    return outcome


def list_actions():
    clients = [f"client c1 {each}" for each in first_column("Clients") if each.split()[0] in OPERATIONS]
    reads = [f"client c1 get x read={each}" for each in first_column("Clients") if each.isalpha()]
    changes = first_column("Membership")
    asked = [f"{each} to=S1" for each in (*clients, *reads, *changes, "transfer S2") if not each.startswith("force")]
    messages = [each for each in quoted(section("Messages")) if "S1>S2" in each]
    return [*first_column("Actions"), *messages, *clients, *reads, *changes, *asked]


def test_the_reference_has_every_verb():
    assert {line.split()[0] for line in list_actions()} | {"set"} == {form.verb for form in FORMS}


@pytest.mark.parametrize("line", list_actions())
def test_an_action_is_carried_out_or_refused_for_the_state_of_the_cluster(line):
    before = {"restart": "crash S1", "wipe": "crash S1", "resume": "pause S1", "promote": "add S4 as=learner; run 1s"}
    before["timeout"] = "crash S1; restart S1"
    outcome = run_lines(f"{before.get(line.split()[0], '')}\n{line}")
    assert bool(outcome.refused) == line.endswith("id=42")


def test_every_setting_takes_its_default():
    defaults = {key: row[1] for row in rows("Setup") for key in quoted(row[0])} | {"edition": "3"}
    stated = " ".join(f"{key}={value}" for key, value in defaults.items())
    assert parse(f"cluster S1 S2 S3 {stated}").scenario == parse("cluster S1 S2 S3").scenario
    fixed = ["edition", *quoted(re.search(r"in a running cluster, except (.*)", section("Setup"))[1])]
    run_lines("\n".join(f"set {key}={value}" for key, value in defaults.items() if key not in fixed))


def test_every_example_of_a_set_up_runs():
    [block] = re.findall(r"```text\n(.*?)```", section("Setup"), re.DOTALL)
    more = ["server S2 election_timeout=170ms", "server S3 term=3 snapshot=5@3 log=3 down"]
    assert run(parse("\n".join([block, *more, "run 1s"]))).passed
    assert run(parse("cluster S1 S2 S3 learners=S4,S5\nrun 1s")).passed


@pytest.mark.parametrize("code", first_column("Running and checking"))
def test_a_check_or_a_name_is_evaluated(code):
    verb = code.split()[0]
    if verb in ("step", "run", "settle", "expect", "always", "never", "show"):
        run_lines(code.replace("never", "never not"))
    elif "." in code:
        name = f"S1{code}" if code.startswith(".") else code
        run_lines(f"expect {name} = {name}")
    elif code in ("converged", "quiet", "idle", "refused", "stalled", "stuck_while_idle"):
        run_lines(f"expect {code} or not {code}")
    else:
        run_lines(f"expect {code} = none or {code} != none")
