"""The event log, which stores each change of a lecture, homework or course as a record, and replays them at startup.

Read `log` first. It applies the records to a `state`, and writes them to the journal of `app.storage`.
"""
