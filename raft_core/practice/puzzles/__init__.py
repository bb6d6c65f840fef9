"""Puzzles: a start, a goal and the allowed moves. Read `puzzle` first: it has the rules and the referee.

For the problem type `puzzle`, `situations` generates puzzles, and `judging` turns one into a problem. An instructor's
own puzzle is `authored`: `making` finds it in a run, `variations` renames it, and `hand_ins` judges a student's trace.
"""
