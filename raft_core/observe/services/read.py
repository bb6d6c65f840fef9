"""Detection of the service that wrote a log."""

from raft_core.observe.files import Files
from raft_core.observe.lines import lines_of
from raft_core.observe.observation import MAX_LINES, LogError, LogFile
from raft_core.observe.services import etcd, hashicorp
from raft_core.observe.services.line import ServiceLine


def read_services(text: str, files: Files) -> LogFile | None:
    """Return the runs of all known services in a log, or None if there are none. Raises LogError."""
    lines: list[ServiceLine] = []
    count = 0
    for number, line in lines_of(text):
        count += number not in files.headers
        if etcd.KEYWORDS.search(line) or hashicorp.KEYWORDS.search(line):
            if len(lines) == MAX_LINES:
                raise LogError(number, f"the log has more than {MAX_LINES:,} lines about Raft; cut it")
            lines.append(ServiceLine.parse(number, line, files.locate(number)[0]))
    runs = [*etcd.read_etcd_log(lines), *etcd.read_tikv_log(lines), *hashicorp.read_hashicorp_log(lines)]
    return LogFile(runs, count - sum([len(run.lines) for run in runs])) if runs else None
