"""The base classes of lectures and homework, which are both *sessions*: their members, join codes and expiry.

Read `state` first. `registry` holds the sessions of one kind, `owner` is their view of the course, and `retention`
decides when they are deleted.
"""
