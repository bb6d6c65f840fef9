"""Checks of the recordings that a scenario links to."""

from __future__ import annotations

import re
from collections.abc import Iterator
from typing import Final

from app.learning.lessons.model import Scenario
from raft_core.observe.observation import LogError
from raft_core.observe.read import read_runs
from raft_core.observe.verdict import check_run

_LINK: Final = re.compile(r'href="([^":]+)\.jsonl"')


def wrong_recordings(scenario: Scenario) -> Iterator[str]:
    """Yield a message for each linked recording that is missing or cannot be replayed."""
    linked, known = _linked(scenario), scenario.recordings
    for name in linked:
        if name not in known:
            yield f"the recording {name}.jsonl is not there; there are {', '.join(known) or 'none'}"
            continue
        try:
            check_run(read_runs(known[name].read_text(encoding="utf-8")).runs[0])
        except (LogError, UnicodeDecodeError) as error:
            yield f"{name}.jsonl: {error}"
    if known.keys() & linked and not scenario.program:
        yield "it has recordings, and does not say which program plays in them; add program: and its name"


def unused_recordings(scenario: Scenario) -> Iterator[str]:
    """Yield a warning for each `.jsonl` file that no text links to. It may be an unrelated file, such as a trace."""
    linked = _linked(scenario)
    return (f"no text has a link to the recording {name}.jsonl" for name in scenario.recordings if name not in linked)


def _linked(scenario: Scenario) -> list[str]:
    texts = [text for step in scenario.steps for text in (step.html, *step.hints, step.reveal)]
    return list(dict.fromkeys(name for text in texts for name in _LINK.findall(text)))
