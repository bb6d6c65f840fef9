"""The base classes of lectures and homework. Both are *sessions*: they have a join code, members and rooms.

Read `state` first. `registry` holds the sessions of one kind, `owner` is their view of the course, and `retention`
decides when they are deleted.
"""
