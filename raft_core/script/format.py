"""Formatting of scripts."""

from raft_core.script.directive import Script
from raft_core.script.notes import SetTitle
from raft_core.script.start import format_scenario


def format_script(script: Script) -> str:
    """Format a script with one directive per line and no comments. Parsing the result gives an equal script."""
    lines = "".join(f"{each.action.directive}\n" for each in script.directives)
    return format_title(script.title) + format_scenario(script.scenario) + lines


def format_title(title: str) -> str:
    """Format the line of a title, if there is one."""
    return f"{SetTitle(title).directive}\n" if title else ""
