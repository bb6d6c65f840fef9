"""Functions that find the phrases within a sentence by their keys, so that a test does not depend on their words."""

from raft_core.phrase import Phrase


def list_parts(*phrases):
    """Yield each phrase and those within it."""
    for says in phrases:
        if isinstance(says, Phrase):
            yield says
            yield from list_parts(*says.values.values())


def list_keys(*phrases):
    return [part.key for part in list_parts(*phrases)]


def list_values(text, name, *phrases):
    """Return one value of each phrase that was made from a text."""
    return [part.values[name] for part in list_parts(*phrases) if part.key == text.key]
