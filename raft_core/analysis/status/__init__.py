"""The status of a run: whether writes can commit, why elections repeat, and which clients got wrong answers.

Read `model` first, and then `history`. The browser only draws and words these verdicts. They are cheap, and given only
where they are certain. `raft_core.analysis.stalls` answers the remaining questions by simulating, when someone asks.
"""
