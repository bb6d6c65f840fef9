"""A recording of etcd's metrics, as text, as a page with the dashboard, and as a file for a lesson."""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import dataclass
from typing import Final

import orjson

from app.common.assets.linker import link_standalone
from app.common.data import data_folder
from app.common.languages import ENGLISH
from app.lab.offline.metrics.changes import Change, find_changes, format_clock
from app.lab.offline.metrics.formats import MetricsError
from app.lab.offline.metrics.samples import samples_of, thin_out
from app.lab.offline.metrics.scrapes import read_scrapes
from app.lab.offline.page import standalone_page
from raft_core.metrics.sample import CHARTS, LEADS, Sample

ENTRY: Final = "offline/metrics.js"
MAX_SAMPLES: Final = 600
"""About as many as a chart has pixels."""
MAX_LESSON_SAMPLES: Final = 120


@dataclass(slots=True, frozen=True)
class Recording:
    """The samples of all scrapes, and their summary."""

    samples: list[Sample]
    changes: list[Change]

    @property
    def heading(self) -> str:
        """A sentence that names the members and the time."""
        first, last = self.samples[0], self.samples[-1]
        start, end = (format_clock(each["time_us"], "%Y-%m-%d %H:%M:%S") for each in (first, last))
        names = [
            f"{name} (first leader)" if each["state"] == LEADS else name for name, each in first["servers"].items()
        ]
        return f"Metrics of {', '.join(names)}, from {start} to {end.removeprefix(start[:11])} UTC."

    @property
    def notes(self) -> list[str]:
        """Sentences about the limits of the summary."""
        present = {chart for each in self.samples for report in each["servers"].values() for chart in report["values"]}
        missing = [chart.title.lower() for name, chart in CHARTS.items() if name not in present]
        compared = "Each member is compared with its first scrapes."
        notes = [
            f"{compared} The order of changes proves no cause." if self.changes else f"Nothing changed. {compared}"
        ]
        if missing:
            notes.append(f"The files have no values for: {', '.join(missing)}.")
        return notes

    def lines(self) -> list[str]:
        """Return the summary as plain text."""
        return [self.heading, *(f"{each.clock}  {each.members}: {each.says}" for each in self.changes), *self.notes]

    def for_lesson(self) -> str:
        """Return the samples as JSON with one on each line, and with times that start at 0."""
        samples = thin_out(self.samples, MAX_LESSON_SAMPLES)
        lines = [orjson.dumps({**each, "time_us": each["time_us"] - samples[0]["time_us"]}) for each in samples]
        return "[\n" + b",\n".join(lines).decode() + "\n]\n"


def read_recording(files: Sequence[tuple[str, str]]) -> Recording:
    """Parse and summarise (name, text) pairs. Raises MetricsError."""
    scrapes = read_scrapes(files)
    samples = samples_of(scrapes)
    if len(samples) < 2:
        raise MetricsError("there are too few scrapes to show a change; a chart needs three or more")
    return Recording(samples, find_changes(samples, scrapes))


def metrics_script() -> str:
    """Link the script that draws the dashboard, escaped for an inline script element."""
    folder = data_folder("static") / "js"
    code = link_standalone(lambda path: (folder / path).read_text(encoding="utf-8"), [ENTRY]).code
    return re.sub(r"<(?=/script|!--)", r"\\x3c", code, flags=re.IGNORECASE)


def page_of_metrics(recording: Recording, name: str) -> str:
    """Return a page with the dashboard and the summary."""
    data = orjson.dumps(thin_out(recording.samples, MAX_SAMPLES)).decode().replace("<", "\\u003c")
    return standalone_page(
        "metrics.html", ENGLISH, data, title=name, recording=recording, data=data, code=metrics_script()
    )


def page_of_upload(files: Sequence[tuple[str, str]], name: str) -> str:
    """Return the page for uploaded metrics, or one that says what to collect instead."""
    try:
        return page_of_metrics(read_recording(files), name)
    except MetricsError as error:
        return standalone_page("metrics.html", ENGLISH, ascii(error), title=name, error=error)
