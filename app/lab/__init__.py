"""Live rooms and their routes. Nothing here knows about students, lectures or grades.

Read `live` first: it runs a simulated cluster in each room, and `saving` is the write-ahead log of a room. `offline`
turns a session into one HTML page. `routes` serves the lab and practice with the services of a `context`.
"""
