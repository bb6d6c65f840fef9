"""The review of a lecture that has ended: what was presented, how the class voted, and runs to take over.

Read `rounds` first: it assembles a review. `presented` decides what it may contain, and `runs` writes its scripts.
"""
