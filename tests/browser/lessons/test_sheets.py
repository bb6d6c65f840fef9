"""`orbital-raft lessons sheets` plays a scenario, and writes what the learner sees."""

import os
import subprocess
import sys
from pathlib import Path

from app.cli import main

WRITE = "import sys; from app.cli import main; sys.exit(main(sys.argv[1:]))"


def test_a_sheet_has_the_text_and_a_screenshot_of_every_stop(chromium: Path, tmp_path: Path) -> None:
    # Playwright cannot be started twice in one thread.
    command = [sys.executable, "-c", WRITE, "lessons", "sheets", "--only", "two-generals", "--size", "1280x720"]
    environment = {**os.environ, "ORBITAL_CHROMIUM": str(chromium)}
    subprocess.run([*command, "--out", tmp_path], check=True, env=environment)

    (folder,) = tmp_path.glob("*-two-generals")
    pictures = sorted(picture.name for picture in folder.glob("*.png"))
    assert {kind for name in pictures for kind in name[3:-4].split("-")} == {
        "start",
        "question",
        "verdict",
        "conclusion",
        "figure",
    }
    for page in ("index.html", "index.md"):
        text = (folder / page).read_text(encoding="utf-8")
        assert [name for name in pictures if name not in text] == []
        assert "You were right" in text
        assert "After the wrong answer" in text
    assert folder.name in (tmp_path / "index.html").read_text(encoding="utf-8")


def test_an_unknown_scenario_is_reported(tmp_path: Path, capsys) -> None:
    assert main(["lessons", "sheets", "--only", "nowhere", "--out", str(tmp_path)]) == 2
    assert "no lesson or scenario called 'nowhere'" in capsys.readouterr().err
