"""Replays a trace against its lesson, to find the goals that it meets and the answers that are correct.

Read `lesson_replay` first. `compile` makes an `assignment` from a lesson and its `rubric`. `matching` finds the
revision that a trace belongs to, `lesson_replay` plays it, and `verdicts` turns the replay into `results`.
`combine` adds up a student's results. These modules run on Gradescope too, so all but `compile` need only the standard
library.
"""
