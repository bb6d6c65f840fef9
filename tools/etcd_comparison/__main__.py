"""Record each incident on etcd, run it in the simulator, and print the table of docs/reference/etcd-comparison.md."""

from __future__ import annotations

import argparse
import shutil
import sys
from pathlib import Path

from raft_core.metrics.sample import format_value
from tools.environment import ROOT, stop
from tools.etcd_comparison.conclusions import conclude, recorded, simulated
from tools.etcd_comparison.incidents import INCIDENTS
from tools.etcd_comparison.real import record


def main(arguments: list[str]) -> int:
    """Return 1 if an operator would conclude something else from the simulator than from etcd."""
    parser = argparse.ArgumentParser("make compare-etcd", description=__doc__)
    parser.add_argument("names", nargs="*", metavar="INCIDENT", help=", ".join(each.name for each in INCIDENTS))
    parser.add_argument("--out", type=Path, default=ROOT / "build" / "etcd", help="the folder for the scrapes")
    parser.add_argument("--reuse", action="store_true", help="compare the scrapes in that folder, and start no etcd")
    args = parser.parse_args(arguments)
    if unknown := set(args.names) - {each.name for each in INCIDENTS}:
        parser.error(f"there is no incident {min(unknown)}")
    if not args.reuse and not (shutil.which("etcd") and shutil.which("strace")):
        stop("the comparison needs Linux, with Debian's packages etcd-server and strace")
    print("| incident | etcd | `blocking_disk=on` | the default |\n|---|---|---|---|")
    differences = 0
    for incident in (each for each in INCIDENTS if each.name in args.names or not args.names):
        folder = args.out / incident.name
        if not args.reuse:
            record(incident, folder)
        real = conclude(recorded(folder))
        blocking, default = (conclude(simulated(incident, is_blocking=each)) for each in (True, False))
        cells = [
            f"the same ({format_value(each.latency_ms)} ms)" if each == real else f"**differs:** {each}"
            for each in (blocking, default)
        ]
        print(f"| {incident.title} | {real} | {' | '.join(cells)} |", flush=True)
        differences += blocking != real
    return min(1, differences)


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
