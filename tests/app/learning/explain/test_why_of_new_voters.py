"""Adding an empty server as a voter explains that the dissertation would have it catch up first."""

from __future__ import annotations

import pytest

from app.learning.explain.why import explain
from raft_core.event import ConfigurationAppended
from raft_core.script import parse, run
from raft_core.session import Session

ELECTED = """
cluster S1 S2 S3 network=manual timers=manual fsync=0us
timeout S1
deliver S1>S2 RequestVote; deliver S2>S1 RequestVoteReply
settle; heartbeat S1; settle
"""


@pytest.mark.parametrize("change", ["add S4", "reconfigure S1 S4 S5"])
def test_explanation_notes_that_new_voters_count_immediately(change: str) -> None:
    sessions: list[Session] = []
    run(parse(ELECTED + change), observe=lambda session, _: sessions.append(session))
    session = sessions[-1]
    position = next(
        step.position
        for step in session.timeline.steps(session.main)
        if any(isinstance(event, ConfigurationAppended) for event in step.events)
    )
    told = explain(session, session.main, position, None, 1)
    [clause] = [clause for verdict in told.verdicts for clause in verdict.clauses if clause.id == "caught_up"]
    assert clause.section == "diss. 4.2.1"
    assert clause.says == "not checked: they count right away; in the dissertation they catch up first"
