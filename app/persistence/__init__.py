"""The storage formats and the write-ahead log of a room."""
