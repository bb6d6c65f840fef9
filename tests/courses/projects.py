"""A programming project on a running server."""

import os
import sys
from pathlib import Path

import pytest

from app.teaching.autograders.hand_ins import read_hand_ins
from tests import commands
from tests.courses.term import Term

STARTER = {path.name: path.read_text(encoding="utf-8") for path in Path("own_raft/starters/python").glob("*.py")}
COMMAND = (sys.executable, "-c", "import sys; from app.cli import main; sys.exit(main())")
needs_isolation = pytest.mark.skipif(
    sys.platform != "linux" or os.geteuid() != 0, reason="ONLY ROOT CAN RUN PROGRAMS AS SOMEBODY ELSE"
)


class Project:
    """A project in a course, as its staff handle it."""

    def __init__(self, served, **settings):
        self.term = Term.create(served)
        self.assignment = self.term.assign("project", **{"weights": {"total": 100}, **settings})
        self.path = f"{self.term.path}/assignments/{self.assignment['id']}"

    def hand_in(self, student, text, source=None, status=200):
        body = {"text": text, "source": source or {}}
        return student.ask("POST", f"{self.term.mine(self.assignment)}/submission", body, status)

    def download(self, **query):
        return self.term.owner.client.get(f"{self.path}/submissions/archive", params=query).raise_for_status().content

    def scores(self, percent):
        """Return the file that the command would write if every hand-in got the same score."""
        stages, hand_ins = read_hand_ins(self.download())
        rows = [f"{each.person.name},{percent},100,{each.id},{' '.join(stages)},Tested.\n" for each in hand_ins]
        return "Name,Total Score,Max Points,Hand-in,Stages,Notes\n" + "".join(rows)

    def load(self, text, status=200):
        return self.term.owner.ask("POST", f"{self.path}/scores", {"text": text}, status)

    def failures(self):
        summary = self.term.owner.ask("GET", f"{self.path}/submissions")
        return {each["name"]: each["says"] for each in summary["untestable"]}

    def grade(self, student):
        grade = self.term.grade(student, self.assignment)
        return grade["points"], grade["self_reported"]

    def run_command(self, folder, *options, **query):
        (folder / "hand-ins.zip").write_bytes(self.download(**query))
        arguments = ["grade-projects", folder / "hand-ins.zip", "--out", folder / "scores.csv", "--schedules", "3"]
        ended = commands.run(*arguments, *options)
        if "cannot be made read-only here" in ended.stderr:
            pytest.skip("THIS CONTAINER CANNOT ISOLATE PROGRAMS")
        return ended, (folder / "scores.csv").read_text(encoding="utf-8")
