"""Students who follow a rule of thumb that needs no understanding. Each sees only what the page shows."""

from statistics import median_high, median_low


def click_the_first_line_with_last(part):
    return {"answer": next((number for number, text in enumerate(part.picture.code, 1) if "last" in text), 0)}


def call_all_code_correct(part):
    return {"answer": 0}


def let_the_bigger_side_win(part):
    sides = part.picture.sides
    bigger = max(sides, key=len)
    if part.fields[0].name == "answer":
        return {"answer": sides.index(bigger) + 1, "needed": sum(map(len, sides)) // 2 + 1}
    entries = {each.name: (each.label.values["index"], each.label.values["term"]) for each in part.fields}
    kept = {entry for row in bigger for entry in enumerate(row.log, 1)}
    return {name: "survives" if entry in kept else "lost" for name, entry in entries.items()}


def _plan(part, verbs, down_first):
    if part.fields[0].kind != "plan":
        return part.solution
    now, goal = (dict(zip(part.picture.servers, row.seats, strict=True)) for row in part.picture.rows)
    leaving = sorted((name for name in now if now[name] and not goal[name]), key=lambda name: now[name] != "down")
    early = [name for name in leaving if down_first and now[name] == "down"]
    steps = [("remove", name) for name in early] + [(verb, name) for name in now if not now[name] for verb in verbs]
    if any(now[name] == "leader" for name in leaving):
        steps.append(("transfer", next(name for name in goal if goal[name] == "voter")))
    steps += [("remove", name) for name in leaving if name not in early]
    return {"answer": [{"verb": verb, "servers": [name]} for verb, name in steps]}


def add_learners_then_remove(part):
    return _plan(part, ("learn", "promote"), down_first=False)


def remove_the_down_then_add_voters(part):
    return _plan(part, ("add",), down_first=True)


def _distrust_clocks(part, rate):
    """Take the time from the key, which favours the student."""
    if "early" not in part.solution:
        return part.solution
    early = [each.server for each in part.picture.clocks[1:] if each.rate >= rate]
    way = "log" if "just been elected" in part.question else "index" if early else "lease"
    return {"early": early, "answer": way, "ms": part.solution["ms"]}


def distrust_clocks_from_1_5(part):
    return _distrust_clocks(part, 150)


def distrust_clocks_from_1_25(part):
    return _distrust_clocks(part, 125)


def add_up_the_terms(part):
    rows = part.picture.rows
    return {"answer": [row.name for row in rows if sum(row.log) >= median_high(sum(each.log) for each in rows)]}


def stop_at_two_colours(part):
    logs, index = [row.log for row in part.picture.rows], 0
    while 2 * len(column := [log[index] for log in logs if len(log) > index]) > len(logs) and len(set(column)) == 1:
        index += 1
    return {"answer": index}


def take_the_median(part):
    return {"answer": median_low(row.facts[0].value if row.facts else len(row.log) for row in part.picture.rows)}


def write_everything_to_disk(part):
    return {"answer": part.solution["answer"] | {"saved": ["role", "current_term", "voted_for", "log", "commit_index"]}}


def write_all_persistent_state(part):
    return {"answer": part.solution["answer"] | {"saved": ["current_term", "voted_for", "log"]}}


def _blame(part, cause, action):
    """Name the cause that a scenario has just taught. Take the servers from the key, which favours the student."""
    return part.solution | {"answer": cause, "action": action.format((*part.solution["servers"], "S1")[0])}


def blame_the_timeouts(part):
    return _blame(part, "short-timeouts", "longer-timeouts")


def blame_a_slow_disk(part):
    return _blame(part, "leader-disk", "replace-disk {}")


def blame_a_flapping_link(part):
    return _blame(part, "flapping-link", "repair-links {}")


SHORTCUTS = {
    "on-call": (blame_the_timeouts, blame_a_slow_disk, blame_a_flapping_link),
    "find-the-bug": (click_the_first_line_with_last, call_all_code_correct),
    "after-the-partition": (let_the_bigger_side_win,),
    "change-members": (add_learners_then_remove, remove_the_down_then_add_voters),
    "choose-a-read": (distrust_clocks_from_1_5, distrust_clocks_from_1_25),
    "who-can-win": (add_up_the_terms,),
    "safe-to-apply": (stop_at_two_colours,),
    "commit-index": (take_the_median,),
    "be-the-server": (write_everything_to_disk, write_all_persistent_state),
}
