"""Linearizability tests: known histories, and random ones compared with a brute-force search."""

from __future__ import annotations

import random
from collections.abc import Sequence
from functools import cache
from itertools import permutations

import pytest
from hypothesis import example, given, settings
from hypothesis import strategies as st

from app.checking.histories.history import FileHistory
from app.checking.histories.reasons import explain_result
from raft_core.check import PENDING, Call, linearizable
from raft_core.check.counterexample import Counterexample, shrink
from raft_core.check.history import apply_command
from raft_core.check.linearizability import find_order, search_keys
from raft_core.check.linearizability_search import UNTOUCHED
from raft_core.machine import Command, Result


def call(op, value, invoked, completed, result=None, key="x", expected=None) -> Call:
    return Call("c1", Command(op, key, value, expected), invoked, completed, result)


def test_empty_history_is_linearizable() -> None:
    assert linearizable([]) == "yes"


def test_read_after_write_sees_the_new_value() -> None:
    assert linearizable([call("put", "1", 0, 1), call("get", None, 2, 3, "1")]) == "yes"
    assert linearizable([call("put", "1", 0, 1), call("get", None, 2, 3, None)]) == "no"


def test_read_during_write_may_see_either_value() -> None:
    for seen in (None, "1"):
        assert linearizable([call("put", "1", 0, 5), call("get", None, 2, 3, seen)]) == "yes"


def test_equal_times_are_concurrent() -> None:
    assert linearizable([call("put", "1", 0, 2), call("get", None, 2, 3, None)]) == "yes"


def test_later_read_cannot_see_an_older_value() -> None:
    history = [call("put", "1", 0, 9), call("get", None, 1, 2, "1"), call("get", None, 3, 4, None)]
    assert linearizable(history) == "no"


def test_unknown_outcome_may_take_effect_late_or_never() -> None:
    lost = call("put", "1", 0, PENDING)
    assert linearizable([lost]) == "yes"
    assert linearizable([lost, call("get", None, 5, 6, None), call("get", None, 7, 8, "1")]) == "yes"
    assert linearizable([lost, call("get", None, 5, 6, "1"), call("get", None, 7, 8, None)]) == "no"


def test_duplicate_execution_is_detected() -> None:
    assert linearizable([call("append", "a", 0, 1), call("get", None, 2, 3, "aa")]) == "no"


def test_compare_and_set_result_must_match_the_value() -> None:
    first = call("put", "1", 0, 1)
    assert linearizable([first, call("cas", "2", 2, 3, True, expected="1"), call("get", None, 4, 5, "2")]) == "yes"
    assert linearizable([first, call("cas", "2", 2, 3, True, expected="0")]) == "no"
    assert linearizable([first, call("cas", "2", 2, 3, False, expected="0"), call("get", None, 4, 5, "1")]) == "yes"


def test_keys_are_independent_and_may_have_initial_values() -> None:
    reads = [call("get", None, 0, 1, "old"), call("get", None, 2, 3, None, key="y")]
    assert linearizable(reads, {"x": "old"}) == "yes"
    assert linearizable(reads) == "no"


def test_exhausted_or_stopped_search_returns_unknown() -> None:
    # Only trying every subset shows that strings of even lengths never add up to an odd length.
    crowd = [call("append", "aa" * number, 0, PENDING) for number in range(1, 15)]
    history = [*crowd, call("get", None, 200, 201, "a" * 101)]
    assert linearizable(history, budget=500) == "unknown"
    assert linearizable(history, stop=lambda: True) == "unknown"


def test_hard_key_does_not_hide_a_violation_in_another() -> None:
    hard = [call("append", "aa" * number, 0, PENDING, key="a") for number in range(1, 40)]
    hard.append(call("get", None, 200, 201, "a" * 701, key="a"))
    stale = [call("put", "1", 0, 1, key="b"), call("get", None, 2, 3, None, key="b")]
    assert search_keys(hard, budget=2_000) == ("unknown", ["a"])
    assert search_keys(hard + stale, budget=2**62) == ("no", ["b"])


def test_equal_pending_writes_are_interchangeable() -> None:
    history = [call("put", value, 0, PENDING) for value in "ab" for _ in range(20)]
    history += [call("get", None, 10 * turn, 10 * turn + 1, "ab"[turn % 2]) for turn in range(1, 42)]
    assert linearizable(history[:-1], budget=100) == "yes"
    assert linearizable(history, budget=100) == "no"


def test_ten_thousand_sequential_operations_are_checked() -> None:
    history = []
    for number in range(5_000):
        history += [call("put", str(number), 4 * number, 4 * number + 1)]
        history += [call("get", None, 4 * number + 2, 4 * number + 3, str(number))]
    assert linearizable(history) == "yes"


