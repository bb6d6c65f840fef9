"""JSON documents: the state of a cluster, the changes between steps, and replayable traces.

Read `document` first: it serializes a world, and `delta` the changes to one. `record` writes a trace, `read` parses it,
and `verify` replays it.
"""
