"""The summary of an incident does not depend on how it was scraped.

A model of a cluster has exact metrics for any moment. Each seed scrapes it with other intervals, offsets and delays.
"""

import json
import random
import re
from bisect import bisect_right
from itertools import accumulate, count, takewhile

import pytest

from app.lab.offline.metrics.recording import read_recording
from raft_core.metrics.sample import values_of

START_S = 1_790_000_000
MEMBERS = ("a", "b", "c")
ROUNDS = 48
EXPECTED = {
    "none": set(),
    "slow disk": {"b: time to write to disk rose"},
    "slow disk from the start": {"b: time to write to disk was"},
    "pause": {"b: did not answer"},
    "stuck follower": {"b: commits fell", "b: entries behind reached"},
    "leader crash": {
        *("a: did not answer", "a: had restarted", "a: was no longer the leader"),
        *("b: saw a new leader", "c: saw a new leader", "c: was the leader"),
    },
}


class Cluster:
    """Three members under writes that arrive at random. `a` leads, and the fault lasts for the middle third."""

    def __init__(self, fault, length_s, rng):
        self.fault, self.from_s, self.to_s = fault, length_s / 3, 2 * length_s / 3
        if fault == "slow disk from the start":
            self.from_s = 0
        self.batch = rng.choice([1, 10, 100])
        # Without a fault, the writes may also be too few for a steady rate.
        rate = rng.choice([1, 3, 20] if fault == "none" else [20]) / max(1, length_s / 150)
        arrivals = accumulate(rng.expovariate(rate) for _ in count())
        self.writes = list(takewhile(lambda time_s: time_s < 2 * length_s, arrivals))

    def is_faulty(self, time_s, *faults):
        return self.fault in faults and self.from_s <= time_s < self.to_s

    def is_paused(self, member, time_s):
        return member == "b" and self.is_faulty(time_s, "pause")

    def scrape(self, member, time_s):
        """Return the member's metrics, or nothing if it does not answer."""
        if self.is_paused(member, time_s) or (member == "a" and self.is_faulty(time_s, "leader crash")):
            return {}
        is_stuck = member == "b" and self.is_faulty(time_s, "stuck follower")
        writes = bisect_right(self.writes, self.from_s if is_stuck else time_s)
        has_crashed = self.fault == "leader crash" and time_s >= self.from_s
        is_new = has_crashed and member == "a"
        fsyncs = writes - bisect_right(self.writes, self.to_s) if is_new else writes + 500
        slow = bisect_right(self.writes, min(time_s, self.to_s)) - bisect_right(self.writes, self.from_s)
        slow = max(0, slow) if member == "b" and self.fault.startswith("slow disk") else 0
        return {
            "etcd_disk_wal_fsync_duration_seconds_sum": 0.004 * fsyncs + 0.06 * slow,
            "etcd_disk_wal_fsync_duration_seconds_count": fsyncs,
            "etcd_server_has_leader": 1,
            "etcd_server_is_leader": int(member == ("c" if has_crashed else "a")),
            "etcd_server_leader_changes_seen_total": 1 + (has_crashed and not is_new),
            "etcd_server_proposals_applied_total": 900 + self.batch * writes,
            "etcd_server_proposals_committed_total": 900 + self.batch * writes,
            "process_start_time_seconds": START_S + (self.to_s if is_new else -100),
        }


