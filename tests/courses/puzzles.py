"""A puzzle in a course, with helpers that solve and mark it."""

from dataclasses import dataclass

from raft_core.practice.puzzles.authored import read_puzzle
from raft_core.practice.puzzles.variations import rename
from raft_core.sim.renaming import new_names
from tests.app.classmates import Person, act

AUTHORS_NOTE = "Only the author knows this."
SOLUTION = ("isolate S1", "timeout S2", "run 5s")
FILE = f"""title "Two leaders"
cluster S1 S2 S3 S4 S5 timers=manual
timeout S1
settle
note "{AUTHORS_NOTE} Before."
puzzle "Depose S1." goal=two_leaders moves=cut,heal,isolate,timeout explain="Why?" points=6 explain_points=4
isolate S1
timeout S2
note "{AUTHORS_NOTE}"
settle
"""
WITHOUT_EXPLANATION = FILE.replace(' explain="Why?"', "").replace(" explain_points=4", "")


def assign(term, text=FILE, **more):
    wanted = {"kind": "puzzle", "title": "Puzzle", "options": {"puzzle": text}, **more}
    return term.owner.ask("POST", f"{term.path}/assignments", wanted, 201)


def in_variation(line, student, text=FILE):
    """Return a line of the author's script with a student's server names."""
    return rename(line, new_names(read_puzzle(text).renaming_for(student)))


@dataclass
class Attempt:
    """A student in their room. `path` is that of their assignment, and `student` the ID that chose their variation."""

    who: Person
    path: str
    student: str

    @classmethod
    def start(cls, term, who, assignment):
        return cls(who, term.mine(assignment), who.id).enter()

    def enter(self, **more):
        self.seat = self.who.ask("POST", f"{self.path}/puzzle/room", more)["seat"]
        self.line = self.who.enter(self.seat)
        self.start_position = self.line.until("puzzle")["start"]
        return self

    def play(self, *lines):
        for line in lines:
            assert act(self.line, in_variation(line, self.student))["type"] == "accepted"
        return self

    def solve(self):
        return self.play(*SOLUTION)

    def explain(self, says):
        note = {"says": says, "targets": [], "question": "", "answers": [], "right": None}
        self.line.send(type="save_note", id="a", branch="main", position=self.start_position, **note)
        self.line.until("notes", lambda frame: says in str(frame))
        return self

    def hand_in(self):
        return self.who.ask("POST", f"{self.path}/puzzle/hand-in", {})


def mark(staff, grade_path, points, comment=""):
    """Mark the hand-in that counts, and return its sheet."""
    sheet = staff.ask("GET", f"{grade_path}/mark")
    staff.ask("PUT", f"{grade_path}/mark", {"hand_in": sheet["hand_in"], "points": points, "comment": comment})
    return sheet
