"""Solves each quick check from its question and picture alone."""

import re
from collections import Counter
from itertools import combinations


def more_than_half(size):
    return next(count for count in range(size + 2) if 2 * count > size)


def last_on(rows, copies):
    return max(index for index in range(9) if sum(len(row.log) >= index for row in rows) >= copies)


def running(rows):
    return [row for row in rows if row.role not in ("crashed", "destroyed")]


def crashes(question, rows):
    return {"needed": more_than_half(len(rows)), "answer": 2 * len(running(rows)) > len(rows)}


def votes(question, rows):
    tally = Counter(row.facts[0].value for row in running(rows))
    winners = [name for name, count in tally.items() if 2 * count > len(rows)]
    return {"needed": more_than_half(len(rows)), "answer": winners[0] if winners else "nobody"}


def appointment(question, rows):
    index = last_on(rows, 3)
    return {"index": index, "answer": [row.name for row in running(rows) if len(row.log) < index]}


def survivor(question, rows):
    acknowledged = set(enumerate(next(row.log for row in rows if row.role)))
    (lost, name), (more, _) = sorted((len(acknowledged - set(enumerate(row.log))), row.name) for row in running(rows))
    assert lost < more
    return {"answer": name, "lost": lost}


def lock(question, rows):
    index, owner = last_on(rows, 2), "free"
    for expected, value in re.findall(r"\) cas p1 (\w+) (\w+)", question)[:index]:
        owner = value if owner == expected else owner
    return {"index": index, "answer": owner}


def etcd(question, rows):
    paper, applied = more_than_half(len(rows) + (1 if "adds" in question else -1)), more_than_half(len(rows))
    up = len(running(rows))
    return {"paper_needs": paper, "etcd_needs": applied, "answer": up >= paper, "etcd": up >= applied}


def rival_changes(question, rows):
    first, second = (re.findall(r"S\d", part) for part in re.findall(r"(?:them|voters) to (.*?)(?:, but|\.)", question))
    needs = more_than_half(len(first)), more_than_half(len(second))
    apart = any(len(set(second) - set(group)) >= needs[1] for group in combinations(first, needs[0]))
    return {"first": needs[0], "second": needs[1], "answer": apart}


def read_index(question, rows):
    leader = next(row for row in rows if row.role)
    commit, first_own = leader.facts[0].value, leader.log.index(int(re.search(r"term (\d)", question)[1])) + 1
    return {"waits": commit < first_own, "answer": max(commit, first_own)}


SOLVERS = {
    "your-first-cluster": crashes,
    "an-election": votes,
    "the-runbook": appointment,
    "the-majority-is-gone": survivor,
    "one-log-three-views": lock,
    "etcd-beside-the-paper": etcd,
    "the-bug-of-2015": rival_changes,
    "before-it-answers": read_index,
}


def confirm(problem):
    assert problem.solution == SOLVERS[problem.topic](problem.question, problem.picture.rows)
