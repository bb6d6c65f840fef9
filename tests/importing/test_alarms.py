"""The alarms in a service's log. In `cases/alarms`, a real etcd fills its quota, and then two disks become slow."""

import gzip
from pathlib import Path

import pytest

from app.cli import main
from tests.importing.services import etcd, report

CASES = Path(__file__).parents[1] / "cases" / "alarms"


@pytest.mark.parametrize("logger", ["capnslog", "zap"])
def test_the_overview_starts_with_the_alarms(logger, tmp_path, capsys, transcript):
    page = tmp_path / "a.html"
    assert main(["import", *sorted(map(str, (CASES / logger).iterdir())), "--check", "--out", str(page)]) == 0
    title, first, *others, next_title = capsys.readouterr().out.splitlines()[2:8]
    assert "NOSPACE" in first
    html = page.read_text(encoding="utf-8")
    assert html.index("NOSPACE") < html.index(next_title[:15])
    transcript.add(title, first, *others, next_title)


def test_a_healthy_start_has_no_alarms(transcript):
    texts = [gzip.decompress(path.read_bytes()).decode() for path in sorted((CASES / "zap").iterdir())]
    lines = report("".join(line for text in texts for line in text.splitlines(keepends=True)[:66]))
    assert "NOSPACE" not in "".join(lines)
    transcript.add(*lines[2:4])


def test_a_full_disk_is_an_alarm_in_the_log_of_any_service(transcript):
    elections = [f"a became candidate at term {term}" for term in range(1, 9)]
    lines = report(
        etcd(*elections, "write wal/1.tmp: no space left on device", *[f"error in {each}" for each in "abcdefghij"])
    )
    transcript.add(*lines[2:4])
    assert lines[3].endswith("no space left on device")
