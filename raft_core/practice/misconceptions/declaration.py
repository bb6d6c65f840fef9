"""The declaration of a misconception with its texts, and with a run in which it does harm."""

from raft_core.phrase import Phrase, Text, Texts
from raft_core.practice.problem import Demonstration, Misconception
from raft_core.practice.recorder import PAUSE


class HarmTexts(Texts):
    """The label of the button that plays a misconception's run."""

    watch = Text("Watch that rule cause harm")


class Mistakes(Texts):
    """The texts of one topic's misconceptions. The name of a subclass is the first half of their translation keys."""

    @classmethod
    def declare(
        cls,
        name: str,
        *,
        key: str,
        title: str,
        feedback: str,
        scenario: str,
        variant: str = "",
        caption: str = "",
        script: str = "",
        harm: Demonstration | None = None,
    ) -> Misconception:
        """Create a misconception, and register its texts as `key`_title, `key`_feedback and `key`_harm.

        `caption` and `script` describe the run in which it does harm. Pass `harm` instead to share another's run.
        """
        if script:
            harm = Demonstration(HarmTexts.watch(), cls._register(f"{key}_harm", caption), script)
        texts = cls._register(f"{key}_title", title), cls._register(f"{key}_feedback", feedback)
        return Misconception(name, *texts, scenario, variant, harm)

    @classmethod
    def _register(cls, name: str, english: str) -> Phrase:
        text = Text(english)
        text.__set_name__(cls, name)
        setattr(cls, name, text)
        return text()


def harm_script(setup: str, *moves: str) -> str:
    """Return a script that pauses before each move."""
    return f"{setup}\n" + "".join(f"{PAUSE}\n{move}\n" for move in moves)
