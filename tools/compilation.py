"""Compilation of `raft_core` with mypyc, which makes the same runs several times as fast.

`python -m tools.compilation FOLDER` copies the package there and puts the compiled modules beside their sources. Python
prefers the compiled ones.
"""

from __future__ import annotations

import os
import shutil
import sys
from contextlib import chdir
from multiprocessing.pool import ThreadPool
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import TYPE_CHECKING, Final

from tools import native_chance
from tools.environment import ROOT, stop
from tools.native_classes import dataclasses_in, plain_classes_in, written_out

if TYPE_CHECKING:
    from setuptools.command.build_ext import build_ext  # type: ignore[import-untyped]

PACKAGE: Final = "raft_core"
LEFT_OUT: Final = (
    "__init__.py",
    "analysis/",
    "check/texts.py",
    "event/__init__.py",
    "explore/client_harm.py",
    "explore/small_world.py",
    "export/",
    "marks.py",
    "notes.py",
    "observe/",
    "programs/",
    "phrase.py",
    "practice/",
    "protocol/reasons.py",
    "rules/markings.py",
    "rules/objections.py",
    "script/error.py",
    "script/notes.py",
    "script/predicate/wording.py",
    "script/puzzles.py",
    "script/stalls.py",
    "script/start.py",
    "script/texts.py",
    "script/words.py",
    "sim/__init__.py",
    "sim/blocking.py",
    "sim/intervention/texts.py",
    "sim/starting_leaders.py",
    "descriptions/",
    "text.py",
    "trace/read.py",
    "trace/texts.py",
    "units.py",
    "variant/",
)
"""The modules that are not compiled: texts, which mypyc cannot handle, file readers, and code that is not
time-critical.

Compiled code raises TypeError for a wrongly typed value from a file, instead of our explanatory error. It also
rejects the subclasses of its classes that the application defines, such as `LessonError`.
"""
UNRELATED: Final = "practice"
"""A subpackage that the simulator does not import, so mypyc need not read it."""


def translate_core() -> list[str]:
    """Translate the whole package to C without compiling that, and return the modules. Exit on failure."""
    from mypyc.build import mypycify

    with TemporaryDirectory() as folder, chdir(folder):
        chosen = _write_out(Path(folder))
        mypycify(chosen, multi_file=True, target_dir="c", group_name=PACKAGE)
    return chosen


def compile_core(target: Path, optimization: str = "3", modules: tuple[str, ...] = ()) -> None:
    """Compile the package, or only `modules`, into a folder. Exit on failure."""
    try:
        from mypyc.build import mypycify
        from setuptools import Distribution  # type: ignore[import-untyped]
    except ImportError as error:
        stop(f"{error.name} is missing, which compiles {PACKAGE}: install mypy[mypyc]")
    target = target.resolve()
    shutil.rmtree(target / PACKAGE, ignore_errors=True)
    shutil.copytree(ROOT / PACKAGE, target / PACKAGE, ignore=shutil.ignore_patterns("__pycache__", "*.so", "*.pyd"))
    with TemporaryDirectory() as folder:
        chosen = _write_out(Path(folder), modules)
        # mypyc derives module names from paths relative to the working directory.
        os.chdir(folder)
        extensions = mypycify(
            chosen, opt_level=optimization, debug_level="0", multi_file=True, target_dir="c", group_name=PACKAGE
        )
        command = Distribution({"name": PACKAGE, "ext_modules": extensions}).get_command_obj("build_ext")
        command.build_lib, command.build_temp = str(target), "objects"
        command.ensure_finalized()
        command.build_extensions = lambda: _build(command)
        command.run()
        os.chdir(ROOT)


def _build(command: build_ext) -> None:
    """Compile on all processors. setuptools would compile the files of an extension serially."""
    compiler = command.compiler

    def compile_all(sources: list[str], **options: object) -> list[str]:
        of = options.get
        _, objects, after, defined, build = compiler._setup_compile(
            of("output_dir"), of("macros"), of("include_dirs"), sources, of("depends"), of("extra_postargs")
        )
        before = compiler._get_cc_args(defined, of("debug"), of("extra_preargs"))
        # mypyc treats warnings as errors, and they vary between compilers. Only this one indicates a bug.
        after = [*after, "-Wno-error", "-Werror=int-conversion"]
        # Integers must wrap around (native_chance.py). Hidden symbols let functions call each other directly.
        after += ["-fwrapv", "-fvisibility=hidden"]
        with ThreadPool() as pool:
            pool.map(lambda made: compiler._compile(made, *build[made], before, after, defined), objects)
        return list(objects)

    if compiler.compiler_type == "unix":
        compiler.compile = compile_all
    type(command).build_extensions(command)


def _write_out(folder: Path, modules: tuple[str, ...] = ()) -> list[str]:
    """Write the sources for mypyc, and return the paths to compile."""
    paths = [path for path in (ROOT / PACKAGE).rglob("*.py") if not path.is_relative_to(ROOT / PACKAGE / UNRELATED)]
    sources = {path.relative_to(ROOT): path.read_text(encoding="utf-8") for path in paths}
    chance = Path(native_chance.MODULE)
    sources[chance] = native_chance.in_machine_words(sources[chance])
    dataclasses = {name for source in sources.values() for name in dataclasses_in(source)}
    plain = plain_classes_in(sources.values())
    for path, source in sources.items():
        (folder / path).parent.mkdir(parents=True, exist_ok=True)
        (folder / path).write_text(written_out(source, dataclasses, plain), encoding="utf-8")
    names = [path.relative_to(PACKAGE).as_posix() for path in sorted(sources)]
    return [f"{PACKAGE}/{name}" for name in names if not name.startswith(LEFT_OUT) and name.startswith(modules or "")]


if __name__ == "__main__":
    compile_core(Path(sys.argv[1]), sys.argv[2] if len(sys.argv) > 2 else "3", tuple(sys.argv[3:]))
