"""Tests for running a student's program in the lab, with interventions, forks and explanations."""

from __future__ import annotations

import asyncio
import json
import sys
from pathlib import Path
from typing import Any

import pytest

from app.checking.own_raft.live import GuestProgram
from app.cli import main
from app.common.errors import RequestError
from app.common.monitoring.metrics import Metrics
from app.common.settings import Settings
from app.common.workers import Workers
from app.lab.live.opening import OpenRoomRequest, open_room
from app.lab.live.room import Room
from app.lab.live.viewer import Viewer
from app.lab.offline.imported_log import render_log
from app.learning.lessons import Catalogue
from app.server.application import create_app
from raft_core.observe.observed import Observed
from raft_core.observe.read import read_log
from raft_core.programs.transcript import log_of
from raft_core.role import LEADER
from tests.app.browser import Browser
from tests.app.watching import ask
from tests.own_raft.faults import FAULTS, source

WHOLE = Path(__file__).parent / "programs" / "raft.py"
SCRIPT = "cluster S1 S2 S3 seed=7\nrun until leader != none within 10s\nclient c1 put x 1\nrun 500ms\n"


async def opened(program: Path, script: str | None = SCRIPT) -> tuple[Room, Viewer]:
    guest = GuestProgram((sys.executable, str(program)))
    room = await open_room(OpenRoomRequest(script=script), Catalogue(()), Settings(), Metrics(), Workers(), guest=guest)
    return room, room.enter("control")


async def do(room: Room, viewer: Viewer, line: str, branch: str = "main", position: int | None = None) -> Any:
    """Run a line of script and return the response."""
    return await ask(room, viewer, type="intervene", request=1, directive=line, branch=branch, position=position)


def leader(room: Room) -> str:
    members = room.session.world(room.branch).members()
    return next(server.node.name for server in members if server.up and server.node.role.kind == LEADER)


@pytest.mark.slow
def test_program_run_can_be_crashed_and_forked() -> None:
    async def story() -> None:
        room, viewer = await opened(WHOLE)
        try:
            first, position = leader(room), room.branch.last_position
            await do(room, viewer, f"crash {first}")
            await do(room, viewer, "run 3s")
            second = leader(room)
            assert second != first
            # Fork from an earlier position. The running processes are rewound by replaying their input.
            assert room.processes is not None
            room.processes.rest()
            assert (await do(room, viewer, f"isolate {first}", "main", position))["branch"] == "A"
            await do(room, viewer, "run 3s", "A")
            assert room.session.world(room.branch).server(int(first[1])).up
            assert not room.session.checks(room.branch).findings
            assert not room.session.checks(room.session.main).findings
        finally:
            room.dismiss()

    asyncio.run(story())


def test_explanations_compare_the_program_with_figure_2(tmp_path: Path) -> None:
    faulty = tmp_path / "raft.py"
    text = source(next(fault for fault in FAULTS if fault.name == "votes_twice"))
    faulty.write_text(text.replace("def react(", "import sys\n\n\ndef react(", 1), encoding="utf-8")

    async def story() -> list[dict[str, Any]]:
        room, viewer = await opened(faulty, "cluster S1 S2 S3 seed=1 timers=manual latency=1ms\n")
        try:
            for line in ("timeout S1", "timeout S2", "settle"):
                await do(room, viewer, line)
            told = [
                await ask(room, viewer, type="explain", request=1, branch="main", position=position, server=None)
                for position in range(1, room.branch.last_position + 1)
            ]
            # The exported log contains the same comparisons, without the running program.
            log = render_log(Observed(read_log(log_of(room.session.timeline, room.branch))), "raft.py")
            kept = [row["played"] for row in log.reasons.rows if "played" in row]
            live = [each["played"] for each in told if each["played"] is not None]
            assert [each for each in live if each["compared"]] == [each for each in kept if each["compared"]]
            return live
        finally:
            room.dismiss()

    played = asyncio.run(story())
    assert all(json.loads(each["told"]) and json.loads(each["said"]) is not None for each in played)
    rows = [row for each in played for row in each["compared"] if row["yours"] != row["reference"]]
    assert {"what": "vote granted", "yours": "yes", "reference": "no"} in rows
    assert any(each["waits"] for each in played)


@pytest.mark.slow
def test_program_is_local_only_and_cannot_be_chosen_by_visitors(
    tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    with pytest.raises(ValueError, match="program"):
        OpenRoomRequest.model_validate({"program": "true"})
    app = create_app(Settings(data_dir=tmp_path), GuestProgram((sys.executable, str(WHOLE))))
    assert Browser(app).get("/healthz").status_code == 400
    assert Browser(app).get("/healthz", headers={"host": "127.0.0.1:8000"}).status_code == 200
    assert main(["serve", "--host", "0.0.0.0", "--program", "true"]) == 2  # noqa: S104 - tests that it is refused
    assert "for visitors from this machine only; legal is --host 127.0.0.1 or localhost" in capsys.readouterr().err
    assert main(["serve", "--program", "no-such-program"]) == 2
    assert "cannot start no-such-program: No such file or directory" in capsys.readouterr().err


def test_variants_are_refused_in_a_program_run() -> None:
    async def story() -> None:
        room, viewer = await opened(WHOLE, None)
        try:
            assert (await do(room, viewer, "set variant=votes_twice"))["rule"] == "has_own_rules"
            with pytest.raises(RequestError, match="with its own rules"):
                await ask(room, viewer, type="find_break", request=1, variant="votes_twice", seed=1)
        finally:
            room.dismiss()

    asyncio.run(story())


@pytest.mark.slow
def test_program_run_is_exported_as_a_log(tmp_path: Path) -> None:
    app = create_app(Settings(data_dir=tmp_path), GuestProgram((sys.executable, str(WHOLE))))
    browser, here = Browser(app), {"host": "localhost"}
    try:
        seat = browser.post("/api/rooms", json={"script": SCRIPT}, headers=here).json()
        saved = f"/api/rooms/{seat['room']}/{{}}?key={seat['watch']}"
        log = browser.get(saved.format("log"), headers=here).text
        assert Observed(read_log(log)).servers == {"S1": 1, "S2": 2, "S3": 3}
        assert "<!doctype html>" in browser.get(saved.format("offline"), headers=here).text
        assert browser.get(saved.format("script"), headers=here).text.startswith("cluster S1 S2 S3 seed=7")
        for form in ("trace", "export/svg"):
            assert browser.get(saved.format(form), headers=here).json()["code"] == "played"
    finally:
        context = app.state.context
        context.rooms.close_all()
        context.workers.close()
