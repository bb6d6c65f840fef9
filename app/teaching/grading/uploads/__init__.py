"""The traces that an instructor uploads on the page Grade traces.

Read `registry` first: it keeps each upload's `files` for a while, and runs its `jobs` in the workers. `overview` writes
the page's table, and `puzzle_overview` that of a puzzle.
"""
