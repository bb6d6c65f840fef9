"""Answers to questions about given logs: how they can arise, who can be elected, and which entries are safe."""
