"""Recognition of metrics and of status output, and advice on what to collect."""

from __future__ import annotations

import re
from typing import Final

HEAD: Final = 2_000
"""The number of characters that decide what a file is."""

COLLECT: Final = """Scrape each member into a file of its own for a minute or more, and import the files together:
    while sleep 1; do curl -s http://MEMBER:2379/metrics |
      awk -v t="$(date +%s)000" '/^(etcd|grpc|process)_/ && !/_bucket/ {print $0, t}'; done > m1.prom
Or ask Prometheus for the time of the incident:
    curl -G http://PROMETHEUS:9090/api/v1/query_range -d start=START -d end=END -d step=15 \\
      --data-urlencode 'query={__name__=~"etcd_(server|disk|network|snap)_.*", __name__!~".*_bucket"}' > etcd.json"""
_COLLECT_LOGS: Final = """Save each server's log, and import the files together:
    journalctl -u {service} -o cat > server1.log
The dashboard reads only etcd's metrics. docs/reference/metrics.md has Consul's names for them."""

_TEXT: Final = re.compile(r"\A\s*# (HELP|TYPE) \w+ |^(etcd|grpc_server)_\w+(\{.*\})? [-+\dN]", re.MULTILINE)
_QUERY: Final = re.compile(r'\s*\{.*"(resultType|errorType)"\s*:', re.DOTALL)
_STATUS: Final = (
    ("etcd", r"\| +ENDPOINT +\||\| +PEER ADDRS +\||^\s*\[\s*\{\s*\"Endpoint\"|^\S+:\d+ is (un)?healthy: "),
    ("etcd", r"^\S+:\d+, [0-9a-f]{8,16}, \d+\.\d+|^[0-9a-f]{8,16}, (un)?started, "),
    ("Consul", r"^Node +ID +Address +State +Voter|^Node +Address +Status +Type"),
    ("Vault", r"^Node +Address +State +Voter|^Failure Tolerance: |^Seal Type  |\"failure_?tolerance\"\s*:"),
)
_STATUS_LINES: Final = 6
"""The lines in which a status table has its heading. A log may quote one further down."""


class MetricsError(ValueError):
    """Input that the dashboard cannot show. `advice` says what to collect instead, on several lines."""

    def __init__(self, says: str, advice: str = COLLECT) -> None:
        super().__init__(says)
        self.advice = advice


def is_query_result(text: str) -> bool:
    """Return whether a text is a response of Prometheus's HTTP API."""
    return _QUERY.match(text[:HEAD]) is not None


def is_operators_output(text: str) -> bool:
    """Return whether a text has metrics or a cluster's status, and so is no log."""
    head = text.lstrip()[:HEAD]
    return _TEXT.search(head) is not None or is_query_result(head) or _service_of_status(head) is not None


def refuse_status(name: str, text: str) -> None:
    """Raise MetricsError if a text is a status table."""
    service = _service_of_status(text.lstrip()[:HEAD])
    if service is not None:
        advice = COLLECT if service == "etcd" else _COLLECT_LOGS.format(service=service.lower())
        says = f"{name} is a status table of {service}. It shows one moment, and not what changed or when"
        raise MetricsError(says, advice)


def _service_of_status(head: str) -> str | None:
    start = "\n".join(head.splitlines()[:_STATUS_LINES])
    return next((name for name, form in _STATUS if re.search(form, start, re.MULTILINE | re.IGNORECASE)), None)
