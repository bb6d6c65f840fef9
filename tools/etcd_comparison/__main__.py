"""Record each incident on etcd, run it in the simulator, and print the table of docs/reference/etcd-comparison.md."""

from __future__ import annotations

import argparse
import shutil
import sys
from pathlib import Path

from raft_core.metrics.sample import format_value
from tools.environment import ROOT, stop
from tools.etcd_comparison.conclusions import check_summaries, conclude, recorded, simulated
from tools.etcd_comparison.incidents import INCIDENTS, NOT_SIMULATED
from tools.etcd_comparison.real import record


def main(arguments: list[str]) -> int:
    """Return 1 if an operator would conclude something else from the simulator, or if a summary is wrong."""
    incidents = (*INCIDENTS, *NOT_SIMULATED)
    parser = argparse.ArgumentParser("make compare-etcd", description=__doc__)
    parser.add_argument("names", nargs="*", metavar="INCIDENT", help=", ".join(each.name for each in incidents))
    parser.add_argument("--out", type=Path, default=ROOT / "build" / "etcd", help="the folder for the scrapes")
    parser.add_argument("--reuse", action="store_true", help="compare the scrapes in that folder, and start no etcd")
    args = parser.parse_args(arguments)
    if unknown := set(args.names) - {each.name for each in incidents}:
        parser.error(f"there is no incident {min(unknown)}")
    if not args.reuse and not all(map(shutil.which, ("etcd", "prometheus", "curl", "strace"))):
        stop("the comparison needs Linux, with Debian's packages etcd-server, prometheus, curl and strace")
    print("| incident | etcd | `blocking_disk=on` | the default |\n|---|---|---|---|")
    differences, mistakes = 0, list[str]()
    for incident in (each for each in incidents if each.name in args.names or not args.names):
        folder = args.out / incident.name
        if not args.reuse:
            record(incident, folder)
        mistakes += check_summaries(incident, folder)
        if incident in NOT_SIMULATED:
            continue
        real = conclude(recorded(folder / "1s"))
        blocking, default = (conclude(simulated(incident, is_blocking=each)) for each in (True, False))
        cells = [
            f"the same ({format_value(each.latency_ms)} ms)" if each == real else f"**differs:** {each}"
            for each in (blocking, default)
        ]
        print(f"| {incident.title} | {real} | {' | '.join(cells)} |", flush=True)
        differences += blocking != real
    print("", *mistakes or ["The summaries of both recipes are as expected."], sep="\n")
    return min(1, differences + len(mistakes))


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
