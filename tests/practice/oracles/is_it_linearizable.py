"""The lab's own search for a linearization, applied to the picture and to every subset of its reads."""

from itertools import combinations

from raft_core.check.history import PENDING, Call
from raft_core.check.linearizability import linearizable
from raft_core.machine import Command


def is_linearizable(operations):
    def call(each):
        end = each.end - 1 if each.timeout is None else PENDING
        if each.op == "put":
            return Call(each.client, Command("put", "x", str(each.value)), each.start, end, None)
        return Call(each.client, Command("get", "x"), each.start, end, str(each.value))

    return linearizable([call(each) for each in operations], {"x": "0"}) == "yes"


def confirm(problem):
    operations = problem.picture.operations
    writes, reads = ([each for each in operations if each.op == op] for op in ("put", "get"))
    assert problem.solution["answer"] == is_linearizable(operations)
    minimal = []
    for size in range(1, len(reads) + 1):
        for subset in map(set, combinations(reads, size)):
            if not any(smaller < subset for smaller in minimal) and not is_linearizable([*writes, *subset]):
                minimal.append(subset)
    for read in reads:
        assert problem.is_correct({"answer": False, "read": read.client}) == any(read in each for each in minimal)
    if problem.solution["answer"]:
        moments, value = problem.solution["moments"], 0
        assert len(set(moments.values())) == len(operations)
        for each in sorted(operations, key=lambda each: moments[each.client]):
            assert each.start <= moments[each.client] < each.end
            assert each.op == "put" or each.value == value
            value = each.value
