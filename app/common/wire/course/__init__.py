"""The requests and JSON responses of the course routes. Times are Unix timestamps in seconds.

Read `overview` first.
"""
