"""Tools for lesson authors: scaffolding and checking.

Read `check` first: it implements `orbital-raft lessons check` with most of the other modules. `scaffold` creates
scenarios.
"""
