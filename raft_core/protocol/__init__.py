"""The protocol: one handler for each message, timer and request that a server can receive.

Read `election` first, and then `replication` and `commit`: they implement Figure 2. `dispatch` passes each message to
its handler.
"""

from raft_core.protocol.dispatch import after_commit, receive

__all__ = ["after_commit", "receive"]
