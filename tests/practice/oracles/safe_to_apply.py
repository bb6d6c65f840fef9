"""An exhaustive search over everything that future leaders can do, without the generator's argument.

A move is one step of a server that a majority would elect: it sends one entry to one follower, or appends an entry.
Every longer term is a series of such moves, because none of them costs the leader a vote.
"""

from functools import cache


@cache
def rank(log):
    return (log[-1], len(log)) if log else (0, 0)


@cache
def after_one_entry(follower, leader):
    for index, term in enumerate(leader):
        if follower[index : index + 1] != (term,):
            return leader[: index + 1]
    return follower


def safe_index(logs, new_entries):
    """Return how many of today's entries all future leaders have, if they append at most `new_entries` in all."""
    start = (tuple(sorted(logs)), 0)
    last_term = max(max(log, default=0) for log in logs)
    seen, stack, leaders = {start}, [start], set()
    shared = None
    while stack and shared != ():
        state, appended = stack.pop()
        for leader in set(state):
            if 2 * sum(rank(voter) <= rank(leader) for voter in state) <= len(state):
                continue
            if leader not in leaders:
                leaders.add(leader)
                shared = leader if shared is None else shared
                while leader[: len(shared)] != shared:
                    shared = shared[:-1]
            moves = [(log, after_one_entry(log, leader), appended) for log in set(state)]
            if appended < new_entries:
                moves.append((leader, (*leader, last_term + appended + 1), appended + 1))
            for old, new, count in moves:
                if new != old:
                    at = state.index(old)
                    following = (tuple(sorted((*state[:at], new, *state[at + 1 :]))), count)
                    if following not in seen:
                        seen.add(following)
                        stack.append(following)
    return len(shared)


def confirm(problem):
    logs = [row.log for row in problem.picture.rows]
    # New entries multiply the states of five servers. test_log_proofs.py includes them for a few problems.
    assert problem.solution == {"answer": safe_index(logs, new_entries=2 if len(logs) == 3 else 0)}
