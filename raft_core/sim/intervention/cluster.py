"""Interventions on the cluster as a whole."""

from dataclasses import dataclass

from raft_core.event import SettingChanged
from raft_core.reaction import Reaction
from raft_core.role import LEADER, NEVER
from raft_core.settings import changed, format_setting
from raft_core.sim.intervention.base import Intervention, Refusal
from raft_core.sim.intervention.texts import Refused
from raft_core.sim.load import restart_load
from raft_core.sim.rule_change import update_derived_state
from raft_core.sim.starting import start_timers
from raft_core.sim.step import release_inputs
from raft_core.sim.world import World


@dataclass(slots=True, frozen=True)
class SetSetting(Intervention):
    """Change settings of the running cluster. `pairs` holds keys and values in script syntax."""

    pairs: tuple[tuple[str, str], ...]

    @property
    def directive(self) -> str:
        return "set " + " ".join(f"{key}={value}" for key, value in self.pairs)

    def refusal(self, world: World) -> Refusal | None:
        if world.external is not None and any(key == "variant" for key, _ in self.pairs):
            return Refusal("has_own_rules", Refused.program_has_its_rules())
        return None

    def carry_out(self, world: World) -> None:
        before = world.settings
        world.change_settings(changed(before, self.pairs))
        for key, _ in self.pairs:
            world.events.append(SettingChanged(key, format_setting(world.settings, key)))
        if before.variant != world.settings.variant and world.updates_derived_state:
            update_derived_state(world)
        if before.load != world.settings.load:
            restart_load(world)
        if before.network != world.settings.network:
            world.switch_network()
        if before.blocking_disk and not world.settings.blocking_disk:
            for server in world.members():
                if server.runs:
                    release_inputs(world, server.id)
        if before.timers != world.settings.timers:
            self._switch_timers(world)
        elif before.check_quorum != world.settings.check_quorum:
            for server in world.members():
                if server.up and server.node.role.kind == LEADER:
                    world.react(server.id, _start_or_stop_check, None)

    def _switch_timers(self, world: World) -> None:
        """Stop or restart all timers, depending on the `timers` setting."""
        for server in world.members():
            world.alarms[server.id] = NEVER
            if server.up and (world.settings.timers == "auto" or server.external is not None):
                world.react(server.id, start_timers, None)


def _start_or_stop_check(reaction: Reaction, _: None) -> None:
    is_on = reaction.options.check_quorum
    reaction.node.quorum_deadline_us = reaction.now_us + reaction.least_timeout_us if is_on else NEVER
