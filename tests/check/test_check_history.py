"""Tests for `orbital-raft check-history`: exit codes, input errors and minimal counterexamples."""

from __future__ import annotations

import json
from itertools import count
from pathlib import Path
from typing import Any

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from app.checking.histories.history import BadLineError
from app.checking.histories.json_lines import EXAMPLES, read_history
from app.cli import main
from raft_core.check import PENDING, Call, linearizable
from raft_core.check.counterexample import shrink
from raft_core.check.history import apply_command
from raft_core.check.witness import follows_log
from raft_core.log import COMMAND, Entry, Log
from raft_core.machine import Command


def put(value: object, begin: int, end: int | None, client: str = "c1") -> dict[str, Any]:
    return {"client": client, "op": "put", "key": "x", "value": value, "invoke_us": begin, "complete_us": end}


def get(result: object, begin: int, end: int | None, client: str = "c2") -> dict[str, Any]:
    return {"client": client, "op": "get", "key": "x", "result": result, "invoke_us": begin, "complete_us": end}


def test_empty_file_is_rejected(check, capsys):
    assert check([]) == 2
    assert "it has no operations" in capsys.readouterr().err


@pytest.mark.parametrize(("initial", "result"), [("0", 0), ('"0"', "0"), ("blue", "blue"), ("", ""), ("null", None)])
def test_initial_value_is_json_or_else_a_string(check, initial, result):
    assert check([get(result, 0, 1)], "--initial", initial) == 0
    assert check([get("other", 0, 1)], "--initial", initial) == 1


@pytest.mark.parametrize(("result", "hint"), [("", "a missing key is null"), (0, "--initial 0")])
def test_value_that_was_never_written_gets_a_hint(check, capsys, result, hint):
    assert check([get(result, 0, 1)]) == 1
    shown = capsys.readouterr().out
    assert f"get x  {json.dumps(result)}" in " ".join(shown.split()).replace("get x ", "get x  ")
    assert hint in shown


def test_counterexample_shows_real_end_times_and_marks_the_impossible_result(check, capsys):
    lines = [put("a", 0, 1), put("b", 2, 99, "c3"), get("b", 3, 4), get("a", 5, 6)]
    assert check(lines) == 1
    rows = [" ".join(row.split()) for row in capsys.readouterr().out.splitlines()]
    assert "c3 put x b 2 99" in rows
    assert [row for row in rows if "impossible" in row] == ["c2 get x a 5 6 <- impossible"]


@pytest.mark.slow
@pytest.mark.plain
def test_verdict_is_printed_before_shrinking(check, capsys, monkeypatch):
    def shrink_after_verdict(calls, initial, stop):
        assert capsys.readouterr().out.startswith("not linearizable")
        return shrink(calls, initial, lambda: True)

    monkeypatch.setattr("raft_core.check.counterexample.shrink", shrink_after_verdict)
    assert check([put("1", 0, 1), get("2", 2, 3)]) == 1
    assert "put x" in capsys.readouterr().out


def test_equal_times_are_concurrent(check):
    assert check([put("1", 0, 5), get(None, 5, 7)]) == 0
    assert check([put("1", 0, 5), get(None, 6, 7)]) == 1


def test_values_keep_their_type(check):
    for value in (1, "1"):
        assert check([put(value, 0, 5), get(value, 6, 7)]) == 0
    assert check([put(1, 0, 5), get("1", 6, 7)]) == 1


def test_client_may_continue_after_unknown_outcome(check):
    assert check([put("1", 0, None), put("2", 3, 4), get("2", 5, 6), get("1", 7, 8)]) == 0


def test_violation_is_shown_as_minimal_counterexample(check, capsys):
    lines = [put("1", 0, 1), get("1", 2, 3), put("2", 4, 5), get("2", 6, 7), get("1", 8, 9, "c3"), put("3", 10, 11)]
    assert check(lines) == 1
    shown = capsys.readouterr().out
    assert "put x 3" not in shown
    assert shown.count("get x") == 1
    assert "c3" in shown


def test_time_limit_exits_with_status_3(check):
    # Only trying every subset shows that strings of even lengths never add up to an odd length.
    lost = [{**put("aa" * number, 0, None, f"c{number}"), "op": "append"} for number in range(1, 40)]
    assert check([*lost, get("a" * 701, 5, 6, "c99")], "--seconds", "0.2") == 3


@pytest.mark.parametrize(
    ("line", "legal"),
    [
        ("not json", "this is not a JSON object"),
        ("[1]", "one JSON object per line"),
        ("[", "without [ ] around them"),
        ('{"client":"c1"},', "without commas between them"),
        ("{'client':'c1'}", "double quotes"),
        ('{"client":"c1","op":"put","key":"x","value":"1"}', "invoke_us is missing"),
        ('{"client":"c1","op":"swap","key":"x","invoke_us":1}', "put, get, cas, delete, append"),
        ('{"client":1,"op":"get","key":"x","invoke_us":1}', "expected a string"),
        ('{"client":"c1","op":"get","key":"x","invoke_us":1,"complete_us":2}', "no result"),
        ('{"client":"c1","op":"get","key":"x","result":null,"invoke_us":3,"complete_us":2}', "3 or later"),
        ('{"client":"c1","op":"put","key":"x","invoke_us":1,"complete_us":2}', "put needs value"),
        (
            '{"client":"c1","op":"put","key":"x","value":"1","result":"1","invoke_us":1,"complete_us":2}',
            "expected none",
        ),
        ('{"client":"c1","op":"cas","key":"x","value":"1","expected":"2","invoke_us":1,"complete_us":2}', "true or"),
        (
            '{"client":"c1","op":"get","key":"x","value":"1","invoke_us":1}',
            'get has no value; found "1"; what the read returned goes into result',
        ),
        ('{"client":"c1","op":"get","key":"x","invoke_us":1.5}', "whole number"),
        ('{"client":"c1","op":"get","key":"x","invoke_us":1,"when":2}', "invoke_us, complete_us"),
        ('{"client":"c1","op":"append","key":"x","value":3,"invoke_us":1}', "expected a string"),
    ],
)
def test_invalid_line_is_reported_with_number_and_expected_format(check, capsys, line, legal):
    assert check([put("1", 0, 1), line]) == 2
    told = capsys.readouterr().err
    assert "history:2: " in told
    assert legal in told
    (correct,) = read_history(told.partition("A correct line: ")[2])
    if f'"{correct.command.op}"' not in line:
        assert correct.command.op == "get"


