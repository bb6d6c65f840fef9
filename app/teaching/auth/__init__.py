"""Tokens, cookies, join codes and the instructor key, and the throttles that limit guessing them.

Read `tokens` first. `sign_out` describes how a course revokes them.
"""
