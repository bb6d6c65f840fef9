"""Servers that are run by a student's program, which answers each JSON line with another.

See docs/reference/program-protocol.md.

This package does no I/O. `app/checking/own_raft` manages the processes and passes their output in.

Read `program_server` first: it sends an input, parses the `answer` and applies its `effect`. `comparison` compares one
answer with the built-in Raft's, and `reference` collects the deviations of a whole run.
"""
