"""Repetitions of a run with one thing changed.

Read `run` first. An `other_run` leaves out an action or restores Raft's rules, and a `moved_run` does an action at
another time. Both are `analysis.work`, which the caller can interrupt.
"""
