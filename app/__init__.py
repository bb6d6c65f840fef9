"""The web application: rooms that stream a simulated Raft cluster to browsers.

This package is private, except for the names that docs/reference/library.md lists under "The package app".
"""

import app.earlier_names  # noqa: F401 - programs import the modules under their earlier names as well