def test_overlapping_operations_of_one_client_are_rejected() -> None:
    says = r'^3: c1 begins this at 3 us, and what it does in line 1 ends at 5 us; .* such as "client":"c1-2"$'
    with pytest.raises(BadLineError, match=says):
        read_history("\n\n".join(json.dumps(line) for line in [put("1", 0, 5), put("2", 3, 8)]))


def test_examples_are_linearizable_and_match_the_docs() -> None:
    assert linearizable(read_history("\n".join(EXAMPLES.values()))) == "yes"
    manual = (Path(__file__).parents[2] / "docs/reference/log-formats.md").read_text(encoding="utf-8")
    assert "\n".join(EXAMPLES.values()) in manual


def test_capitalized_keys_and_float_times_are_accepted() -> None:
    go = json.dumps({"Client": "c1", "Op": "Put", "Key": "x", "Value": "1", "Invoke_us": 0.0, "Complete_us": 1e0})
    (call,) = read_history(go)
    assert (call.command.op, call.command.value, call.invoked, call.completed) == ("put", "1", 0, 1)


def test_unicode_line_separators_do_not_split_lines() -> None:
    (call,) = read_history(json.dumps(put("a\u2028b\x85", 0, 1), ensure_ascii=False))
    assert call.command.value == "a\u2028b\x85"


def test_terminal_control_characters_are_escaped(check, capsys):
    assert check([put("1", 0, 1), get("\x1b[2J", 2, 3)]) == 1
    shown = capsys.readouterr().out
    assert "\\u001b[2J" in shown
    assert "\x1b" not in shown


def test_missing_file_exits_with_status_2(tmp_path, capsys):
    assert main(["check-history", str(tmp_path / "none.jsonl")]) == 2
    assert "cannot read" in capsys.readouterr().err


@st.composite
def histories(draw: st.DrawFn) -> tuple[list[Call], Log]:
    """Generate a committed log and its client history, with some read results corrupted."""
    log, calls, value = Log(), [], None
    serials = count(1)
    for index in range(1, draw(st.integers(1, 7)) + 1):
        op = draw(st.sampled_from(["put", "append", "cas", "delete", "get"]))
        word = draw(st.sampled_from(["a", "b"]))
        command = Command(
            op, "x", None if op in ("delete", "get") else word, "a" if op == "cas" else None, "c1", next(serials)
        )
        log.append(Entry(1, COMMAND, command))
        value, result = apply_command(command, value)
        begin = draw(st.integers(max(0, 10 * index - 25), 10 * index))
        end = draw(st.integers(10 * index, 10 * index + 25) | st.just(PENDING))
        if op == "get" and draw(st.booleans()) and end != PENDING:
            result = draw(st.sampled_from([None, "a", "b"]))
        calls.append(Call("c1", command, begin, end, None if end == PENDING else result, index))
    return calls, log


@pytest.mark.slow
@given(histories())
@settings(max_examples=400)
def test_history_that_follows_the_log_is_linearizable(found: tuple[list[Call], Log]) -> None:
    calls, log = found
    if follows_log(calls, log):
        assert linearizable(calls) == "yes"


@pytest.mark.slow
@given(histories())
@settings(max_examples=200)
def test_counterexample_is_not_linearizable_and_needs_every_read(found: tuple[list[Call], Log]) -> None:
    calls, _ = found
    if linearizable(calls) == "no":
        example = shrink(calls)
        assert linearizable(example.calls) == "no"
        # Later operations are shown, but are not part of the contradiction.
        end = example.impossible.completed
        window = [
            call if call.completed <= end else Call(call.client, call.command, call.invoked, PENDING, None)
            for call in example.calls
        ]
        assert linearizable(window) == "no"
        for call in window:
            if call.command.op == "get":
                assert linearizable([other for other in window if other is not call]) == "yes"


def test_follows_log_accepts_only_matching_histories() -> None:
    log = Log()
    first, second = Command("put", "x", "1", None, "c1", 1), Command("put", "x", "2", None, "c2", 1)
    for command in (first, second):
        log.append(Entry(1, COMMAND, command))
    read = Command("get", "x", None, None, "c3", 1)
    calls = [Call("c1", first, 0, 2, None, 1), Call("c2", second, 1, 4, None, 2), Call("c3", read, 5, 6, "2", 2)]
    assert follows_log(calls, log)
    # A read that completed before the write began cannot have seen it.
    assert not follows_log([*calls[:2], Call("c3", read, 0, 0, "2", 2)], log)
    assert not follows_log([*calls[:2], Call("c3", read, 5, 6, "1", 1)], log)
