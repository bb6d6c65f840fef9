"""The write-ahead log of a room and the format of its notes. `app.live.saving` restores rooms from them."""
