"""Why something happened in a run, back to an action, a setting or a random draw.

Most things in Raft happen because a message did not arrive, so the search follows the message that is missing. Read
`model` first, and then `answer`. Nothing is recorded for it while a run plays.
"""
