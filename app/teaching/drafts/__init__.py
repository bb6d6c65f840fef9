"""The server side of the editor in which instructors write their own lessons.

Read `jobs` first. `buttons` turns a run into buttons, and `playing` presses them. `writing` turns a draft into the
files of a lesson, `review` finds its problems, and `archive` packs and unpacks it. `jobs` has the functions that run in
worker processes.
"""
