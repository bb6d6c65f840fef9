"""The write played millisecond by millisecond from the picture, and every majority tried after the crash."""

from itertools import combinations


def confirm(problem):
    speeds, told = problem.picture.speeds, problem.fields[1].label.values
    names = [each.server for each in speeds]
    majorities = [set(group) for group in combinations(names, len(names) // 2 + 1)]
    crashed = {name for name in names if name in told.get("servers", names)}
    # Each running server counts down its phases: the entry travels, the disk writes, the acknowledgement travels.
    left = {each.server: [each.link_ms, each.disk_ms, each.link_ms] for each in speeds if each.role != "down"}
    happened, survivors = {}, None
    for now in range(1, 50):
        for name, phases in left.items():
            if any(phases):
                phases[next(at for at, rest in enumerate(phases) if rest)] -= 1
            if not phases[1]:
                happened.setdefault(f"disk {name}", now)
            if not any(phases):
                happened.setdefault(f"ack {name}", now)
        if any(all(f"ack {name}" in happened for name in group) for group in majorities):
            happened.setdefault("commit", now)
            happened.setdefault("reply", now)
        if now == told["ms"]:
            assert now not in happened.values()
            survivors = {name for name, phases in left.items() if not phases[1 if name in crashed else 0]}

    times = [happened[step] for step in problem.solution["answer"]]
    assert times == sorted(times)
    can_be_lost = any(not group & survivors for group in majorities)
    assert problem.solution["crash"] == ("lost" if not survivors else "either" if can_be_lost else "safe")
