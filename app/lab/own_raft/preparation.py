"""The preparation of the editor for a student's Raft, which a server runs in a child process."""

from __future__ import annotations

import asyncio
import logging
import os
import signal
import sys
from asyncio.subprocess import DEVNULL, PIPE, STDOUT, Process
from contextlib import suppress
from hashlib import sha256
from pathlib import Path
from typing import Final

from app.checking.own_raft.earlier_failures import cache_folder
from app.common.monitoring.logging_json import LOGGER
from app.common.settings import Settings
from app.common.site import PREPARATION_STEPS, EditorState, read_manifest

COMMAND: Final = (sys.executable, "-P", "-m", "app.site.build.background")
"""`-P` keeps a folder named `app` in the working directory from replacing the package."""
_log: Final = logging.getLogger(LOGGER)


class EditorPreparation:
    """The folder of the site that has the editor, and whether it can be served yet."""

    def __init__(self, settings: Settings) -> None:
        """Raise ValueError if `site_dir` has no site."""
        self.state = EditorState.CHECKING if settings.editor else EditorState.OFF
        # Installations of different releases would otherwise keep replacing each other's site.
        installation = sha256(os.fsencode(__file__)).hexdigest()[:12]
        self.folder: Path = settings.site_dir or cache_folder() / "editor" / installation / "site"
        if settings.site_dir is not None:
            if read_manifest(self.folder) is None:
                raise ValueError(f"{self.folder} has no site; `orbital-raft site {self.folder}` writes one")
            self.state = EditorState.READY

    async def run(self) -> None:
        """Bring the site up to date, if the settings ask for that. A failure is logged, and not raised."""
        if self.state not in PREPARATION_STEPS:
            return
        try:
            await self._build()
        except OSError as error:
            self.state = EditorState.FAILED
            message = "the editor could not be prepared; the rest of the lab works, and the next start tries again"
            _log.warning(message, extra={"reason": str(error)})
        else:
            self.state = EditorState.READY
            _log.info("the editor is ready")

    async def _build(self) -> None:
        process = await asyncio.create_subprocess_exec(
            *COMMAND, self.folder, stdin=DEVNULL, stdout=PIPE, stderr=STDOUT, process_group=0
        )
        errors = []
        try:
            while process.stdout and (data := await process.stdout.readline()):
                if (line := data.decode(errors="replace").rstrip()) not in PREPARATION_STEPS:
                    errors.append(line)
                elif line != self.state:
                    self.state = EditorState(line)
                    _log.info("preparing the editor", extra={"step": line})
            if code := await process.wait():
                raise ChildProcessError("\n".join(errors) or f"the build ended with exit code {code}")
        finally:
            if process.returncode is None:
                _terminate(process)
                await process.wait()


def _terminate(process: Process) -> None:
    """End the build, with the pip or deno that it has started."""
    with suppress(ProcessLookupError):
        if sys.platform == "win32":
            process.terminate()
        else:
            os.killpg(process.pid, signal.SIGTERM)
