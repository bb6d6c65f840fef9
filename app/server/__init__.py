"""The web application that combines all routes and services, on one machine or several.

Read `application` first: it creates the application, and `serving` runs it with uvicorn. `several_servers` shares it
among servers on PostgreSQL, and `shared_database_server` runs one of them.
"""

from importlib import import_module
from pkgutil import iter_modules


def __getattr__(name: str) -> object:
    """Return a name of `serving`, which earlier releases offered as the module `app.server`."""
    if name.startswith("_") or any(module.name == name for module in iter_modules(__path__)):
        raise AttributeError(name)
    return getattr(import_module("app.server.serving"), name)
