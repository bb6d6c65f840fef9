"""The benchmark of the memory of long rooms."""

import sys

import pytest

from tools.bench.load.long_rooms import memory


@pytest.mark.slow
@pytest.mark.skipif(sys.platform != "linux", reason="only Linux reports the memory of the process")
def test_memory_is_measured_for_the_server_and_for_a_room():
    empty, room = memory(rooms=2, steps=50)
    assert empty.measured > 0
    assert room.name == "memory of a room after 50 steps"
