"""The verdicts of `orbital-raft cluster`, and the evidence that it leaves after a failure."""

from __future__ import annotations

import math
from typing import Final

from app.checking.histories.history import FileHistory
from app.cli.check_history import report_history
from app.local_cluster.fault_run import FaultRunResult
from app.local_cluster.faults import ROUND
from app.local_cluster.layout import ClusterError
from app.local_cluster.record import PART_BYTES
from app.local_cluster.record_checks import RecordChecks
from app.local_cluster.record_page import write_page
from app.local_cluster.supervisor import Cluster
from raft_core.observe.observed import JUDGED
from raft_core.text import printable

FAILED: Final = 1
NOT_TESTED: Final = 4
SEARCH_S: Final = 60.0


def report_faults(cluster: Cluster, outcome: FaultRunResult) -> int:
    """Print the results of a run with faults, and return the exit code."""
    checks, untested = outcome.checks, outcome.untested.removesuffix(".")
    tell(
        "",
        f"Acknowledged writes: {outcome.writes:,}, which is {outcome.writes / outcome.duration_s:,.0f} a second.",
        f"Longest outage: {outcome.longest_outage_s:.1f} s without an acknowledged write.",
        *outcome.problems,
    )
    if outcome.lost:
        first, confirmed_s = outcome.lost[0].command, outcome.lost[0].completed / 1e6
        says = f"The first appended {first.value!r} to {first.key}, and was acknowledged at {confirmed_s:.3f} s."
        tell(f"Lost writes: {len(outcome.lost):,}. {says}")
    elif outcome.lost is not None:
        tell("Lost writes: none, even after a kill -9 of all servers.")
    code = report_history(FileHistory(outcome.calls), SEARCH_S).code if outcome.writes or not outcome.untested else 0
    tell(*_list_violations(checks), "", *_describe_coverage(outcome))
    if code == FAILED or outcome.problems or outcome.lost or checks.violations:
        tell(f"FAILED. The run also ended early: {untested}." if untested and not outcome.problems else "FAILED.")
        code = FAILED
    elif untested:
        tell(f"NOT TESTED: {untested}. This run says nothing about the program's safety.")
        code = NOT_TESTED
    elif code == 0:
        tell("Passed. This run covers far fewer situations than orbital-raft test and can miss a mistake.")
        return 0
    _leave_evidence(cluster, checks, outcome.lost[0].completed / 1e6 if outcome.lost else math.inf)
    return code


def report_console(cluster: Cluster) -> int:
    """Stop a cluster that the user has quit, check its record, and return the exit code."""
    cluster.kill_all()
    checks = RecordChecks(cluster.record)
    if checks.unchecked_bytes > PART_BYTES:
        tell("Checking the record. Ctrl+C skips that.")
    checks.check(is_complete=True)
    if not (checks.violations or cluster.errors):
        tell(*_describe_clean_record(checks), *filter(None, [cluster.record.error]))
        return 0
    tell(*_list_violations(checks), "FAILED." if checks.violations else "FAILED: a server has stopped.")
    _leave_evidence(cluster, checks, math.inf)
    return FAILED


def tell(*texts: str) -> None:
    """Print some lines at once. They may quote a program, so control characters are escaped."""
    for line in "\n".join(texts).split("\n"):
        print(printable(line), flush=True)


def _list_violations(checks: RecordChecks) -> list[str]:
    """Return the lines about the violations. A cause that several share is named once."""
    return list(dict.fromkeys(line for each in checks.violations.values() for line in str(each).split("\n")))


def _describe_clean_record(checks: RecordChecks) -> list[str]:
    if not checks.judged:
        return ["NOT TESTED: no server has failed, but the record has too little to check any property."]
    held = f"{len(checks.judged)} of {len(JUDGED)} properties were checked, and hold"
    lines = [f"Passed. No server has failed. {held} in the record's {checks.lines:,} lines.", *_list_unchecked(checks)]
    if checks.missed:
        lines.append(f"Not checked, because the record keeps only its newest files: {checks.missed:,} earlier ones.")
    return lines


def _list_unchecked(checks: RecordChecks) -> list[str]:
    others = [name for name in JUDGED if name not in checks.judged]
    return [f"Not checked, because the program does not report enough: {', '.join(others)}."] if others else []


def _describe_coverage(outcome: FaultRunResult) -> list[str]:
    checks = outcome.checks
    counts = [f"{name} {outcome.faults[name]}" for name in ROUND]
    lines = [f"Covered in {outcome.duration_s:.0f} s: {', '.join(counts)}."]
    facts = [f"{len(checks.judged)} of {len(JUDGED)} properties checked in {checks.lines:,} lines"]
    if checks.leaders:
        facts.append(f"{len(checks.leaders):,} election{'s' * (len(checks.leaders) > 1)} won")
    if outcome.writes:
        facts.append(f"{outcome.messages / outcome.writes:,.1f} messages per acknowledged write")
    lines.append(f"The record: {', '.join(facts)}.")
    return lines + _list_unchecked(checks) if outcome.writes else lines


def _leave_evidence(cluster: Cluster, checks: RecordChecks, time_s: float) -> None:
    """Write the page for the first violation, or else for a time, and say where everything is."""
    if (cluster.errors or cluster.data.warning) and cluster.data.likely_cause:
        tell(cluster.data.likely_cause)
    tell(f"The disks, the program's stderr and the record are in {cluster.layout.folder}")
    violations = checks.violations.values()
    time_s = min((each.time_s for each in violations), default=time_s)
    try:
        causes = [each.cause for each in violations if each.cause]
        page = write_page(cluster.record, time_s, causes, cluster.data.command or ())
    except ClusterError as error:
        tell(f"There is no page: {error}.")
    else:
        tell(*filter(None, [page.code]), f"The page is {page.path}")
        if page.findings:
            tell(f"This opens it at the broken property: {page.url}")
