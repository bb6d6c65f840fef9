"""A network between a page and its room that tests control."""

from __future__ import annotations

from playwright.sync_api import Page, WebSocketRoute

from tests.browser.conftest import TIMEOUT_MS


class Network:
    """The page's websockets, with a switch that holds back the frames from the server.

    `seen` has every frame that the server sent.
    """

    def __init__(self, page: Page, url: str = "**/ws/rooms/**") -> None:
        self.held: list[str | bytes] | None = None
        self.seen: list[str | bytes] = []
        self._last_text: str | None = None
        page.route_web_socket(url, self._connect)

    def _connect(self, socket: WebSocketRoute) -> None:
        self.socket = socket
        socket.connect_to_server().on_message(self._forward)

    def _forward(self, frame: str | bytes) -> None:
        self.seen.append(frame)
        if self.held is None:
            self.socket.send(frame)
            if self._last_text and self._last_text in str(frame):
                self.hold()
        else:
            self.held.append(frame)

    def hold(self) -> None:
        self.held, self._last_text = [], None

    def hold_after(self, text: str) -> None:
        """Hold back the frames that follow the next one with this text."""
        self._last_text = text

    def wait_for(self, page: Page, text: str, start: int = 0, frames: list[str | bytes] | None = None) -> str:
        """Return the first of `frames` from `start` on that contains `text`. The default is the held frames."""
        for _ in range(TIMEOUT_MS // 50):
            for frame in (self.held if frames is None else frames)[start:]:
                if text in str(frame):
                    return str(frame)
            page.wait_for_timeout(50)
        raise AssertionError(f"no frame contains {text}")

    def release(self) -> None:
        # More frames may arrive while these are sent.
        while self.held:
            self.socket.send(self.held.pop(0))
        self.held = None
