"""The answer to "Why is there no progress?": who asked whom, who can be elected, and what would help.

Read `answer` first.
"""
