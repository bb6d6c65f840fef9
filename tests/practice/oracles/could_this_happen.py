"""A replay for possible logs, and for impossible ones a search in a model that allows more than Raft does.

In that model, each term's leader appends to one log. Between elections, any server may take any prefix of any log.
"""

from itertools import combinations_with_replacement

from raft_core import parse
from raft_core.script.run import run_silently


def may_be_possible(logs):
    prefixes = {log[:length] for log in logs for length in range(len(log) + 1)}
    for term in {term for log in logs for term in log}:
        starts = {each[:-1] for each in prefixes if each[-1:] == (term,) and each[-2:-1] != (term,)}
        own = starts.pop()
        if starts or max(own, default=0) > term:
            return False
    return all(can_be_elected(prefixes, term, len(logs)) for term in {term for log in logs for term in log})


def can_be_elected(prefixes, term, size):
    [own] = {each[:-1] for each in prefixes if each[-1:] == (term,) and term not in each[:-1]}
    existing = sorted(each for each in prefixes if max(each, default=0) < term)
    for others in combinations_with_replacement(existing, size - 1):
        votes = 1 + sum((log[-1:], len(log)) <= (own[-1:], len(own)) for log in others)
        if 2 * votes > size and all(any(log[: len(each)] == each for log in (own, *others)) for each in existing):
            return True
    return False


def confirm(problem):
    logs = {row.name: row.log for row in problem.picture.rows}
    if not problem.solution["answer"]:
        assert not may_be_possible(list(logs.values()))
        return
    [demonstration] = problem.judge(problem.solution).demonstrations
    assert "variant" not in demonstration.script
    assert "server " not in demonstration.script
    ends = [
        f"{name}.log = {','.join(map(str, log))}" if log else f"{name}.last_index = 0" for name, log in logs.items()
    ]
    assert run_silently(parse(f"{demonstration.script}expect {' and '.join(ends)}")).passed
    last_term = max(max(log, default=0) for log in logs.values())
    assert {sum(term < last_term for term in log) for log in logs.values() if last_term in log} == {
        problem.solution["elected"]
    }
