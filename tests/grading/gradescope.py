"""Running an autograder archive as Gradescope does."""

import io
import json
import subprocess
import sys
import zipfile
from pathlib import Path
from typing import Any

METADATA = {"created_at": "2025-11-18T15:00:00.000000+01:00", "users": [{"email": "Ada@example.edu", "name": "Ada"}]}
PYTHON = (sys.executable, "-I", "-S", "-B")
"""-S hides installed packages, and -I hides the checkout."""
GRADE_EACH = """
import json, runpy, sys
main = runpy.run_path("grade.py")["main"]
sys.exit(max(map(main, json.loads(sys.argv[1]))))
"""


class Autograder:
    """An autograder archive, unpacked in Gradescope's layout."""

    def __init__(self, folder: Path, content: bytes) -> None:
        self.folder = folder
        self.source, self.submission = folder / "source", folder / "submission"
        for place in (self.source, self.submission):
            place.mkdir()
        with zipfile.ZipFile(io.BytesIO(content)) as archive:
            archive.extractall(self.source)
        (folder / "submission_metadata.json").write_text(json.dumps(METADATA), encoding="utf-8")

    @property
    def arguments(self) -> list[str]:
        """The paths that Gradescope's script passes to grade.py."""
        paths = ("source", "submission", "submission_metadata.json", "results/results.json")
        return [str(self.folder / path) for path in paths]

    def run(self) -> dict[str, Any]:
        """Run the autograder and return its results."""
        command = [*PYTHON, "grade.py", *self.arguments]
        self.said = subprocess.run(command, cwd=self.source, check=True, capture_output=True, text=True).stderr
        return self.read_results()

    def read_results(self) -> dict[str, Any]:
        result: dict[str, Any] = json.loads((self.folder / "results" / "results.json").read_text(encoding="utf-8"))
        return result


def run_together(autograders: dict[str, Autograder]) -> dict[str, dict[str, Any]]:
    """Return the results of copies of one autograder. They share a process, since it takes seconds to start one."""
    first, *_ = autograders.values()
    arguments = json.dumps([each.arguments for each in autograders.values()])
    subprocess.run([*PYTHON, "-c", GRADE_EACH, arguments], cwd=first.source, check=True)
    return {name: each.read_results() for name, each in autograders.items()}
