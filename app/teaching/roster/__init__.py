"""Enrolment that lectures and homework share: class lists, names, tokens and the event log.

Read `state` first. `state`, `registry` and `event_log` are the base of both lectures and homework, which do not import
each other. `sign_out` describes how a course revokes their keys and tokens.
"""
