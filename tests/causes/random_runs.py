"""Random scripts with every kind of fault, and the questions that their runs can be asked."""

from random import Random

from raft_core import parse
from raft_core.causes.answer import ask_why
from raft_core.script.run import run_silently
from tests.status.random_runs import OPTIONS, SERVERS, random_fault, random_request


def play(script):
    return run_silently(parse(script)).session


def random_script(seed, rounds=6):
    random = Random(seed)  # noqa: S311
    lines = [f"cluster {' '.join(SERVERS)} seed={seed} timing=classroom {OPTIONS[seed % len(OPTIONS)]}", "run 6s"]
    for number in range(rounds):
        one, other = random.sample(SERVERS, 2)
        rare = (
            *(f"link {one}-{other} latency=3s", f"disk {one} fsync=3s", f"clock {one} rate=3", f"transfer {one}"),
            *(f"timer {one} election_timeout=500ms..900ms", f"crash {one}; wipe {one}; restart {one}"),
            *(f"drop {one}>{other}", f"delay {one}>{other} 4s", "set loss=40%", "set variant=forgets_vote"),
        )
        fault = random.choice(rare) if random.random() < 0.3 else random_fault(random)
        for line in (fault, random_request(random, number)):
            lines += [line, f"run {random.choice((1, 300, 1500, 6000))}ms"]
    return "\n".join(lines)


def list_answers(session):
    """Yield the position and the answer of every step that has one, and then those of the servers at the end."""
    branch = session.main
    asked = [(position, 0) for position in range(1, branch.last_position + 1)]
    asked += [(branch.last_position, server.id) for server in session.world(branch).members()]
    for position, server in asked:
        if answer := ask_why(session, branch, position, server):
            yield position, answer
