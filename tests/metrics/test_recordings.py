"""The summaries of recordings of a real etcd. `cases/metrics/README.md` says what happened in them."""

import gzip
import json
from pathlib import Path

import pytest

from app.cli import main
from app.lab.offline.log_reading import read_first
from app.lab.offline.metrics.formats import MetricsError
from app.lab.offline.metrics.recording import read_recording
from raft_core.metrics.sample import values_of

CASES = Path(__file__).parents[1] / "cases" / "metrics"


def paths_of(case, folder="recordings"):
    [path] = (CASES / folder).glob(f"{case}*")
    return sorted(path.iterdir()) if path.is_dir() else [path]


def files_of(case, folder="recordings"):
    return [(path.name, gzip.decompress(path.read_bytes()).decode()) for path in paths_of(case, folder)]


def summary(recording):
    return [f"{each.clock} {each.members}: {each.says}" for each in recording.changes]


def states(recording, member):
    return {sample["servers"][member]["state"] for sample in recording.samples}


@pytest.mark.parametrize("interval", ["1s", "2s", "5s", "15s", "30s"])
@pytest.mark.parametrize("recipe", ["loop", "prometheus"])
def test_a_healthy_cluster_under_writes_raises_no_alarm(recipe, interval):
    recording = read_recording(files_of(f"{recipe}-{interval}", "healthy"))
    assert recording.changes == []
    assert [states(recording, name) for name in ("S1", "S2", "S3")] == [{"leader"}, {"follower"}, {"follower"}]
    assert max(values_of(recording.samples, "lag")) <= 2
    assert all(8 < each < 12 for each in values_of(recording.samples, "commits"))
    assert [note.partition(":")[0] for note in recording.notes[1:]] == ["The files have no values for"]


def test_a_loop_that_skips_seconds_has_no_outage():
    recording = read_recording(files_of("healthy-loop"))
    assert recording.changes == []
    assert [states(recording, name) for name in ("m1", "m2", "m3")] == [{"follower"}, {"leader"}, {"follower"}]


@pytest.mark.parametrize("case", ["healthy-range", "step-below-interval"])
def test_the_times_of_query_range_cause_neither_lag_nor_dips(case):
    recording = read_recording(files_of(case))
    assert recording.changes == []
    assert values_of(recording.samples, "lag") == []
    assert recording.notes[1].startswith("Entries behind are left out: query_range")
    assert {round(each) for each in values_of(recording.samples, "commits")} == {12, 13}


def test_pods_name_the_members_although_they_have_addresses():
    assert "of etcd-cp1 (first leader), etcd-cp2, etcd-cp3," in read_recording(files_of("step-below")).heading


def test_a_paused_follower_is_the_only_one_that_is_blamed():
    recording = read_recording(files_of("paused-follower"))
    assert summary(recording) == [
        "10:08:27 m1: did not answer, until 10:09:08",
        "10:09:10 m2: round trip to m1 rose from 11 to 2,003 ms, until the end",
        "10:09:10 m3: round trip to m1 rose from 11 to 1,992 ms, until the end",
    ]
    assert max(values_of(recording.samples, "lag")) < 5


def test_a_full_quota_and_the_failed_writes_are_reported():
    recording = read_recording(files_of("quota-full"))
    assert summary(recording) == [
        "10:17:27 :23791: 140 of 199 writes failed with ResourceExhausted, until the end",
        "10:17:27 :23791, :23793, :23794: the database filled 99% of its quota of 16 MB, until the end",
        "10:17:27 :23793: 132 of 179 writes failed with ResourceExhausted, until the end",
        "10:17:42 :23792: 96 of 121 writes failed with ResourceExhausted, until the end",
        "10:17:42 :23792: the database filled 99% of its quota of 16 MB, until the end",
    ]
    assert values_of(recording.samples[-1:], "errors", ":23791") == pytest.approx([64 / 15], abs=0.01)


def test_a_recording_may_start_inside_the_incident():
    assert summary(read_recording(files_of("starts-in-incident"))) == [
        "10:11:17 :23793: late heartbeats were 4.1 per s from the start, until 10:12:02",
        "10:11:17 :23793: time to write to disk was 251 ms from the start, against 7.9 ms later, until 10:12:02",
    ]


