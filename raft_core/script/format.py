"""Formatting of scripts."""

from raft_core.script.directive import Script
from raft_core.script.start import format_scenario


def format_script(script: Script) -> str:
    """Format a script with one directive per line and no comments. Parsing the result gives an equal script."""
    return format_scenario(script.scenario) + "".join(f"{each.action.directive}\n" for each in script.directives)
