"""The command line of `make bench-load`."""

from __future__ import annotations

import argparse

from app.bench.command import parse_arguments, print_measurements
from app.bench.load.measures import MEASURES, Options
from app.bench.server import server
from app.bench.table import Row


def main() -> None:
    options = Options()
    parser = argparse.ArgumentParser(
        "python3 -m tools bench-load", description="Measures a server under the load of many viewers, on the loopback."
    )
    parser.add_argument("--viewers", type=int, default=options.viewers, help=f"per room or class ({options.viewers})")
    parser.add_argument("--sandboxes", type=int, default=options.sandboxes, help=f"rooms ({options.sandboxes})")
    parser.add_argument("--students", type=int, default=options.students, help=f"that arrive ({options.students})")
    parser.add_argument("--seconds", type=float, default=options.seconds, help=f"for each ({options.seconds:.0f})")
    chosen = parse_arguments(parser, MEASURES)
    if min(chosen.viewers, chosen.sandboxes, chosen.students, chosen.seconds) < 1:
        parser.error("it takes at least one viewer, one sandbox, one student and one second")
    options = Options(chosen.viewers, chosen.sandboxes, chosen.students, chosen.seconds)
    most = str(options.viewers + options.sandboxes + 10)
    connections = str(3 * (options.viewers + options.sandboxes + 10))
    limits = ("--max-viewers", most, "--max-rooms", most, "--max-openings", most, "--max-members", most)

    def measure(name: str) -> list[Row]:
        with server(*limits, "--max-connections", connections, "--stall-seconds", "2") as running:
            return MEASURES[name](running, options)

    print_measurements(chosen.measure, measure)


if __name__ == "__main__":
    main()
