"""Grading several submissions with one autograder archive, at a fraction of the cost of unpacking and running each."""

import io
import json
import subprocess
import sys
from contextlib import suppress
from hashlib import sha256
from importlib.machinery import EXTENSION_SUFFIXES
from pathlib import Path
from tempfile import TemporaryDirectory, mkdtemp
from zipfile import ZipFile

from tests import run_cache
from tests.grading.gradescope import GRADE_EACH, METADATA


def autograde(package, submissions):
    """Return the results of an autograder archive for folders of submitted files, both by student."""
    with TemporaryDirectory() as name, ZipFile(io.BytesIO(package)) as archive:
        source, metadata = Path(name, "source"), Path(name, "submission_metadata.json")
        archive.extractall(source, [each for each in archive.namelist() if not each.endswith(".py")])
        metadata.write_text(json.dumps(METADATA), encoding="utf-8")
        results = {student: Path(name, student, "results.json") for student in submissions}
        arguments = [[source, folder, metadata, results[student]] for student, folder in submissions.items()]
        # -S hides installed packages, and -I hides the checkout.
        command = [sys.executable, "-I", "-S", "-c", GRADE_EACH, json.dumps(arguments, default=str)]
        subprocess.run(command, cwd=_unpack_code(archive), check=True)
        return {student: json.loads(file.read_text(encoding="utf-8")) for student, file in results.items()}


def _unpack_code(archive):
    """Return a folder with an archive's Python files. Archives with the same code share it, and so its bytecode."""
    code = [each for each in archive.infolist() if each.filename.endswith(".py")]
    compiled = sys.modules.get("tests.compiled")
    key = compiled is None, [(each.filename, each.CRC) for each in code]
    folder = run_cache.FOLDER / sha256(repr(key).encode()).hexdigest()
    if not folder.exists():
        unfinished = Path(mkdtemp(dir=run_cache.FOLDER))
        archive.extractall(unfinished, code)
        if compiled is not None:
            _link_compiled_modules(compiled.FOLDER, unfinished)
        # Another worker may have finished first.
        with suppress(OSError):
            unfinished.rename(folder)
    return folder


def _link_compiled_modules(build, folder):
    """Link the compiled modules whose sources are in a folder, and their common library."""
    for file in build.rglob(f"*{EXTENSION_SUFFIXES[0]}"):
        link = folder / file.relative_to(build)
        if file.parent == build or link.with_name(f"{file.name.partition('.')[0]}.py").exists():
            link.symlink_to(file)
