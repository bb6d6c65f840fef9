"""The answers from the pictures alone: counting for the sides, and a search over future leaders for the entries.

The search lets every server that a majority would elect send one of today's entries at a time, in any order.
"""

from tests.practice.oracles.safe_to_apply import after_one_entry, rank


def future_leaders(logs):
    start = tuple(sorted(logs))
    seen, stack, leaders = {start}, [start], set()
    while stack:
        state = stack.pop()
        for leader in set(state):
            if 2 * sum(rank(voter) <= rank(leader) for voter in state) > len(state):
                leaders.add(leader)
                for at, log in enumerate(state):
                    following = tuple(sorted((*state[:at], after_one_entry(log, leader), *state[at + 1 :])))
                    if following not in seen:
                        seen.add(following)
                        stack.append(following)
    return leaders


def confirm(problem):
    sides = [[row for row in side if row.role != "learner"] for side in problem.picture.sides]
    size = sum(map(len, sides))
    able = [number for number, side in enumerate(sides, 1) if 2 * sum(row.role != "crashed" for row in side) > size]
    needed = next(count for count in range(size + 1) if 2 * count > size)
    assert problem.solution == {"answer": able[0] if able else 0, "needed": needed}

    second = problem.judge(problem.solution).next_part
    leaders = future_leaders([row.log for side in second.picture.sides for row in side if row.role != "learner"])
    for field in second.fields:
        index, term = field.label.values["index"], field.label.values["term"]
        has = {log[index - 1 : index] == (term,) for log in leaders}
        assert second.solution[field.name] == ("depends" if len(has) == 2 else "survives" if True in has else "lost")
