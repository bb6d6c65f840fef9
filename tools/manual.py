"""The generator of the tables in the manual that repeat facts from the code.

`make manual` rewrites the text between `<!-- make manual: NAME -->` and `<!-- end -->` in each page of `REGIONS`.
With `--check`, it fails if a page is out of date.
"""

from __future__ import annotations

import argparse
import sys
from collections.abc import Callable, Iterable, Mapping, Sequence
from functools import partial
from typing import Final

from app.common.settings import Settings
from app.lab.offline.metrics.recipes import COLLECT
from raft_core.analysis.goals.catalogue import GOALS
from raft_core.phrase import listed
from raft_core.settings import DEFAULTS, SETTINGS, format_setting
from raft_core.variant import VARIANTS
from tools.environment import ROOT
from tools.manual_routes import AREAS, list_routes

END: Final = "<!-- end -->"
VARIANT_TOPICS: Final = {
    "E": "Elections",
    "L": "Log replication",
    "C": "Commitment and durability",
    "M": "Membership changes",
    "S": "Snapshots",
    "R": "Reads and leases",
    "K": "Client sessions",
    "V": "Liveness",
    "B": "Alternative designs",
}
"""The heading for each first letter of a variant's id."""


def format_table(headings: Sequence[str], rows: Iterable[Sequence[str]]) -> str:
    """Return a Markdown table."""
    head, *body = ("| " + " | ".join(cell.replace("|", r"\|") for cell in row) + " |" for row in (headings, *rows))
    return "\n".join([head, "|---" * len(headings) + "|", *body])


def format_variants() -> str:
    """Return a section with a table for each topic of the variants."""
    topics: dict[str, list[Sequence[str]]] = {topic: [] for topic in VARIANT_TOPICS.values()}
    for variant in sorted(VARIANTS.values(), key=lambda variant: variant.ids):
        ids = ", ".join(variant.ids)
        row = (f"`{variant.name}`", ids, variant.title, ", ".join(variant.violates) or "nothing")
        topics.setdefault(VARIANT_TOPICS.get(ids[:1], "Other variants"), []).append(row)
    headings = ("variant", "id", "change", "breaks")
    return "\n\n".join(f"## {topic}\n\n{format_table(headings, rows)}" for topic, rows in topics.items())


def format_settings() -> str:
    """Return the table of the server's settings. A default that is unset or depends on the machine is left empty."""
    rows = []
    for name, field in sorted(Settings.model_fields.items()):
        is_empty = field.default_factory is not None or field.default in (None, "", ())
        rows.append((f"`{name}`", "" if is_empty else str(field.default).lower(), field.description or ""))
    return format_table(("setting", "default", "meaning"), rows)


def format_cluster_settings() -> str:
    """Return the table of a cluster's settings, and the sentence that says which of them cannot change."""
    rows = [(f"`{key}`", format_setting(DEFAULTS, key), each.description) for key, each in SETTINGS.items()]
    fixed = listed([f"`{key}`" for key, each in SETTINGS.items() if each.is_fixed])
    table = format_table(("setting", "default", "meaning"), rows)
    return f"{table}\n\n`set key=value ...` changes these settings in a running cluster, except {fixed}."


def format_goals() -> str:
    """Return the table of the named goals of puzzles."""
    return format_table(("goal", "reached when"), [(f"`{name}`", each.meaning) for name, each in GOALS.items()])


def format_routes(area: str) -> str:
    """Return the table of an area's HTTP routes."""
    return format_table(("request", "summary"), list_routes()[area])


REGIONS: Final[Mapping[str, Mapping[str, Callable[[], str]]]] = {
    "docs/instructors/puzzles.md": {"goals": format_goals},
    "docs/reference/http-routes.md": {area: partial(format_routes, area) for area in AREAS},
    "docs/reference/metrics.md": {"collecting": lambda: f"```bash\n{COLLECT}\n```"},
    "docs/reference/script.md": {"settings": format_cluster_settings},
    "docs/reference/settings.md": {"settings": format_settings},
    "docs/reference/variants.md": {"variants": format_variants},
}
"""The function that generates each region, by page and name."""


def fill_region(text: str, name: str, content: str) -> str:
    """Replace the content of a marked region. Raises ValueError if a marker is missing."""
    marker = f"<!-- make manual: {name} -->"
    before, _, rest = text.partition(marker)
    _, end, after = rest.partition(END)
    if not end:
        raise ValueError(f"expected {marker}, followed by {END}")
    return f"{before}{marker}\n\n{content}\n\n{END}{after}"


def main(arguments: list[str]) -> None:
    """Rewrite or check the pages."""
    parser = argparse.ArgumentParser(prog="make manual", description=__doc__)
    parser.add_argument("--check", action="store_true", help="write nothing, and fail if a page is out of date")
    check = parser.parse_args(arguments).check
    for page, regions in REGIONS.items():
        text = stored = (ROOT / page).read_text(encoding="utf-8")
        for name, generate in regions.items():
            text = fill_region(text, name, generate())
        if text != stored:
            if check:
                sys.exit(f"out of date: {page}; run `make manual`")
            (ROOT / page).write_text(text, encoding="utf-8", newline="\n")


if __name__ == "__main__":
    main(sys.argv[1:])