def test_disks_that_take_50_ms_longer_are_reported():
    assert summary(read_recording(files_of("disks-57ms"))) == [
        "10:12:57 :23792: saw a new leader, in one scrape",
        "10:13:57 :23792: time to write to disk rose from 6.3 to 44 ms, until 10:14:12",
        "10:13:57 :23793: time to write to disk rose from 6.7 to 50 ms, until 10:14:12",
    ]


@pytest.mark.parametrize(
    ("case", "killed", "successor"),
    [
        ("date-lines", "m1", "m3"),
        ("per-metric", ":23791", ":23793"),
        ("sorted-keys", ":23791", ":23793"),
        ("two-jobs", "etcd-cp1", "etcd-cp3"),
    ],
)
def test_a_killed_leader_is_found_in_any_form(case, killed, successor, capsys):
    assert main(["import", *map(str, paths_of(case))]) == 0
    lines = [line.partition("  ")[2] for line in capsys.readouterr().out.splitlines()]
    assert [line.partition(": ")[0] for line in lines if "did not answer" in line or "restarted" in line] == [
        killed
    ] * 2
    assert f"{successor}: was the leader, until the end" in lines
    assert any(line.startswith(f"{successor}: failed sends to {killed} rose") for line in lines)
    assert not any("commits fell" in line or "behind" in line for line in lines)


def test_of_two_jobs_only_one_is_read():
    recording = read_recording(files_of("two-jobs"))
    assert 9 < min(values_of(recording.samples, "commits")) < max(values_of(recording.samples, "commits")) < 14
    assert "The series with job=kube-etcd, service=kube-etcd were read" in recording.notes[-1]


@pytest.mark.parametrize(
    ("case", "says"),
    [
        ("two-clusters", 'etcd-cp1, etcd-cp2, etcd-cp3 (job="kube-etcd")'),
        ("members-in-one-file", "so they are from several members"),
        ("grafana", "as Grafana exports it"),
    ],
)
def test_a_refusal_names_its_cause(case, says, capsys):
    [path] = paths_of(case)
    assert main(["import", str(path)]) == 2
    assert says in capsys.readouterr().err
    assert says.replace('"', "&#34;") in read_first(path.read_bytes()).page


@pytest.mark.parametrize("dropped", [("job", "service"), ("job", "service", "server_id", "To")])
def test_two_clusters_are_refused_without_the_labels_that_tell_them_apart(dropped):
    [(name, text)] = files_of("two-clusters")
    response = json.loads(text)
    results = [each for each in response["data"]["result"] if not each["metric"].keys() & dropped[2:]]
    response["data"]["result"] = [
        {**each, "metric": {key: value for key, value in each["metric"].items() if key not in dropped}}
        for each in results
    ]
    with pytest.raises(MetricsError, match="2 different clusters"):
        read_recording([(name, json.dumps(response))])


def test_files_of_two_clusters_are_refused():
    with pytest.raises(MetricsError, match="2 different clusters: m1; m2, m3"):
        read_recording([files_of("healthy-loop")[0], *files_of("paused-follower")[1:]])


@pytest.mark.parametrize("order", ["by member", "by time"])
@pytest.mark.parametrize(("case", "folder"), [("paused-follower", "recordings"), ("loop-5s", "healthy")])
def test_members_that_share_a_file_are_refused(case, folder, order):
    lines = [line for _, text in files_of(case, folder) for line in text.splitlines(keepends=True)]
    lines = sorted(lines, key=lambda line: line.split()[-1]) if order == "by time" else lines
    with pytest.raises(MetricsError, match="several members"):
        read_recording([("all.prom", "".join(lines))])


def test_a_member_that_was_scraped_into_two_files_counts_once():
    first, second, _ = files_of("loop-5s", "healthy")
    recording = read_recording([first, second, ("copy.prom", first[1])])
    assert list(recording.samples[0]["servers"]) == ["S1", "S2"]
    assert "not those with file=copy" in recording.notes[-1]
