"""The parts of the problem type `puzzle`: its rules, its starting situations, and the searches for short solutions.

Read `puzzle` first: it has the rules. `situations` generates puzzles, and `judging` turns one into a problem.
"""
