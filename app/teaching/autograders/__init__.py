"""Grading away from the server: Gradescope autograders, and the archive of a project's hand-ins.

Read `package` first. It bundles `autograder` (for lessons) or `program_autograder` (for students' programs) with the
modules that they import, which may therefore use only the standard library.
"""
