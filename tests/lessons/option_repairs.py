"""Invent Raft as it was in 0.5.0, where each repair has options instead of a form."""

from __future__ import annotations

import gzip
import json

from app.common.data import data_folder


def write_option_repairs(root):
    """Write the lesson into a folder of lessons, and return that."""
    stored = json.loads(
        gzip.decompress((data_folder("lessons") / "revisions/invent-raft.59ae06f50b13.json.gz").read_bytes())
    )
    for name, text in stored["files"].items():
        path = root / stored["folder"] / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(text, encoding="utf-8")
    return root
