"""The response for a self-contained page with a student's work, such as a report or a replay."""

from __future__ import annotations

import json
import re
from typing import Final

from starlette.responses import HTMLResponse

from app.common.security import POLICY_HEADER
from app.lab.offline.page import policy_of
from app.teaching.routes.requests import NO_STORE

SIGN_OUT_CHANNEL: Final = "orbital-raft.signed-out"
"""The channel on which `static/js/page/signed_out.js` announces that the browser's user has signed out."""


def personal_page(page: str, root_path: str, policy: str | None = None) -> HTMLResponse:
    """Return a page that gives way to the home page when its user signs out. By default it has its own `policy`."""
    own_policy = policy_of(page)
    nonce = re.findall(r"'nonce-([^']+)'", own_policy)[0]
    leave = f"document.body.replaceChildren(); location.replace({json.dumps(root_path + '/')});"
    script = f'<script nonce="{nonce}">new BroadcastChannel("{SIGN_OUT_CHANNEL}").onmessage = () => {{ {leave} }};'
    before, end, after = page.rpartition("</body>")
    headers = {POLICY_HEADER: policy or own_policy, **NO_STORE}
    return HTMLResponse(f"{before}{script}</script>\n{end}{after}", headers=headers)
