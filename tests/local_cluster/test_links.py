"""The commands for links, which do what they do in a script."""

from itertools import permutations

import pytest

from app.local_cluster.layout import ClusterError
from app.local_cluster.links import Links
from raft_core.script import parse, parse_directive, run

NAMES = ["S1", "S2", "S3", "S4", "S5"]


def after(script):
    links = Links()
    for line in script.split("; "):
        links = Links.decode(links.after(parse_directive(line), NAMES).encode())
    return links


@pytest.mark.parametrize(
    "script",
    [
        "cut S1-S2; cut S3>S4",
        "isolate S2; heal S2>S1; heal S2-S3",
        "isolate S1; cut S4-S5; partition S1 S2 | S3 | S4",
        "partition S1 S2 | S3 S4 S5; heal",
    ],
)
def test_the_same_links_are_cut_as_in_the_simulator(script):
    session = run(parse("cluster S1 S2 S3 S4 S5\n" + script.replace("; ", "\n"))).session
    network = session.world(session.main).network
    cut = {(f"S{one}", f"S{other}") for one, other in permutations(range(1, 6), 2) if network.is_cut(one, other)}
    assert after(script).cut == cut


def test_links_are_described_as_a_script_spells_them():
    assert after("cut S2-S1; cut S3>S1").describe() == "S1-S2, S3>S1"


@pytest.mark.parametrize("line", ["cut S1-S6", "isolate S6", "partition S1 | S6", "heal S6>S1"])
def test_an_unknown_server_is_refused(line):
    with pytest.raises(ClusterError, match="There is no S6"):
        after(line)


def test_a_client_cannot_be_on_a_side():
    with pytest.raises(ClusterError, match="clients reach every server"):
        after("partition S1 c1 | S2")