def loop(cluster, interval_s, rng, *, is_earlier=False, has_whole_seconds=False):
    """Run a loop for each member. The earlier one has no timeout, and takes the time before the request."""
    files, overhead_s = [], rng.uniform(0.02, 0.5)
    for member in MEMBERS:
        time_s, end_s, lines = rng.uniform(0, interval_s), interval_s * (ROUNDS - rng.uniform(0, 6)), []
        while time_s < end_s:
            stamp_s = time_s
            time_s += rng.uniform(0, 2 * overhead_s)
            if cluster.is_paused(member, time_s):
                time_s = cluster.to_s if is_earlier else min(cluster.to_s, time_s + 2)
            values = cluster.scrape(member, time_s)
            if not is_earlier:
                values, stamp_s = {**values, "up": int(bool(values))}, time_s + rng.uniform(0, 0.05)
            stamp = 1_000 * int(START_S + stamp_s) if has_whole_seconds else round(1_000 * (START_S + stamp_s))
            lines += [f"{name} {value} {stamp}\n" for name, value in values.items()]
            time_s += interval_s
        files.append((f"{member}.prom", "".join(lines)))
    return files


def prometheus(cluster, interval_s, rng, *, is_resampled=False, offsets_s=None):
    """Scrape each member at an offset of its own, and query the raw samples or a range."""
    result, step_s = [], max(1, round(interval_s * rng.choice([0.25, 0.5, 0.75, 1, 1.25, 2])))
    for member in MEMBERS:
        offset_s = offsets_s[member] if offsets_s else rng.uniform(0, interval_s)
        times = [round(offset_s + interval_s * number, 3) for number in range(ROUNDS)]
        scrapes = [(time_s, cluster.scrape(member, time_s + rng.uniform(0, 0.2))) for time_s in times]
        if is_resampled:
            grid = range(interval_s + 1, ROUNDS * interval_s, step_s)
            scrapes = [(time_s, scrapes[bisect_right(times, time_s) - 1][1]) for time_s in grid]
        else:
            scrapes = [(time_s, {**values, "up": int(bool(values))}) for time_s, values in scrapes]
        for name in scrapes[0][1]:
            points = [[START_S + time_s, str(values[name])] for time_s, values in scrapes if name in values]
            result.append({"metric": {"__name__": name, "instance": member, "job": "etcd"}, "values": points})
    return [("etcd.json", json.dumps({"status": "success", "data": {"resultType": "matrix", "result": result}}))]


COLLECTORS = {
    "loop": loop,
    "loop with whole seconds": lambda *args: loop(*args, has_whole_seconds=True),
    "earlier loop": lambda *args: loop(*args, is_earlier=True, has_whole_seconds=True),
    "raw samples": prometheus,
    "query_range": lambda *args: prometheus(*args, is_resampled=True),
}


@pytest.mark.slow
@pytest.mark.ci_sample("0", "1", "2", "3", "4", "5")
@pytest.mark.parametrize("seed", range(120))
def test_offsets_jitter_and_rounding_do_not_change_the_conclusions(seed):
    interval_s = (1, 2, 5, 10, 15, 30)[seed % 6]
    for fault, expected in EXPECTED.items():
        rng = random.Random(f"{seed} {fault}")  # noqa: S311
        cluster = Cluster(fault, ROUNDS * interval_s, rng)
        for collector, collect in COLLECTORS.items():
            recording = read_recording(collect(cluster, interval_s, rng))
            found = {
                f"{member}: {re.split(r',| from | [0-9]', change.says)[0]}"
                for change in recording.changes
                for member in change.members.split(", ")
            }
            unknowable = {"b: entries behind reached"} if collector == "query_range" else set()
            assert found == expected - unknowable, "\n".join([fault, collector, *recording.lines()])
            if fault != "stuck follower":
                assert not any(values_of(recording.samples, "lag")), (fault, collector)


@pytest.mark.parametrize("offsets_s", [(0.25, 0.25, 0.7), (0, 0.25, 0.7)], ids=["the same moment", "a whole second"])
def test_raw_samples_keep_their_lag_if_prometheus_happens_to_scrape_at_a_special_moment(offsets_s):
    rng = random.Random(0)  # noqa: S311
    files = prometheus(Cluster("none", ROUNDS, rng), 1, rng, offsets_s=dict(zip(MEMBERS, offsets_s, strict=True)))
    assert values_of(read_recording(files).samples, "lag")
