"""The models of the JSON that server and browser exchange: WebSocket frames, and HTTP requests and responses.

Read `browser` first, and then `server`: they have the frames of a room in each direction. `state` and `step` describe
the cluster, and `schema` publishes the frames. Modules such as `course` and `homework` have the JSON of the HTTP
routes.
"""

from typing import Final

PROTOCOL: Final = "orbital-raft.v1"
"""The websocket sub-protocol. Increase its number for a change that breaks pages that are already open."""