def crowded(writes: str) -> list[Call]:
    """Return a linearizable history of 1,000 overlapping operations by twenty clients on one key."""
    value, history = None, []
    for place in range(1_000):
        # About twenty operations overlap at any time.
        begin, end = 10 * place - 7 * (place % 13), 10 * place + 9 * (place % 11)
        if place % 2:
            history.append(call("get", None, begin, end, value))
        else:
            command = Command(writes, "x", f"{place % 17},")
            value = apply_command(command, value)[0]
            history.append(call(writes, command.value, begin, end))
    return history


@pytest.mark.parametrize("writes", ["put", "append"])
def test_twenty_clients_on_one_key_stay_within_budget(writes: str) -> None:
    history = crowded(writes)
    assert linearizable(history, budget=20_000) == "yes"
    impossible = call("get", None, 2_000, 2_001, "no")
    some = [*history[:60], impossible]
    assert linearizable(some, budget=20_000) == "no"
    assert impossible in shrink(some).calls


@st.composite
def histories(draw: st.DrawFn) -> list[Call]:
    """Generate up to six operations on one key. With only two values, about half the histories are linearizable."""
    calls = []
    for _ in range(draw(st.integers(1, 6))):
        op = draw(st.sampled_from(["put", "append", "delete", "cas", "fence", "get", "get"]))
        value = draw(st.sampled_from("ab")) if op in ("put", "append", "cas") else None
        value = draw(st.sampled_from(["1:a", "2:a"])) if op == "fence" else value
        expected = draw(st.sampled_from("ab")) if op == "cas" else None
        invoked = draw(st.integers(0, 12))
        completed = draw(st.one_of(st.just(PENDING), st.integers(invoked, 14)))
        result: Result = None
        if completed != PENDING and op == "get":
            result = draw(st.sampled_from([None, "a", "b", "ab", "1:a", "2:a"]))
        elif completed != PENDING and op in ("cas", "fence"):
            result = draw(st.booleans())
        calls.append(call(op, value, invoked, completed, result, expected=expected))
    return calls


def brute_force(calls: Sequence[Call]) -> bool:
    """Test linearizability by trying every order of every subset of the pending operations."""
    pending = [one for one in calls if one.completed == PENDING]
    done = [one for one in calls if one.completed != PENDING]
    for chosen in range(2 ** len(pending)):
        happened = [*done, *[one for place, one in enumerate(pending) if chosen >> place & 1]]
        if any(explains(order) for order in permutations(happened)):
            return True
    return False


def explains(order: Sequence[Call]) -> bool:
    """Return whether an order respects the times of its operations and gives their results."""
    values: dict[str, str | None] = {}
    for place, one in enumerate(order):
        if any(later.completed != PENDING and later.completed < one.invoked for later in order[place + 1 :]):
            return False
        values[one.command.key], result = apply_command(one.command, values.get(one.command.key))
        if one.completed != PENDING and result != one.result:
            return False
    return True


def incremental_verdict(calls: Sequence[Call]) -> str:
    """Return the verdict of the incremental search, feeding it invocations before completions of the same time."""
    events = [(one.invoked, 0, number) for number, one in enumerate(calls)]
    for number, one in enumerate(calls):
        # Every second operation that never completes times out.
        if one.completed != PENDING or number % 2:
            events.append((one.invoked + 3 if one.completed == PENDING else one.completed, 1, number))
    search = UNTOUCHED
    for _, is_end, number in sorted(events):
        one = calls[number]
        if not is_end:
            search = search.invoked(number, one.command)
        elif one.completed == PENDING:
            search = search.given_up(number)
        else:
            search = search.completed(number, one.result)
    return search.verdict


@pytest.mark.slow
@settings(max_examples=300)
@given(histories())
@example([call("put", "a", 0, PENDING), call("get", None, 1, 1, "a"), call("get", None, 1, 2, None)])
def test_both_searches_agree_with_brute_force(calls: list[Call]) -> None:
    expected = "yes" if brute_force(calls) else "no"
    assert linearizable(calls) == expected
    assert incremental_verdict(calls) == expected


def random_history(draw: random.Random) -> list[Call]:
    """Return up to 14 operations of a correct register with lost requests and responses, and perhaps a wrong result."""
    ops = draw.choice([["put", "cas"], ["put", "append"], ["put", "delete"], ["put", "append", "delete", "cas"]])
    keeps_failed_cas, value, calls = draw.random() < 0.3, None, []
    for place in range(draw.randint(3, 14)):
        op = draw.choice([*ops, "get", "get"])
        written = draw.choice(["a", "b", "ab", ""]) if op in ("put", "append", "cas") else None
        expected = draw.choice([value, None, "a", "b"]) if op == "cas" else None
        after, result = apply_command(Command(op, "x", written, expected), value)
        is_pending = draw.random() < 0.2
        if not is_pending or draw.random() < 0.6:
            value = after
        if op == "get" and draw.random() < 0.25:
            result = draw.choice([None, "a", "b", "ab", "ba"])
        begin, end = 20 + 3 * place - draw.randint(0, 6), 20 + 3 * place + draw.randint(0, 6)
        if is_pending:
            calls.append(call(op, written, begin, PENDING, expected=expected))
        elif result is not False or keeps_failed_cas:
            calls.append(call(op, written, begin, end, result, expected=expected))
    return calls


