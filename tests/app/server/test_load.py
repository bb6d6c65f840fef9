"""Every viewer of a shared room gets every step, even if one of them stops reading.

`make bench-load` runs the same workload with 300 viewers and measures latency.
"""

from __future__ import annotations

from collections.abc import Iterator
from time import monotonic
from typing import TYPE_CHECKING

import pytest
from websockets.frames import Frame, Opcode

from app.common.http.websocket_frames import framed
from tests.app.waiting import wait_until
from tools.bench.load.crowd import Crowd
from tools.bench.load.lecture import Lecture
from tools.bench.load.measures import CLUSTER, Presenter, stall
from tools.bench.server import Server

if TYPE_CHECKING:
    from tests.app.conftest import Serve as StartServer

VIEWERS = 20
PATIENCE_S = 120.0


@pytest.fixture
def crowd() -> Iterator[Crowd]:
    """Return a set of viewers that disconnect after the test."""
    together = Crowd()
    yield together
    together.close()


@pytest.mark.slow
def test_every_viewer_gets_every_step_and_a_stalled_one_is_dropped(serve: StartServer, crowd: Crowd) -> None:
    served = serve(stall_seconds=0.5)
    server = Server(served.port)
    seat = server.open_room(CLUSTER.format(seed=7))
    presenter = Presenter(crowd.join(served.port, seat, "control"))
    viewers = [presenter.viewer, *(crowd.join(served.port, seat) for _ in range(VIEWERS - 1))]
    stalled = stall(server, seat)
    deadline = monotonic() + PATIENCE_S
    while server.figures()["orbital_stalled_viewers_total"] < 1:
        assert monotonic() < deadline, "the stalled viewer was not dropped"
        presenter.act()
        crowd.run(monotonic() + 0.1)
    for _ in range(5):
        presenter.act()
        crowd.run(monotonic() + 0.1)
    presenter.viewer.line.send(type="pause")
    assert crowd.settle(viewers), "not everybody came to the end"
    assert len(presenter.viewer.accepted) > 5
    for viewer in viewers:
        assert viewer.line.code is None
        assert viewer.missing == 0
        assert viewer.keyframes == 1, "nobody had to skip"
        assert viewer.last >= max(presenter.viewer.accepted.values())
    assert server.figures()["orbital_viewers"] == VIEWERS
    stalled.close()


@pytest.mark.slow
def test_a_whole_class_follows_and_the_dashboard_gets_every_answer(serve: StartServer, crowd: Crowd) -> None:
    served = serve()
    lecture = Lecture(Server(served.port, served.context.lectures.instructor.fresh or ""), crowd, VIEWERS)
    presenter = Presenter(lecture.presenter)
    for number in range(VIEWERS):
        presenter.act()
        lecture.answer(number)
    deadline = monotonic() + PATIENCE_S
    while lecture.dashboard.shown_at(VIEWERS) is None:
        assert monotonic() < deadline, "the dashboard does not show every answer"
        crowd.run(monotonic() + 0.1)
    presenter.viewer.line.send(type="pause")
    assert crowd.settle([presenter.viewer, *lecture.followers]), "not everybody came to the end"
    assert all(viewer.missing == 0 for viewer in lecture.followers)


def test_unknown_room_sends_an_error_frame_and_closes(serve: StartServer, crowd: Crowd) -> None:
    served = serve()
    viewer = crowd.join(served.port, {"room": "nowhere", "watch": "x"})
    wait_until(lambda: crowd.run(monotonic() + 0.05) or viewer.line.code is not None)
    assert viewer.line.code == 4404
    assert viewer.errors == ["There is no such room. It may have ended, or the server may have restarted."]


@pytest.mark.parametrize("size", [0, 1, 125, 126, 127, 65_535, 65_536])
def test_framing_matches_the_websockets_library(size: int) -> None:
    text = "ä" * (size // 2) + "x" * (size % 2)
    assert framed(text) == Frame(Opcode.TEXT, text.encode()).serialize(mask=False)
    assert framed(text) is framed(text), "one frame for everybody"
