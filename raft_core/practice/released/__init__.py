"""The generators of earlier releases, which recreate the problems of stored attempts. Only `catalogue` imports them.

Their problems must look exactly as they did, and accept every answer that they accepted. Read `version_1` first.
"""

from collections.abc import Mapping
from typing import Final

from raft_core.practice.problem import ProblemGenerator
from raft_core.practice.problems import is_it_linearizable
from raft_core.practice.released import version_1, version_2, version_5
from raft_core.practice.released.incidents import problem as incidents

GENERATORS: Final[Mapping[int, Mapping[str, ProblemGenerator]]] = {
    1: version_1.GENERATORS,
    2: version_2.GENERATORS,
    3: {"is-it-linearizable": is_it_linearizable.draw_problem},
    4: {"on-call": incidents.generate},
    5: version_5.GENERATORS,
}
"""The generators by the last version that used them, and by type."""
