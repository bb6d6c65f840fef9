"""Tests for reading the histories of Jepsen, Knossos, Maelstrom and Porcupine."""

import os
from pathlib import Path

import pytest

from app.cli import main

PUBLISHED = Path(os.environ.get("ORBITAL_HISTORIES") or Path(__file__).parents[3] / "shared" / "outside")
STALE = [
    "0 :invoke :write 1",
    "0 :ok :write 1",
    "0 :invoke :write 2",
    "0 :ok :write 2",
    "1 :invoke :read nil",
    "1 :ok :read 1",
]


def as_maps(events, tag=""):
    fields = [event.split(" ", 3) for event in events]
    return [f"{tag}{{:process {process}, :type {kind}, :f {f}, :value {value}}}" for process, kind, f, value in fields]


def as_log(events, prefix=""):
    return [prefix + "\t".join(event.split(" ", 3)) for event in events]


FORMS = {
    "maps": lambda events: as_maps(events),
    "vector": lambda events: ["; a comment", "[", *as_maps(events), "]"],
    "list": lambda events: ["(" + " ".join(as_maps(events)) + ")"],
    "records": lambda events: as_maps(events, "#jepsen.history.Op"),
    "history.txt": lambda events: as_log(events),
    "old log": lambda events: as_log(events, "INFO  jepsen.util - "),
    "log": lambda events: [
        "Running test",
        *as_log(events, "2021-02-26 23:39:01,300{GMT}\tINFO\t[jepsen worker 1] jepsen.util: "),
    ],
}


@pytest.mark.parametrize("form", FORMS)
def test_every_form_gives_the_same_verdicts(check, form):
    nemesis = ':nemesis :info :start "Cut off {:n1 #{:n2}}"'
    assert check(FORMS[form]([nemesis, *STALE])) == 1
    assert check(FORMS[form]([nemesis, *STALE[:-1], "1 :ok :read 2"])) == 0


def test_output_matches_the_docs(check, capsys):
    check(STALE)
    assert capsys.readouterr().out in (Path(__file__).parents[2] / "docs/students/histories.md").read_text(
        encoding="utf-8"
    )


@pytest.mark.parametrize(
    ("outcome", "status"), [(["0 :fail :write 1"], 1), (["0 :info :write :timed-out"], 0), ([], 0)]
)
@pytest.mark.parametrize("form", ["maps", "log"])
def test_failed_write_never_happens_and_unknown_write_may_happen_late(check, form, outcome, status):
    reads = ["1 :invoke :read nil", "1 :ok :read nil", "1 :invoke :read nil", "1 :ok :read 1"]
    assert check(FORMS[form](["0 :invoke :write 1", *outcome, *reads])) == status


def test_failed_cas_says_nothing_about_the_value(check, capsys):
    assert check(as_maps([*STALE[:2], "1 :invoke :cas [1 2]", "1 :fail :cas [1 2]"])) == 0
    assert "failed operations, which had no effect: 1" in capsys.readouterr().out


def test_nil_is_an_empty_register_unless_it_has_an_initial_value(check, capsys):
    events = as_maps([*STALE[:2], "1 :invoke :read nil", "1 :ok :read nil"])
    assert check(events) == 1
    assert check(events, "--initial", "0") == 0
    assert "reads of nil, which match any value" in capsys.readouterr().out


@pytest.mark.parametrize("form", ["maps", "log"])
def test_maelstrom_keys_are_independent(check, form, capsys):
    events = ["0 :invoke :write [0 2]", "0 :ok :write [0 2]", "0 :invoke :cas [0 [2 3]]", "0 :ok :cas [0 [2 3]]"]
    events += ["1 :invoke :read [1 nil]", "1 :ok :read [1 nil]", "1 :invoke :read [0 nil]"]
    assert check(FORMS[form]([*events, "1 :ok :read [0 3]"])) == 0
    assert check(FORMS[form]([*events, "1 :ok :read [0 2]"])) == 1
    assert "operations on '0'" in capsys.readouterr().out


def test_register_may_hold_vectors(check):
    events = ["0 :invoke :write [1 2]", "0 :ok :write [1 2]", "1 :invoke :read nil"]
    assert check(as_maps([*events, "1 :ok :read [1 2]"])) == 0
    assert check(as_maps([*events, "1 :ok :read [1 3]"])) == 1


def test_porcupine_reads_a_missing_key_as_an_empty_string(check):
    events = [
        '0 :invoke :get nil :key "k"',
        '0 :ok :get "" :key "k"',
        '0 :invoke :append "a" :key "k"',
        '0 :ok :append "a" :key "k"',
    ]
    assert check(as_maps(events)) == 0
    assert check(as_maps([*events, *events[:2]])) == 1


def test_lock_cannot_be_acquired_twice(check):
    acquire, release = ([f"0 :invoke :{f} nil", f"0 :ok :{f} nil"] for f in ("acquire", "release"))
    assert check(as_maps([*acquire, *release, *acquire])) == 0
    assert check(as_maps([*acquire, *acquire])) == 1


