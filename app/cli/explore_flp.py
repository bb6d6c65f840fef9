"""`orbital-raft explore --flp`: run the Fischer-Lynch-Paterson adversary, which tries to prevent elections."""

from __future__ import annotations

import argparse
from pathlib import Path
from typing import TYPE_CHECKING, Final

from app.cli.files import print_error, tell

if TYPE_CHECKING:
    from raft_core.explore.flp import FlpRun

MAX_CHOICES_SHOWN: Final = 12
"""The maximum number of adversary choices to print."""

NO_LEADER: Final = 1


def play(args: argparse.Namespace) -> int:
    """Run the adversary and print its choices. Return 0 if a leader was elected, otherwise 1."""
    from raft_core.explore.flp import equal, randomized, run_flp, script_of

    servers = args.servers or 5
    scenario = randomized(servers, args.seed) if args.randomized else equal(servers)
    run = run_flp(scenario, args.flp, args.bound)
    for choice in run.choices[:MAX_CHOICES_SHOWN]:
        print(f"{choice.time_us / 1_000_000:8.3f} s  {choice.why}")
    if len(run.choices) > MAX_CHOICES_SHOWN:
        print(f"... and {len(run.choices) - MAX_CHOICES_SHOWN:,} more choices.")
    print(f"\n{_summary(run)}")
    if args.out is not None:
        path: Path = args.out / "flp.raft"
        try:
            path.write_text(script_of(run), encoding="utf-8", newline="\n")
        except OSError as error:
            print_error(f"orbital-raft: --out: cannot write {path}: {error.strerror}")
            return 2
        tell(f"Written to {path}, with the reason for every choice.")
    return 0 if run.leader else NO_LEADER


def _summary(run: FlpRun) -> str:
    delivered, held_ms = len(run.choices), run.longest_hold_us // 1_000
    if run.leader:
        forced = sum(choice.forced for choice in run.choices)
        return (
            f"S{run.leader} is the leader after {run.rounds} terms: {forced} of {delivered:,} messages had to arrive "
            "when the adversary would have kept them."
        )
    left = f"{run.undelivered} are still held" if run.undelivered else "every one arrived"
    return (
        f"Nobody was elected in {run.rounds} terms and {run.end_us / 1_000_000:.1f} s. {delivered:,} messages were "
        f"delivered, {left}, and none was held for more than {held_ms:,} ms."
    )
