"""The path of one write: its times on paper, its run in the simulator, and its picture."""
