"""The commands in the guides work as pasted.

The `sh` blocks of a page run in order, in an empty folder with links to `tests`, `lessons` and `docs`. A block whose
fence has `title="NAME"` is saved under that name. A comment on the line before a block changes how it is tested:

    <!-- exit 1 -->         the block must end with this exit status
    <!-- needs: Docker -->  the block cannot run here, so its arguments are only parsed
"""

import os
import re
import shlex
import shutil
import subprocess
import sys
from pathlib import Path

import pytest

from app.cli import create_parser
from tests.project import markdown
from tools.environment import ROOT

PAGES = [ROOT / "README.md", *sorted(ROOT.glob("docs/**/*.md"))]
GUIDES = [page for page in PAGES if page.parent.name != "reference"]
PRELUDE = """
set -exo pipefail
orbital-raft() {
    [ "$1" = serve ] || { command orbital-raft "$@"; return; }
    : > serve.out
    env orbital-raft "$@" --host 127.0.0.1 --port 0 --no-open > serve.out &
    until grep -q " is at " serve.out; do
        kill -0 $! || { wait $!; return; }
        sleep 0.2
    done
    kill $!
    wait $! || true
}
"""
"""Stops at the first error, and stops a server as soon as it is ready."""


def page_name(page):
    return page.relative_to(ROOT).as_posix()


def can_run(block):
    # `make` works in the checkout. test_documents.py checks its targets.
    return block.info == "sh" and not block.comment.startswith("needs: ") and not block.text.startswith("make ")


def shell_lines(block):
    if title := re.search(r'title="(.+?)"', block.info):
        path = shlex.quote(title[1])
        return f'mkdir -p "$(dirname {path})"\nprintf %s {shlex.quote(block.text)} > {path}\n'
    if not can_run(block):
        return ""
    if status := re.fullmatch(r"exit (\d+)", block.comment):
        return f"set +e\n(set -e\n{block.text})\n[ $? = {status[1]} ] || exit 1\nset -e\n"
    return block.text


@pytest.mark.slow
@pytest.mark.skipif(shutil.which("bash") is None, reason="needs bash")
@pytest.mark.parametrize("page", [page for page in GUIDES if any(map(can_run, markdown.blocks(page)))], ids=page_name)
def test_the_commands_of_a_guide_run(page, tmp_path):
    for folder in ("tests", "lessons", "docs", "raft_core"):
        (tmp_path / folder).symlink_to(ROOT / folder)
    variables = {name: value for name, value in os.environ.items() if not name.startswith(("ORBITAL_", "XDG_"))}
    variables |= {"HOME": str(tmp_path), "PATH": f"{Path(sys.executable).parent}{os.pathsep}{os.environ['PATH']}"}
    if compiled := sys.modules.get("tests.compiled"):
        variables["PYTHONPATH"] = str(compiled.FOLDER)
    script = PRELUDE + "".join(map(shell_lines, markdown.blocks(page)))
    result = subprocess.run(
        [shutil.which("bash"), "-c", script],
        cwd=tmp_path,
        env=variables,
        stdin=subprocess.DEVNULL,
        capture_output=True,
        text=True,
        check=False,
    )
    assert result.returncode == 0, result.stdout[-2000:] + result.stderr[-2000:]


@pytest.mark.parametrize("page", PAGES, ids=page_name)
@pytest.mark.slow
def test_every_command_is_in_a_shell_block_and_has_valid_arguments(page):
    for block in markdown.blocks(page):
        for line in re.findall(r"^orbital-raft (.*)", block.text.replace("\\\n", ""), re.MULTILINE):
            assert block.info == "sh", line
            create_parser().parse_args(shlex.split(re.split(r" [|<>&]", line)[0], comments=True))
