"""An operator's runbook that names the cause from the dashboard alone, without the settings."""

import json
from statistics import mean

from raft_core.practice.documents import to_json


def classify(samples):
    """Return the cause and the faulty servers. The runbook reads the last ten seconds."""
    recent, servers = samples[-20:], list(samples[0]["servers"])

    def line(server, chart, part=recent):
        return [
            each["servers"][server]["values"][chart] / 1000
            for each in part
            if chart in each["servers"][server]["values"]
        ]

    def having(chart, test):
        return [server for server in servers if test(line(server, chart) or [0])]

    def states(server):
        return {each["servers"][server]["state"] for each in recent}

    if slow := having("disk", lambda ms: max(ms) > 100):
        led_before = samples[-26]["servers"][slow[0]]["state"] == "leader"
        return "leader-disk" if led_before else "slow-disk", slow
    if looping := having("transfers", lambda rate: sum(rate) > 2):
        return "cannot-catch-up", looping
    if having("network", lambda ms: mean(ms) > 100) == servers:
        return "slow-network", []
    behind = having("lag", lambda entries: entries[-1] > 10)
    if failing := having("failures", any):
        worst = max(servers, key=lambda server: sum(line(server, "lag")))
        if not behind and not having("elections", any):
            return "one-way-link", [server for server in servers if server not in failing]
        return "flapping-link" if worst in failing and len(failing) > 1 else "one-way-link", [worst]
    if behind:
        return "removed-server" if states(behind[0]) == {"leaderless"} else "hanging-disk", behind
    if having("elections", any):
        return "short-timeouts", []
    return "frequent-snapshots" if having("snapshots", lambda rate: mean(rate) > 1) else "nothing", []


def confirm(problem):
    samples = json.loads(json.dumps(to_json(problem.picture)))["samples"]
    assert classify(samples) == (problem.solution["answer"], problem.solution["servers"]), problem.picture.lines()
