"""The server side of the editor in which instructors write their own lessons.

Read `jobs` first. `examples` turns a run with notes into a draft, and `playing` presses its buttons. `writing` turns
a draft into the files of a lesson, `review` finds its problems, and `archive` packs and unpacks it. `jobs` has the
functions that run in worker processes.
"""
