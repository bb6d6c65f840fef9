"""Readers for the ordinary logs of services that embed a Raft library. They report elections, but no entries."""
