"""Seeded scripts that leave the servers with different configurations."""

from random import Random

from raft_core import parse
from raft_core.script import ScriptError
from raft_core.script.run import run_silently


def list_users(script):
    """Return the names of the servers that use each configuration of a running server, as the engine has them."""
    session = run_silently(parse(script)).session
    servers = [server for server in session.world(session.main).members() if server.node.configuration.voters]
    used = {server.node.configuration for server in servers if server.up}
    return {each: [server.node.name for server in servers if server.node.configuration == each] for each in used}


def draw_change(random, names):
    change = random.choice([f"add {names[-1]}", f"remove {random.choice(names[:5])}", "joint", "joint"])
    return (
        f"reconfigure {' '.join(sorted(random.sample(names, random.randint(3, 5))))}" if change == "joint" else change
    )


def draw_disagreement(seed, servers, configurations):
    """Return a script in which cut-off servers miss changes, until this many configurations are in use."""
    random, names = Random(seed), [f"S{number}" for number in range(1, servers + 1)]  # noqa: S311 - this is a test
    while True:
        lines = [f"cluster {' '.join(names[:5])} seed={random.randrange(10**6)} timing=classroom", "run 9s"]
        lines += [f"add {name} as=learner; run 2s" for name in names[5:-1]]
        for _ in range(configurations - 1):
            away = random.sample(names[:-1], random.randint(1, 3))
            split = f"partition {' '.join(away)} | {' '.join(name for name in names[:-1] if name not in away)}"
            fault = random.choice([split, split, f"crash {away[0]}"])
            lines += [fault, draw_change(random, names), f"run {random.randint(1500, 5000)}ms"]
        script = "\n".join(lines)
        try:
            users = list_users(script)
        except ScriptError:
            # The script has named a server that none of its changes creates.
            continue
        if len(users) == configurations and sum(map(len, users.values())) == servers:
            return script
