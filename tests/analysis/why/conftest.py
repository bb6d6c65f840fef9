import pytest

from raft_core.analysis.why.conditions import Reruns


@pytest.fixture
def without_reruns_of_actions(monkeypatch):
    """Answer as if the limit on work were reached after the decision, for tests that are about something else."""

    def judge_no_action(*_):
        yield
        return {}

    monkeypatch.setattr(Reruns, "judge_actions", judge_no_action)
