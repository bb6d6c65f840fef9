"""Checkers that verify Raft's properties after every step.

Each file covers one group of properties. A violation is reported as a `Finding`. Checkers can see all state, including
disks and messages, and do not rely on anything that the protocol computed.
"""

from raft_core.check.checks import Checks
from raft_core.check.finding import PROPERTIES, Finding
from raft_core.check.history import PENDING, Call
from raft_core.check.linearizability import linearizable

__all__ = ["PENDING", "PROPERTIES", "Call", "Checks", "Finding", "linearizable"]
