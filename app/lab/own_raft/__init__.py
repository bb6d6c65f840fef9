"""The page *Your Raft*: its texts, the instructions for each stage, and the build of its editor on a server.

Read `preparation` first.
"""
