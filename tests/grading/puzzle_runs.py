"""A puzzle, and students' runs of it."""

import re

from raft_core.practice.puzzles.authored import read_puzzle
from raft_core.practice.puzzles.variations import rename
from raft_core.script import parse
from raft_core.script.run import run_silently
from raft_core.sim.renaming import new_names
from raft_core.trace.record import Header, write_trace
from tests.grading.classes import saved_page

SOLUTION = "cut S1-S2; timeout S2; settle"
AUTHORS_NOTE = "Only the author knows this."
PUZZLE = f"""title "Two leaders"
cluster S1 S2 S3 S4 S5 timing=classroom timers=manual latency=400ms fsync=0us edition=3
timeout S1; settle; cut S1-S4; cut S1-S5; crash S3
puzzle "Get a second leader." goal=two_leaders moves=cut,heal,timeout explain="Why is this safe?" \
points=5 explain_points=3
{SOLUTION}
note "{AUTHORS_NOTE}"
"""
NOTE = 'note "The two leaders have <b>different</b> terms."'


def script_of(student, moves=f"{SOLUTION}\n{NOTE}", puzzle=PUZZLE):
    """Return a student's script. The moves are written with the author's server names."""
    authored = read_puzzle(puzzle)
    return f"{authored.script_for(student)}{rename(moves, new_names(authored.renaming_for(student)))}\n"


def trace_of(script, room=""):
    session = run_silently(parse(script)).session
    return write_trace(session, session.main, Header(room=room))


def run_of(student, moves=f"{SOLUTION}\n{NOTE}", puzzle=PUZZLE):
    """Return a student's unsigned trace, as the static site writes it."""
    return trace_of(script_of(student, moves, puzzle), student)


def work_of(student, moves=f"{SOLUTION}\n{NOTE}", puzzle=PUZZLE):
    """Return a student's saved work."""
    return saved_page(student, [run_of(student, moves, puzzle)])


def mixed_class():
    """Return each student's files, with the goal's points and a part of the reason."""
    ada, early = run_of("Ada Lovelace"), script_of("Edith Clarke")
    return {
        "Ada Lovelace": ([saved_page("Ada Lovelace", [ada])], 5, "reaches the goal"),
        "Barbara Liskov": ([run_of("barbra liskow")], 5, "reaches the goal"),
        "Claude Shannon": ([work_of("Claude Shannon", "timeout S4"), work_of("Claude Shannon", SOLUTION)], 5, "reach"),
        "Donald Knuth": ([work_of("Donald Knuth", f"timeout S4\n{NOTE}")], 0, "before the goal"),
        "Edith Clarke": ([trace_of(re.sub(r"crash (S\d)\n", r"isolate \1\n", early))], 0, "puzzle's start"),
        "Frances Allen": ([work_of("Frances Allen", f"restart S3; {SOLUTION}\n{NOTE}")], 0, "restart"),
        "Grace Hopper": ([re.sub(r'"digest":"\w{4}', '"digest":"0000', run_of("Grace Hopper"))], 0, "was edited"),
        "Hedy Lamarr": ([saved_page("Hedy Lamarr", [ada])], 0, "another student's name"),
        "Ivan Sutherland": ([ada.replace("Ada Lovelace", "Ivan Sutherland")], 0, "another student's variation"),
    }
