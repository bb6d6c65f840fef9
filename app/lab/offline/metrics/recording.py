"""A recording of etcd's metrics, as text, as a page with the dashboard, and as a file for a lesson."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import Final

import orjson

from app.common.languages import ENGLISH
from app.lab.offline.metrics.changes import NotableChange, find_changes, format_clock
from app.lab.offline.metrics.cluster import find_members, name_peers
from app.lab.offline.metrics.formats import MetricsError
from app.lab.offline.metrics.points import list_points
from app.lab.offline.metrics.samples import samples_of, thin_out
from app.lab.offline.metrics.scrapes import read_sources
from app.lab.offline.metrics.timing import ScrapedMember, time_members
from app.lab.offline.page import inline_script, standalone_page
from raft_core.metrics.sample import CHARTS, LEADS, Sample

ENTRY: Final = "offline/metrics.js"
MAX_SAMPLES: Final = 600
"""About as many as a chart has pixels."""
MAX_LESSON_SAMPLES: Final = 120
_TITLES: Final = {
    **{name: chart.title.lower() for name, chart in CHARTS.items()},
    "errors": "failed writes",
    "quota": "database size",
}
"""The charts of an import. The simulator has neither a quota nor status codes."""


@dataclass(slots=True, frozen=True)
class ScrapedMetrics:
    """The samples of all scrapes, their summary, and sentences about its limits."""

    samples: list[Sample]
    changes: list[NotableChange]
    notes: list[str]

    @property
    def heading(self) -> str:
        """A sentence that names the members and the time."""
        first, last = self.samples[0], self.samples[-1]
        start, end = (format_clock(each["time_us"], "%Y-%m-%d %H:%M:%S") for each in (first, last))
        leaders = [name for name, report in first["servers"].items() if report["state"] == LEADS]
        members = sorted({name for sample in self.samples for name in sample["servers"]})
        names = [f"{name} (first leader)" if [name] == leaders else name for name in members]
        return f"Metrics of {', '.join(names)}, from {start} to {end.removeprefix(start[:11])} UTC."

    def lines(self) -> list[str]:
        """Return the summary as plain text."""
        return [self.heading, *(f"{each.clock}  {each.members}: {each.says}" for each in self.changes), *self.notes]

    def for_lesson(self) -> str:
        """Return the samples as JSON with one on each line, and with times that start at 0."""
        samples = thin_out(self.samples, MAX_LESSON_SAMPLES)
        lines = [orjson.dumps({**each, "time_us": each["time_us"] - samples[0]["time_us"]}) for each in samples]
        return "[\n" + b",\n".join(lines).decode() + "\n]\n"


def read_recording(files: Sequence[tuple[str, str]]) -> ScrapedMetrics:
    """Parse and summarise (name, text) pairs. Raises MetricsError."""
    notes: list[str] = []
    sources = find_members(read_sources(files, notes), notes)
    if all(len(source.scrapes) < 2 for source in sources.values()):
        raise MetricsError("this is a single scrape. Its counters are totals since the start, and show no change")
    members = time_members(sources)
    points = {name: list_points(member, list(members.values())) for name, member in members.items()}
    samples = samples_of(members, points)
    if len(samples) < 2 or all(len(member.scrapes) < 3 for member in members.values()):
        raise MetricsError("there are too few scrapes to show a change; a chart needs three or more")
    changes = find_changes(members, points, name_peers(sources))
    verdict = "The order of changes proves no cause." if changes else "No change is large enough to report."
    return ScrapedMetrics(samples, changes, [verdict, *_describe_limits(members, samples), *notes])


def _describe_limits(members: Mapping[str, ScrapedMember], samples: Sequence[Sample]) -> Iterator[str]:
    """Yield a sentence for each thing that the files cannot show."""
    present = {chart for each in samples for report in each["servers"].values() for chart in report["values"]}
    if any(member.is_resampled for member in members.values()):
        present.add("lag")
        yield (
            "Entries behind are left out: query_range gives its own times instead of those of the scrapes, "
            "so the members' indexes cannot be compared. A query for raw samples has the true times."
        )
    for name, member in members.items():
        if gaps := member.unscraped:
            start, end = (format_clock(time_s * 1e6) for time_s in gaps[0])
            more = f", or in {len(gaps) - 1:,} more of its gaps" if len(gaps) > 1 else ""
            yield f"There is no scrape of {name} between {start} and {end}{more}. That alone proves no outage."
    if missing := [title for chart, title in _TITLES.items() if chart not in present]:
        yield f"The files have no values for: {', '.join(missing)}."


def metrics_script() -> str:
    """Link the script that draws the dashboard, escaped for an inline script element."""
    return inline_script(ENTRY)


def page_of_metrics(recording: ScrapedMetrics, name: str) -> str:
    """Return a page with the dashboard and the summary."""
    data = orjson.dumps(thin_out(recording.samples, MAX_SAMPLES)).decode().replace("<", "\\u003c")
    return standalone_page(
        "offline/metrics.html", ENGLISH, data, title=name, recording=recording, data=data, code=metrics_script()
    )


def page_of_upload(files: Sequence[tuple[str, str]], name: str) -> str:
    """Return the page for uploaded metrics, or one that says what to collect instead."""
    try:
        return page_of_metrics(read_recording(files), name)
    except MetricsError as error:
        return standalone_page("offline/metrics.html", ENGLISH, ascii(error), title=name, error=error)
