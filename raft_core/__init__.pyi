from typing import Final

from raft_core.check import Finding as Finding
from raft_core.explain import choosing as choosing
from raft_core.explain import without as without
from raft_core.node import Node as Node
from raft_core.rules import Rules as Rules
from raft_core.script.error import ScriptError as ScriptError
from raft_core.script.parse import parse as parse
from raft_core.script.parse import parse_directive as parse_directive
from raft_core.script.run import Outcome as Outcome
from raft_core.script.run import run as run
from raft_core.session import Session as Session
from raft_core.sim.timeline import Branch as Branch
from raft_core.sim.world import World as World
from raft_core.variant import VARIANTS as VARIANTS
from raft_core.variant import Variant as Variant

ENGINE_VERSION: Final[str]
