"""The grading of a class: from the traces that students hand in to scores, reports and grade files.

Results claimed in a trace are never trusted, and its author is trusted only if the server's signature is valid. The
core modules (`judge`, `sheet`, `sources`) depend only on the standard library, `raft_core` and
`app.learning.judging`, so the same code runs on Gradescope (`app.teaching.autograders`).

A trace passes from `sources` through `judge` and `owners` into a `sheet`, which `formats` write. `owners` asks
`layouts` and `submitters` who handed in each file. `weights`, `exercises` and `attempts` add the generated problems.
`puzzles` and `typed_names` grade an instructor's puzzle instead of a lesson. `choices` has the defaults.

Read `judge` first, and then `submissions`, which joins these steps for the command and for the page (`uploads`).
"""
