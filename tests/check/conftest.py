import json

import pytest

from app.cli import main


@pytest.fixture
def check(tmp_path):
    """Return a function that runs `check-history` on some lines, which are text or JSON, and returns its exit code."""

    def run(lines, *options):
        path = tmp_path / "history"
        path.write_text("".join(f"{each if isinstance(each, str) else json.dumps(each)}\n" for each in lines), "utf-8")
        return main(["check-history", str(path), *options])

    return run
