"""Delivery of all messages in rounds, at a pace that students can follow."""

from collections.abc import Container

from raft_core.ids import ServerId, server_name
from raft_core.practice.recorder import PAUSE, Recorder


def deliver_rounds(run: Recorder, held: Container[ServerId] = ()) -> None:
    """Deliver messages and their replies until none is left, except those to the servers in `held`."""
    while messages := [each.message for each in run.world.flights() if each.message.target not in held]:
        links = sorted({(message.source, message.target) for message in messages})
        run.do(PAUSE, *(f"deliver {server_name(source)}>{server_name(target)} all" for source, target in links))
