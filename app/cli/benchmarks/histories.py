"""The processor time to parse and check the client histories in a folder, and to shorten their counterexamples."""

from __future__ import annotations

from collections import Counter, defaultdict
from pathlib import Path
from time import process_time
from typing import Final

from app.checking.histories.formats import parse_history
from app.checking.histories.history import BadLineError, parse_value
from app.checking.histories.jepsen_events import EXAMPLE
from raft_core.check.counterexample import shrink
from raft_core.check.linearizability import search_keys

SUFFIXES: Final = (".edn", ".log", ".txt", ".jsonl")


def main(folder: Path) -> int:
    """Print a table with one row for each subfolder. Registers below a folder named `knossos` start at 0."""
    # The EDN library builds its parser on first use, which is part of start-up.
    parse_history(EXAMPLE)
    measured: defaultdict[Path, list[tuple[str, float]]] = defaultdict(list)
    for path in sorted(folder.rglob("*")):
        if path.suffix in SUFFIXES:
            start = process_time()
            verdict = _check(path)
            measured[path.parent.relative_to(folder)].append((verdict, process_time() - start))
    print("Processor time in seconds.")
    print(f"{'folder':<32}{'yes':>5}{'no':>5}{'unknown':>9}{'refused':>9}{'total':>8}{'slowest':>9}")
    for name, results in measured.items():
        count, times = Counter(verdict for verdict, _ in results), [seconds for _, seconds in results]
        verdicts = f"{count['yes']:>5}{count['no']:>5}{count['unknown']:>9}{count['refused']:>9}"
        print(f"{name!s:<32}{verdicts}{sum(times):>8.2f}{max(times):>9.2f}")
    return 0


def _check(path: Path) -> str:
    try:
        history = parse_history(path.read_text("utf-8"), parse_value("0") if "knossos" in path.parts else None)
    except BadLineError, UnicodeDecodeError:
        return "refused"
    verdict, keys = search_keys(history.calls, history.values)
    if verdict == "no":
        shrink([call for call in history.calls if call.command.key == keys[0]], history.initial)
    return verdict
