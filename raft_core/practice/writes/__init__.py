"""The path of one write: its calculated times, its run in the simulator, and its picture.

Read `timing` first: it computes the times that `run` reproduces and `picture` shows.
"""