def exhaustive(calls: Sequence[Call], initial: str | None = None) -> bool:
    """Test linearizability by a search without any shortcut."""

    @cache
    def search(left: frozenset[Call], value: str | None) -> bool:
        ends = [one.completed for one in left if one.completed != PENDING]
        for one in left if ends else ():
            after, result = apply_command(one.command, value)
            is_valid = one.invoked <= min(ends) and (one.completed == PENDING or result == one.result)
            if is_valid and search(left - {one}, after):
                return True
        return not ends

    return search(frozenset(calls), initial)


@pytest.mark.slow
def test_shortcuts_change_no_verdict_and_counterexamples_are_valid() -> None:
    draw, violations, explained = random.Random(1), 0, 0  # noqa: S311 - test data
    for _ in range(1_500):
        calls = random_history(draw)
        is_linearizable = exhaustive(calls)
        assert linearizable(calls) == ("yes" if is_linearizable else "no")
        if not is_linearizable:
            violations += 1
            found = shrink(calls)
            assert set(found.calls) <= set(calls)
            assert not exhaustive(found.calls)
            assert found.impossible in found.calls
            explained += bool(explain_result(found, FileHistory(calls)))
        # Only a result that is impossible gets a reason.
        for each in calls if is_linearizable else ():
            if each.completed != PENDING:
                assert not explain_result(Counterexample(calls, each, False), FileHistory(calls))
    assert 200 < violations < 1_300
    assert explained > violations / 2


@pytest.mark.slow
def test_order_of_a_linearizable_history_is_valid() -> None:
    draw, orders = random.Random(2), 0  # noqa: S311 - test data
    for _ in range(1_500):
        calls = random_history(draw) + [call("put", "1", start, start + 4, key="y") for start in (50, 20, 35)]
        order = find_order(calls)
        assert (order is not None) == (linearizable(calls) == "yes")
        if order is None:
            continue
        orders += 1
        assert len(set(order)) == len(order)
        assert {one for one in calls if one.completed != PENDING} <= set(order)
        assert explains(order)
    assert orders > 200


def test_long_beginning_is_left_out_if_no_initial_value_helps() -> None:
    turns = [("held", "free"), ("free", "held")] * 50 + [("held", "free")] * 2
    calls = [call("cas", new, 2 * at, 2 * at + 1, True, expected=old) for at, (new, old) in enumerate(turns)]
    found = shrink(calls, "free")
    assert (found.calls, found.impossible, found.ignores_initial) == (calls[-2:], calls[-1], True)


def test_interrupted_shrinking_returns_the_whole_history() -> None:
    calls = [call("put", "1", 0, 1), call("put", "2", 2, 3), call("get", None, 4, 5, "1"), call("put", "3", 6, 7)]
    assert shrink(calls, stop=lambda: True).calls == calls


def test_refused_operation_has_no_effect() -> None:
    refused = UNTOUCHED.invoked(1, Command("put", "x", "1")).invoked(2, Command("get", "x"))
    assert refused.refused(1).completed(2, None).verdict == "yes"
    assert refused.refused(1).completed(2, "1").verdict == "no"
    assert refused.completed(2, "1").refused(1).verdict == "no"


def test_many_abandoned_writes_stay_within_the_limit() -> None:
    search = UNTOUCHED
    for number in range(200):
        search = search.invoked(number, Command("put", "x", str(number))).given_up(number)
    search = search.invoked(200, Command("get", "x")).completed(200, "17")
    search = search.invoked(201, Command("get", "x")).completed(201, "17")
    assert search.verdict == "yes"
    assert search.invoked(202, Command("get", "x")).completed(202, "none of them").verdict == "no"


def test_too_many_possibilities_return_unknown() -> None:
    search = UNTOUCHED.invoked(0, Command("get", "x"))
    for number in range(1, 14):
        search = search.invoked(number, Command("append", "x", str(number)))
    assert search.completed(0, "impossible").verdict == "unknown"


@pytest.mark.parametrize(
    ("steps", "reason"),
    [
        ("put a, put b, get a", "b overwrote a before this read began."),
        ("put a, put? b, get b, get a", "b had replaced a before this read began, as an earlier read shows."),
        ("put? a, get a, put b, get a", "b overwrote a before this read began."),
        ("put a, get b", "No operation that may have taken effect wrote b before this read ended."),
        ("append a, append b, get a", "The append of b ended before this read began, but the result lacks it."),
    ],
)
def test_an_impossible_read_gets_its_reason_in_one_sentence(steps: str, reason: str) -> None:
    calls = []
    for place, (op, value) in enumerate(map(str.split, steps.split(", "))):
        written, result = (None, value) if op == "get" else (value, None)
        calls.append(call(op.rstrip("?"), written, 2 * place, PENDING if "?" in op else 2 * place + 1, result))
    assert explain_result(shrink(calls), FileHistory(calls)) == reason
