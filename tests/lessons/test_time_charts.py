"""The charts in time agree with the events of their runs. deno runs the browser's code on the recorded scenarios."""

import gzip
import json
import subprocess
import sys
from pathlib import Path

import pytest

from app.common.languages import ENGLISH
from app.lab.routes import scenario_pages
from tests.catalogue import built_in_lessons

pytestmark = pytest.mark.slow
CHARTS = {"live-lease", "operations", "fencing", "handover"}
VIEWS = {
    (lesson.id, scenario.id, step.id): set(step.figure.views or step.layout.views) & CHARTS
    for lesson in built_in_lessons().working
    for scenario in lesson.scenarios
    for step in scenario.steps
    if step.figure
}
LEASES = [f"{scenario}/{step}" for (_, scenario, step), views in VIEWS.items() if "live-lease" in views]


@pytest.fixture(scope="module")
def figures():
    """Return the charts and the steps of each figure, by SCENARIO/STEP."""
    scenarios = {}
    for lesson_id, name in dict.fromkeys(place[:2] for place, views in VIEWS.items() if views):
        lesson = built_in_lessons().lesson(lesson_id)
        # The pages' recordings are shared by all tests.
        recorded = scenario_pages.record_scenario(lesson, lesson.scenario(name), ENGLISH)
        scenarios[name] = json.loads(gzip.decompress(recorded.document))
    script = Path(__file__).with_name("time_charts.js")
    command = [Path(sys.executable).with_name("deno"), "run", "--no-remote", "--no-npm", "--no-lock", script]
    given = json.dumps(scenarios)
    return json.loads(subprocess.run(command, input=given, stdout=subprocess.PIPE, encoding="utf-8", check=True).stdout)


def events_of(steps, kind):
    return [(step, event) for step in steps for event in step["events"] if event["kind"] == kind]


def time_after(steps, server, start_us, lasts_us):
    """Return the real time at which a server's clock has advanced by `lasts_us` since `start_us`."""
    rate = 100
    for step, event in events_of(steps, "ClockChanged"):
        if event["server"] != server:
            continue
        counted_us = max(0, step["time_us"] - start_us) * rate / 100
        if counted_us >= lasts_us:
            break
        start_us, lasts_us, rate = max(start_us, step["time_us"]), lasts_us - counted_us, event["percent"]
    return start_us + lasts_us * 100 / rate


def list_deliveries(steps, kind, term):
    deliveries = [(step, event["message"]) for step, event in events_of(steps, "MessageDelivered")]
    return [(step, message) for step, message in deliveries if (message["type"], message["term"]) == (kind, term)]


def find_renewal(steps, term):
    """Return when the latest answered round of heartbeats began. Of three servers, one follower is enough."""
    sent = {message["id"]: message for step in steps for message in step["delta"].get("messages", {}).get("add", ())}
    replies = [sent[reply["id"]] for _, reply in list_deliveries(steps, "AppendEntriesReply", term)]
    # A refusal of an earlier leader's request has the new term too.
    answered = max(reply["round"] for reply in replies if reply["success"])
    requests = [each for each in sent.values() if (each["type"], each["term"]) == ("AppendEntries", term)]
    return min(each["sent_at_us"] for each in requests if each["round"] == answered)


@pytest.mark.parametrize("place", LEASES)
def test_a_chart_of_leases_has_the_times_of_its_run(figures, place):
    steps, settings, chart = (figures[place][key] for key in ("steps", "settings", "live-lease"))
    leader, *followers = chart["clocks"]
    term = max(event["term"] for _, event in events_of(steps, "BecameLeader") if event["server"] == leader["server"])
    origin_us, promise_us = find_renewal(steps, term), settings["election_timeout"][0]

    def expect_bar(clock, start_us, lasts_us):
        end_us = time_after(steps, clock["server"], start_us, lasts_us)
        times_ms = [max(0, each - origin_us) / 1000 for each in (start_us, end_us)]
        expected = pytest.approx(times_ms, abs=1) if end_us > origin_us else [None, None]
        assert [clock["from_ms"], clock["until_ms"]] == expected, clock["server"]

    expect_bar(leader, origin_us, promise_us * 100 / (100 + settings["clock_drift_bound"]))
    heartbeats = list_deliveries(steps, "AppendEntries", term)
    for clock in followers:
        heard_us = max(step["time_us"] for step, message in heartbeats if message["to"] == clock["server"])
        expect_bar(clock, heard_us, promise_us)
    assert chart["now_ms"] == pytest.approx((steps[-1]["time_us"] - origin_us) / 1000, abs=1)


def test_with_fast_clocks_only_the_shortened_lease_ends_before_the_promises(figures):
    lease, *promises = figures["reading-without-the-log/lease-ends"]["live-lease"]["clocks"]
    assert all(lease["until_ms"] < promise["until_ms"] < promise["lasts_ms"] for promise in promises)


def test_a_lease_names_the_rate_that_its_clock_had_before_it_slowed(figures):
    lease, *promises = figures["reading-without-the-log/slow-clock"]["live-lease"]["clocks"]
    earlier, rest_ms = lease["earlier"], lease["until_ms"] - lease["earlier"]["until_ms"]
    assert earlier["until_ms"] * earlier["rate"] + rest_ms * lease["rate"] / 100 == pytest.approx(lease["lasts_ms"])
    assert not any("earlier" in promise for promise in promises)


def by_target(bars):
    return {bar["target"]: bar for bar in bars}


@pytest.mark.parametrize(
    ("step", "old", "new", "rightful", "late", "result"),
    [("fencing", "c1", "c2", "west", "east", "accepted"), ("tokens", "c2", "c1", "south", "west", "refused")],
)
def test_the_first_holder_is_paused_while_the_second_takes_the_lock_and_writes(
    figures, step, old, new, rightful, late, result
):
    bars = by_target(figures[f"one-log-three-views/{step}"]["fencing"])
    pause, lock, write, late_write = (
        bars[name] for name in ("pause", f"lock-{new}", f"write-{rightful}", f"write-{late}")
    )
    assert pause["client"] == late_write["client"] == old
    assert pause["start"] < lock["start"] < write["end"] < pause["end"] == late_write["start"]
    assert lock["group"] != write["group"] == late_write["group"]
    assert (late_write["result"], late_write["isMarked"]) == (result, result == "accepted")


def test_a_handover_catches_up_before_timeout_now_and_the_election_follows_it(figures):
    bars = by_target(figures["handing-over/maintenance"]["handover"])
    assert list(bars) == ["wait", "catch-up", "timeout-now"]
    assert bars["catch-up"]["end"] == bars["timeout-now"]["start"]
    bars = by_target(figures["handing-over/transfer"]["handover"])
    assert list(bars) == ["wait", "timeout-now", "election", "leads"]
    assert bars["timeout-now"]["end"] == bars["election"]["start"] < bars["wait"]["end"] < bars["leads"]["start"]


@pytest.mark.parametrize("place", ["the-runbook/consequence", "reading-without-the-log/history"])
def test_a_stale_read_begins_after_the_write_that_it_misses(figures, place):
    write, read = (bar for bar in figures[place]["operations"] if bar["isMarked"])
    assert (write["op"], read["op"]) == ("put", "get")
    assert write["end"] < read["start"]


def test_of_two_overlapping_compare_and_sets_one_is_refused(figures):
    first, second, *reads = figures["the-adversary-loses/booking"]["operations"]
    assert first["start"] < second["end"] > second["start"] < first["end"]
    assert (first["result"], second["result"]) == ("accepted", "refused")
    assert [read["says"] for read in reads] == ["reads c2", "reads c2"]
