"""The write-ahead log of a room, whose entries are called *notes*. `app.lab.live.store` restores rooms from it.

Read `notes` first: it has the format of the records. `room_log` writes them, and `digests` lets a restore check its
replay.
"""
