"""JSON documents: the state of a world, the changes between steps, and replayable traces."""
