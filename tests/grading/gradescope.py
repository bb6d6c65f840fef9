"""Running an autograder archive as Gradescope does."""

import io
import json
import subprocess
import sys
import zipfile
from pathlib import Path
from typing import Any

METADATA = {"created_at": "2025-11-18T15:00:00.000000+01:00", "users": [{"email": "Ada@example.edu", "name": "Ada"}]}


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

    def run(self) -> dict[str, Any]:
        """Run the autograder and return its results. -S hides installed packages, and -I hides the checkout."""
        paths = ("source", "submission", "submission_metadata.json", "results/results.json")
        command = [sys.executable, "-I", "-S", "-B", "grade.py", *(str(self.folder / path) for path in paths)]
        said = subprocess.run(command, cwd=self.source, check=True, capture_output=True, text=True)
        self.said = said.stderr
        result: dict[str, Any] = json.loads((self.folder / "results" / "results.json").read_text(encoding="utf-8"))
        return result
