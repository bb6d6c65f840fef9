"""The named goals of puzzles. Read `catalogue` first: it has their meanings."""
