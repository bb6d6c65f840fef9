"""Savings for the hundreds of applications that tests create: shared caches, and journals without fsync."""

from functools import cache, partial, wraps
from importlib import import_module
from inspect import isfunction

from fastapi import routing
from fastapi.dependencies import utils
from jinja2 import BytecodeCache

from app.common import languages, templates
from app.lab.routes import scenario_pages
from app.learning.lessons import history, library
from app.server import application as main
from app.storage import repair, store
from app.teaching.autograders import package
from tests.run_cache import shared_by_processes
from tools.environment import ROOT

UNCHANGING = [ROOT]
"""The folders whose files no test changes any more."""


def install():
    """Make all applications share their translations, lessons, recordings, static files and compiled code."""
    repair.connect = _connect_without_fsync
    languages.read_words = _cached(languages.read_words, _unchanging_key)
    languages.Words.browser_modules = cache(languages.Words.browser_modules)
    main.Files = _cached(main.Files, _static_files_key)
    # The package has a function of the same name.
    loading = import_module("app.learning.lessons.load")
    load_lesson = shared_by_processes(loading.load_lesson, _lesson_key)
    loading.load_lesson = library.load_lesson = _cached(load_lesson, _lesson_key)
    history._packaged = cache(shared_by_processes(history._packaged.__wrapped__, _unchanging_key))
    scenario_pages.record_scenario = shared_by_processes(scenario_pages.record_scenario, _recording_key)
    package._modules = _cached(package._modules, lambda root, entry: _unchanging_key(root) and (root, entry))
    library._stamp = _cached(library._stamp, _unchanging_key)
    templates.Environment = partial(templates.Environment, bytecode_cache=_CompiledTemplates())
    # FastAPI analyses the signature of each endpoint, and builds a validator for each parameter and response.
    utils.get_typed_signature = _cached(utils.get_typed_signature, _endpoint_key)
    routing.get_typed_return_annotation = _cached(routing.get_typed_return_annotation, _endpoint_key)
    utils.analyze_param = _cached(utils.analyze_param, _parameter_key)
    routing.create_model_field = cache(routing.create_model_field)
    routing.compile_path = cache(routing.compile_path)
    utils.get_path_param_names = cache(utils.get_path_param_names)


def _connect_without_fsync(path):
    """Open a journal whose commits survive a killed process, but not a power cut, which no test can cause."""
    connection = store.connect(path)
    with store.closing_on_error(connection):
        connection.execute("PRAGMA synchronous = OFF")
    return connection


def _cached(function, key_of):
    """Cache a function's results by the key of its arguments, unless that key is None."""
    results = {}

    @wraps(function)
    def cached(*arguments, **keywords):
        key = key_of(*arguments, **keywords)
        if key is None:
            return function(*arguments, **keywords)
        if key not in results:
            results[key] = function(*arguments, **keywords)
        return results[key]

    return cached


def _unchanging_key(path):
    """Return None for a file or folder that a test may still change."""
    return path if any(map(path.is_relative_to, UNCHANGING)) else None


def _static_files_key(folder, generated, *, reloads):
    return _unchanging_key(folder) and (folder, frozenset(generated.items()), reloads)


def _lesson_key(folder, above):
    return _unchanging_key(folder) and (folder, above)


def _recording_key(lesson, scenario, words):
    """Identify the English recording of a scenario. Tests may edit a translation, or a scenario without its files."""
    if words.tag != languages.ENGLISH_TAG or not _unchanging_key(lesson.folder):
        return None
    return scenario_pages.ScenarioReading(lesson, scenario).key


def _endpoint_key(endpoint):
    """Identify an endpoint by its signature, because every application creates its own closure."""
    if not isfunction(endpoint) or hasattr(endpoint, "__wrapped__"):
        return None
    signature = endpoint.__annotations__, endpoint.__defaults__, endpoint.__kwdefaults__
    return endpoint.__module__, endpoint.__code__, repr(signature)


def _parameter_key(*, param_name, annotation, value, path_param_names):
    return param_name, annotation, repr(value), frozenset(path_param_names)


class _CompiledTemplates(BytecodeCache):
    """Jinja's compiled templates, in memory, by name and source."""

    def __init__(self):
        self._code = {}

    def load_bytecode(self, bucket):
        bucket.code = self._code.get((bucket.key, bucket.checksum))

    def dump_bytecode(self, bucket):
        self._code[bucket.key, bucket.checksum] = bucket.code
