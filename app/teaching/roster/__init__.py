"""The roster: a list of students, the matching of those who join to its entries, and the checks of a new list.

Read `entries` first. `upload` validates a list that `app.teaching.roster_files` has read, `conflicts` compares it with
the current one, and `preview` shows the result.
"""
