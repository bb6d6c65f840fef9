"""The web application: rooms that stream a simulated Raft cluster to browsers.

This package is private, except for the names that docs/reference/library.md lists under "The package app".

Read `lab` first, which runs the rooms. `teaching` adds lectures and courses, and `server` puts the application
together. ARCHITECTURE.md describes the other folders.
"""

import app.earlier_names  # noqa: F401 - programs import the modules under their earlier names as well
