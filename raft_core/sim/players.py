"""The interface of external programs that run the servers in place of the built-in protocol."""

from abc import ABC, abstractmethod

from raft_core.sim.scenario import Scenario
from raft_core.sim.world import ExternalCluster


class Players(ABC):
    """A factory for clusters whose servers are run by external programs."""

    @abstractmethod
    def fit(self, scenario: Scenario) -> Scenario:
        """Return the scenario without the settings that the programs do not support."""

    @abstractmethod
    def begin(self) -> ExternalCluster:
        """Return the external implementation of a new cluster."""

    @abstractmethod
    def contradiction(self) -> str:
        """Replay all inputs and describe the first response that differs. Return "" if none does."""
