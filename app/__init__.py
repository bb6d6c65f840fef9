"""The web application: rooms that stream a simulated Raft cluster to browsers.

This package is private. Programs use the `orbital-raft` command or the HTTP API.

Read `lab` first, which runs the rooms. `teaching` adds lectures and courses, and `server` puts the application
together. ARCHITECTURE.md describes the other folders.
"""
