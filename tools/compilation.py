"""`raft_core` compiled with mypyc: the same modules and the same runs, several times as fast.

`python -m tools.compilation FOLDER` makes a copy of the package there, with the compiled modules beside their source.
Python takes the compiled one where there are both.
"""

from __future__ import annotations

import os
import shutil
import sys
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
    "check/texts.py",
    "earlier_names.py",
    "event/__init__.py",
    "explore/small_world.py",
    "export/",
    "observe/",
    "outside/",
    "phrase.py",
    "protocol/reasons.py",
    "script/start.py",
    "script/words.py",
    "sim/__init__.py",
    "sim/intervention/texts.py",
    "telling/",
    "text.py",
    "trace/read.py",
    "units.py",
    "variant/",
)
"""What stays as it is: texts, which mypyc does not understand, what reads files, and what no simulation waits for.

Compiled code stops where a value from a file has another type than expected; ours says what is wrong with the file.
"""


def compile_core(target: Path, optimization: str = "3", modules: tuple[str, ...] = ()) -> None:
    """Put the package into a folder, compiled, or only some of its modules. Ends the program where that fails."""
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
        # mypyc names modules by their path from here.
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
    """Compile on all processors: setuptools would take one file of an extension after the other."""
    compiler = command.compiler

    def compile_all(sources: list[str], **options: object) -> list[str]:
        of = options.get
        _, objects, after, defined, build = compiler._setup_compile(
            of("output_dir"), of("macros"), of("include_dirs"), sources, of("depends"), of("extra_postargs")
        )
        before = compiler._get_cc_args(defined, of("debug"), of("extra_preargs"))
        # mypyc stops at every warning, and each compiler warns of other things. This one alone means a wrong program.
        after = [*after, "-Wno-error", "-Werror=int-conversion"]
        # Machine words must wrap around (native_chance.py). Hidden functions call each other without a detour.
        after += ["-fwrapv", "-fvisibility=hidden"]
        with ThreadPool() as pool:
            pool.map(lambda made: compiler._compile(made, *build[made], before, after, defined), objects)
        return list(objects)

    if compiler.compiler_type == "unix":
        compiler.compile = compile_all
    type(command).build_extensions(command)


def _write_out(folder: Path, modules: tuple[str, ...] = ()) -> list[str]:
    """Write the sources for mypyc; the paths of those to compile."""
    sources = {path.relative_to(ROOT): path.read_text(encoding="utf-8") for path in (ROOT / PACKAGE).rglob("*.py")}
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
