"""The loading and unloading of saved rooms, by replaying their logs or from checkpoints.

A room is saved as notes in the journal. `RoomStore.begin` writes its setup and any earlier actions (`first_notes`).
From then on the room appends to its own write-ahead log. The log and the format of the notes are in `app.lab.saving`,
because `Room` depends on them and this package depends on `Room`.

`Rooms.wake` restores a room when a request needs it, by calling `RoomStore.rebuild`:

1. Read the notes, and create a new room from the first one, with the lesson revision that it names.
2. Load the room's `checkpoint` from `checkpoint_files`, if it matches the code, the lesson and the notes.
3. Replay the remaining notes (`rebuild`), comparing the steps with the saved digests. If there was no usable
   checkpoint, or the replay diverges after it, replay all notes in a new room.
4. If that replay diverges too, open the room read-only at that point. Otherwise compact the notes if there are many,
   and continue the log in a new generation.

Read `room_store` first.
"""
