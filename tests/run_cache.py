"""A cache on disk that the processes of one test run share.

Parsing the lessons and their earlier revisions takes forty times as long as unpickling them, and each worker and each
forked server needs them. The folder is deleted after the run, so its results never come from other code.
"""

import atexit
import os
import pickle
import shutil
import tempfile
from contextlib import suppress
from functools import wraps
from hashlib import sha256
from pathlib import Path

import raft_core

VARIABLE = "PYTEST_RUN_CACHE"

if VARIABLE not in os.environ:
    os.environ[VARIABLE] = tempfile.mkdtemp(prefix="orbital-tests-")
    atexit.register(shutil.rmtree, os.environ[VARIABLE], ignore_errors=True)
FOLDER = Path(os.environ[VARIABLE])


def shared_by_processes(function, key_of):
    """Cache a function's results by the key of its arguments, unless that key is None."""

    @wraps(function)
    def cached(*arguments):
        key = key_of(*arguments)
        if key is None:
            return function(*arguments)
        # A test may start pytest on another checkout, or without the compiled simulator.
        file = FOLDER / sha256(repr((raft_core.__file__, function.__name__, key)).encode()).hexdigest()
        with suppress(OSError):
            return pickle.loads(file.read_bytes())  # noqa: S301 - written by this run
        result = function(*arguments)
        with suppress(OSError):
            with tempfile.NamedTemporaryFile(dir=FOLDER, delete=False) as unfinished:
                pickle.dump(result, unfinished)
            Path(unfinished.name).replace(file)
        return result

    return cached
