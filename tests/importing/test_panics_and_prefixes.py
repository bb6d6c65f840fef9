"""Tests that panics are quoted and prefixes are ignored in every format."""

import json

import pytest

from raft_core.observe.observation import LogError
from raft_core.observe.pattern import pattern_from
from raft_core.observe.read import read_runs
from raft_core.observe.suggest import suggested
from tests.importing.services import PREFIXES, etcd, report


@pytest.mark.parametrize("prefix", PREFIXES)
def test_every_reader_ignores_a_prefix(prefix):
    assert read_runs(f"{prefix}S1 T2", pattern_from(r"^S(?<node>\d) T(?<term>\d)")).runs[0].lines[0].term == 2
    assert read_runs(f'{prefix}=== RUN TestOne\n{prefix}{{"node":"a","term":1}}').runs[0].title == "TestOne"


def test_a_pattern_may_still_find_the_server_in_a_prefix():
    assert read_runs("n1 | leads 2", pattern_from(r"^(?<node>\w+)" "\n" r"leads (?<term>\d)")).runs[0].nodes == ("n1",)


def test_process_ids_are_not_suggested_as_servers():
    assert suggested("Jun  2 08:00:00 one agent[41]: now leader in term 3") == []


@pytest.mark.parametrize(
    "line",
    [
        "panic: runtime error: index out of range [3]",
        "Mar 04 10:34:49 host etcd[700]: fatal error: concurrent map writes",
        "2025-03-04 10:45:30.786509 C | etcdmain: walpb: crc mismatch",
        json.dumps({"level": "fatal", "msg": "discovery failed", "error": "no space"}),
        "[2025/03/04 10:45:30.786 +00:00] [FATAL] [lib.rs:465] [disk is gone]",
        "thread 'main' panicked at src/raft.rs:7:5:",
    ],
)
def test_fatal_line_is_quoted_first_although_it_is_not_understood(line, transcript):
    opening, title, place, *_ = report(etcd("a became leader at term 4") + line)
    first = report('{"node":"a","term":1}\n' + line)[0]
    assert first.rstrip('".')[-8:] in line
    transcript.add(opening, title, place, first)


def test_lines_that_only_mention_panics_are_not_shown():
    noted = json.dumps({"node": "a", "term": 1, "note": "printed: panic: x"})
    assert "fatal" not in " ".join(report(f"{noted}\nrecovered from a non-fatal error\npanic(0x1, 0x2)"))


def test_a_log_that_cannot_be_read_still_shows_its_panic():
    with pytest.raises(LogError, match=r'line 2: .*"panic: oh"'):
        read_runs("starting\npanic: oh")
