"""The pages, HTTP API and WebSocket of lectures.

Read `join` first: it creates and joins lectures. `control` has the members' actions, and `socket` sends their updates.
"""
