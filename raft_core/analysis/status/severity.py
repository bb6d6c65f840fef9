"""The difference between findings that are harm, and those that only show a departure from Raft."""

from typing import Final

from raft_core.check import Finding

UNSAFE_PROPERTIES: Final = frozenset(
    {
        "election_safety",
        "leader_append_only",
        "log_matching",
        "leader_completeness",
        "state_machine_safety",
        "linearizability",
        "exactly_once",
    }
)
"""The five safety properties of the paper's Figure 3, and the two that a wrong answer to a client breaks.

A finding of `liveness` is a lack of progress. Any other finding shows that a server has departed from Raft, which may
or may not lead to harm.
"""


def is_unsafe(finding: Finding) -> bool:
    """Return whether a finding is harm. A leader that lacks votes does none until its term has a second leader."""
    is_lone_leader = finding.property == "election_safety" and len(finding.servers) == 1
    return finding.property in UNSAFE_PROPERTIES and not is_lone_leader
