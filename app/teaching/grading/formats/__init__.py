"""Grade output formats: tables, JSON, and import formats for learning platforms.

Read `exports` first: it writes grades in a chosen format, using modules such as `tables`, `canvas` and `document`.
`platform_gradebook` decides which cells a file for `canvas` or `moodle` may overwrite.
`report` is a student's own report.
"""
