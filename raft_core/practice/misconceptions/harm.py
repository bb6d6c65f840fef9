"""Hand-written runs in which a wrong rule does harm."""

from raft_core.phrase import Text, Texts
from raft_core.practice.problem import Demonstration
from raft_core.practice.recorder import PAUSE


class HarmTexts(Texts):
    """The label of the button that plays such a run."""

    watch = Text("Watch that rule do harm")


def harm(caption: str, setup: str, *moves: str) -> Demonstration:
    """Create a demonstration that pauses before each move."""
    script = "".join(f"{PAUSE}\n{move}\n" for move in moves)
    return Demonstration(HarmTexts.watch(), caption, f"{setup}\n{script}")
