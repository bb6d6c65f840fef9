"""An operator's runbook that names the cause of an incident of the generators 1 to 4 from its numbers alone.

It reads only the latest reading, which is all that a printed worksheet shows.
"""


def classify(reading):
    """Return the cause and the faulty servers."""
    servers, healthy = reading["servers"], reading["healthy"]["server"]

    def having(metric, test):
        return [name for name, metrics in servers.items() if test(metrics[metric] or 0)]

    if stuck := having("fsync_ms", lambda ms: ms >= 1000):
        return "hanging-disk", stuck
    if slow := having("fsync_ms", lambda ms: ms >= 10 * healthy["fsync_ms"]):
        return "slow-disk", slow
    if cut := having("lost_in_percent", lambda lost: lost > 95) or having("lost_out_percent", lambda lost: lost > 95):
        return "one-way-link", cut
    if having("lost_in_percent", lambda lost: lost >= 20):
        return "flapping-link", [max(servers, key=lambda name: servers[name]["lost_in_percent"] or 0)]
    if behind := having("lag", lambda entries: entries >= 10):
        return "cannot-catch-up" if servers[behind[0]]["snapshots_installed"] else "removed-server", behind
    if len(having("elections", bool)) > 1:
        is_slow = len(having("round_trip_ms", lambda ms: ms >= 3 * healthy["round_trip_ms"])) == len(servers)
        return "slow-network" if is_slow else "short-timeouts", []
    if reading["cluster"]["snapshots"] / len(servers) > reading["cluster"]["commits"] / 5:
        return "frequent-snapshots", []
    return "nothing", []
