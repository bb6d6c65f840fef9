"""A cluster whose servers are all run by one program. Answers are cached, so that runs can be replayed."""

from abc import abstractmethod
from collections import Counter
from dataclasses import replace

from raft_core.ids import ServerId
from raft_core.programs.cluster_context import ClusterContext, Witness
from raft_core.programs.moment import Conversation, ProgramError, ProgramState
from raft_core.programs.program_server import ProgramServers
from raft_core.sim.players import Players
from raft_core.sim.scenario import Scenario
from raft_core.sim.world import ExternalCluster


class ProgramCluster(Players, Conversation):
    """Runs successive clusters with one program. Subclasses implement the communication with it.

    With `use_cache`, answers are cached until the next cluster begins. Changes to `witnesses` and `limits_resends`
    apply to the next cluster. `coverage` counts what the servers of all clusters have been through. `was_slow` is true
    if the program timed out in the latest cluster, and `was_garbled` if it printed something besides its answers.
    """

    def __init__(self, use_cache: bool = True) -> None:
        self.witnesses: tuple[Witness, ...] = ()
        self.coverage: Counter[str] = Counter()
        self.limits_resends = True
        self.was_slow = self.was_garbled = False
        self.context = ClusterContext()
        self._use_cache = use_cache
        self._starts: dict[bytes, ProgramState | ProgramError] = {}

    @abstractmethod
    def answer(self, server: ServerId, at: ProgramState | None, line: bytes) -> ProgramState | ProgramError:
        """Query the program, first replaying its input up to `at` if necessary."""

    @property
    def wants(self) -> frozenset[str]:
        """The optional inputs that the program requested in its latest answers to `start`."""
        told = [moment.answer.wants for moment in self._starts.values() if isinstance(moment, ProgramState)]
        return frozenset[str]().union(*told)

    def fit(self, scenario: Scenario) -> Scenario:
        """Remove everything beyond Figure 2 from a scenario: pre-votes, leases, learners and variants."""
        settings = replace(scenario.settings, variant=(), pre_vote=False, check_quorum=False, leader_stickiness=False)
        return replace(scenario, learners=(), settings=settings)

    def begin(self) -> ExternalCluster:
        self._starts = {}
        self.was_slow = self.was_garbled = False
        self.context = ClusterContext(self.witnesses, self.coverage)
        self.context.limits_resends = self.limits_resends
        return ProgramServers(self, self.context)

    def ask(self, server: ServerId, at: ProgramState | None, line: bytes) -> ProgramState:
        known = self._starts if at is None else at.next
        found = known.get(line)
        if found is None:
            found = self.answer(server, at, line)
            if self._use_cache:
                known[line] = found
        if isinstance(found, ProgramError):
            raise found
        return found
