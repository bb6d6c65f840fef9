"""A plan checked by counting sets of names from the picture, without the simulator."""


def works(picture, plan):
    now, goal = (dict(zip(picture.servers, row.seats, strict=True)) for row in picture.rows)
    voters, learners = {name for name, seat in now.items() if seat}, set()
    down = {name for name, seat in now.items() if seat == "down"}
    [leader] = [name for name, seat in now.items() if seat == "leader"]
    ready = voters - down
    for step in plan:
        verb, named = step["verb"], set(step["servers"])
        before = voters, learners
        if verb == "transfer":
            if not named <= (voters & ready) - {leader}:
                return False
            [leader] = named
            continue
        if verb == "promote" and not named <= learners - down:
            return False
        if verb == "learn":
            learners = learners | (named - voters)
        else:
            voters = {"reconfigure": named, "remove": voters - named}.get(verb, voters | named)
            learners = learners - named
        if (voters, learners) == before or leader not in voters or 2 * len(voters & ready) <= len(voters):
            return False
        ready = (ready | named) - down
    return not learners and voters == {name for name, seat in goal.items() if seat}


def confirm(problem):
    plan = problem.solution["answer"]
    assert works(problem.picture, plan)
    backwards = plan[::-1]
    assert problem.is_correct({"answer": backwards}) == works(problem.picture, backwards)
    if (second := problem.judge(problem.solution).next_part) is not None:
        confirm_early_step_down(second)


def confirm_early_step_down(part):
    picture = part.picture
    old, new = ({name for name, seat in zip(picture.servers, row.seats, strict=True) if seat} for row in picture.rows)
    # The former leader and the servers that are down have a note, and give no vote.
    willing = [name for name, note in zip(picture.servers, picture.notes, strict=True) if not note]
    winners = willing if all(2 * len(group.intersection(willing)) > len(group) for group in (old, new)) else []
    assert part.solution == {"answer": winners, "leavers": [name for name in winners if name not in new]}
