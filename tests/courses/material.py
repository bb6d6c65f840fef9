"""A draft for the editor, and helpers that act as its author."""

import secrets
from base64 import b64decode, b64encode

SETUP = "cluster S1 S2 S3 seed=3 timing=classroom"
BUTTONS = [
    {"label": "Elect S1", "script": "timeout S1", "wait_ms": 4_000},
    {"label": "Crash S3", "script": "crash S3", "wait_ms": 0},
    {"label": "Write x = 1", "script": "client c1 put x 1", "wait_ms": 6_000},
]


def draft():
    """Return a draft without problems, in which the write commits although a server is down."""
    options = [
        {"text": "Yes", "condition": "committed.x = 1", "feedback": "Two of three are a majority."},
        {"text": "No", "condition": "otherwise", "feedback": "Not every server is needed."},
    ]
    step = {
        "title": "One server down",
        "text": "S3 is about to crash.",
        "buttons": [button | {"run": ""} for button in BUTTONS],
        "goals": [{"text": "S3 is down", "condition": "not S3.up"}],
        "question": {
            "prompt": "Will the write commit?",
            "is_fixed": False,
            "answer": 0,
            "options": options,
            "is_ordered": False,
            "asked_after": 0,
        },
        "figure": None,
    }
    return {"title": "A majority", "summary": "", "setup": SETUP, "steps": [step]}


class Author:
    """The owner of a course, with one piece of material."""

    def __init__(self, term, archive=None):
        self.who = term.owner
        body = {"archive": b64encode(archive).decode()} if archive else {}
        self.id = self.version = self.who.ask("POST", f"{term.path}/material", body, 201)["id"]
        self.path = f"{term.path}/material/{self.id}"

    def save(self, content):
        base, self.version = self.version, secrets.token_hex(4)
        self.who.ask("PUT", self.path, {"base": base, "version": self.version, "content": content})
        return self

    def publish(self, status=200):
        return self.who.ask("POST", f"{self.path}/publish", {"version": self.version}, status)

    def download(self):
        return b64decode(self.who.ask("GET", f"{self.path}/archive")["content"])

    @property
    def content(self):
        return self.who.ask("GET", self.path)["content"]
