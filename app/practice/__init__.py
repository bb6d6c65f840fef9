"""Practice problems as a service, independent of HTTP.

`service.Practice` poses and judges problems in worker processes, which run the functions in `jobs`. `documents` has
the JSON that students receive.

This module imports nothing, so that a worker process starts quickly.
"""
