"""Exports of a replayed trace for other tools, with one module per format."""