def test_exceptions_and_objects_in_other_fields_are_ignored(check):
    error = ':timeout, :exception #error {:via [{:at [a.B run "B.java" 3]}]}, :socket #object[java.net.Socket 0x1f "x"]'
    assert check(as_maps(["0 :invoke :write 1", f"0 :info :write 1, :error {error}"])) == 0


@pytest.mark.parametrize(
    ("lines", "says"),
    [
        ([*as_maps(STALE[:2]), "{:process 1, :type :inv"], "history:3: this is not valid EDN"),
        (["[", *as_maps(STALE)], "history: this is not valid EDN"),
        ([*as_maps(STALE[:2]), "{:process 1}"], "event 2: expected a map with :process"),
        (as_maps(STALE[1:]), "event 0: process 0 completes a :write that it did not invoke"),
        (as_log([STALE[0], STALE[2]]), "history:2: process 0 is still running its line 1"),
        (as_log(["0 :invoke :write [1"]), "history:1: found '[1'"),
        (as_maps(["0 :invoke :cas 3"]), "expected [old new]"),
        (as_maps(["0 :invoke :txn [[:r 1 nil]]"]), "only registers, key-value stores and locks"),
        (["; nothing"], "it has no operations"),
    ],
)
def test_invalid_history_is_refused_with_its_place(check, capsys, lines, says):
    assert check(lines) == 2
    assert says in capsys.readouterr().err


@pytest.mark.slow
@pytest.mark.skipif(not PUBLISHED.is_dir(), reason="no published histories: see docs/contributors/testing.md")
def test_published_histories_give_their_published_verdicts():
    published = dict(line.split("\t") for line in (PUBLISHED / "verdicts.tsv").read_text().splitlines()[1:])
    assert len(published) == 229
    derived = (f"derived/{name}.jsonl" for name in ("c50-bad", "c50-bad-key8", "etcd_057"))
    published |= {name: "1" for name in derived if (PUBLISHED / "derived").is_dir()}
    for name, status in published.items():
        options = ["--initial", "0"] if name.startswith("knossos") else []
        assert main(["check-history", str(PUBLISHED / name), *options]) == int(status), name


def as_json(events):
    fields = [event.replace(":", "").replace("nil", "null").split(" ", 3) for event in events]
    return [f'{{"type":"{kind}","f":"{f}","value":{value},"process":{process}}}' for process, kind, f, value in fields]


@pytest.mark.parametrize("form", [as_json, lambda events: ["[", ",\n".join(as_json(events)), "]"]])
def test_events_as_json_are_read(check, capsys, form):
    assert check(form(['"nemesis" :info :start ["n1"]', *STALE])) == 1
    assert check(form([*STALE[:2], "0 :invoke :cas [1,2]", "0 :ok :cas [1,2]", *STALE[4:5], "1 :ok :read 2"])) == 0
    assert check(form([*STALE, "1 :ok :read }"])) == 2
    assert "this is not valid JSON" in capsys.readouterr().err


def test_order_shows_where_a_write_without_a_response_takes_effect(check, capsys):
    lost = ["2 :invoke :write 3", "2 :info :write 3", "3 :invoke :write 4", "3 :info :write 4"]
    events = as_maps([*lost, *STALE[:2], *STALE[4:], "1 :invoke :read nil", "1 :ok :read 3"])
    assert check(events) == 0
    assert "--order shows one valid order" in capsys.readouterr().out
    assert check(events, "--order") == 0
    assert [" ".join(line.split()) for line in capsys.readouterr().out.splitlines()[4:9]] == [
        "0 put register 1 4 5",
        "1 get register 1 6 7",
        "2 put register 3 unknown 0 ? <- takes effect here",
        "1 get register 3 8 9",
        "(and 1 with an unknown outcome that had no effect in this order)",
    ]


def test_read_of_a_value_that_only_a_failed_write_wrote_is_explained(check, capsys):
    failed = ["2 :invoke :write 9", "2 :fail :write 9"]
    assert check(as_maps([*STALE[:2], *failed, "1 :invoke :read nil", "1 :ok :read 9"])) == 1
    assert "Only an operation marked :fail wrote 9 (event 2)." in capsys.readouterr().out
    assert check(as_maps([*[event.replace("9", "1") for event in failed], *STALE])) == 1
    assert ":fail" not in capsys.readouterr().out


@pytest.mark.parametrize(("error", "is_refusal"), [("[:temporarily-unavailable nil]", True), (":timeout", False)])
@pytest.mark.parametrize(("form", "separator"), [("maps", ", :error "), ("log", "\t")])
def test_definite_refusal_that_took_effect_is_called_a_bug(check, capsys, form, separator, error, is_refusal):
    failed = ["2 :invoke :write 9", f"2 :fail :write 9{separator}{error}"]
    assert check(FORMS[form]([*failed, "1 :invoke :read nil", "1 :ok :read 9"])) == 1
    said = capsys.readouterr().out
    assert "is a bug" in said
    assert (":info" in said) != is_refusal
