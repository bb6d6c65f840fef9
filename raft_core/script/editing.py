"""A script whose set-up can be changed while the rest of its text stays as it was written."""

from dataclasses import dataclass, replace

from raft_core.ids import NOBODY, ServerId
from raft_core.script.format import format_title
from raft_core.script.parse import is_title, parse
from raft_core.script.start import format_scenario
from raft_core.script.words import statements
from raft_core.settings import ONE_BY_ONE, TIMINGS, Range, Settings, changed
from raft_core.sim.intervention import ChangeLink
from raft_core.sim.scenario import Scenario, ServerStart


@dataclass(slots=True, frozen=True)
class EditableScript:
    """A script's scenario, the `link` lines right after it, the comments on both, and the `rest` of its text.

    `title` is empty if the title is part of the rest.
    """

    scenario: Scenario
    links: tuple[ChangeLink, ...] = ()
    comments: tuple[str, ...] = ()
    rest: str = ""
    title: str = ""

    @classmethod
    def read(cls, text: str) -> "EditableScript":
        """Parse a script. Raises ScriptError."""
        script, written = parse(text, "script"), list(statements(text, "script"))
        found = [each for each in written if not is_title(each)]
        links: list[ChangeLink] = []
        for directive in script.directives:
            if not isinstance(directive.action, ChangeLink):
                break
            links.append(directive.action)
        lines = text.removeprefix("\ufeff").split("\n")
        last = found[len(found) - len(script.directives) + len(links) - 1]
        number = last.words[0].place.line
        before = written[: written.index(last)]
        ends = {each.words[0].place.line: each.end for each in before}
        tails = [line[ends.get(at, 0) :] for at, line in enumerate(lines[: number - 1], 1)]
        comments = tuple(tail[tail.index("#") :].rstrip() for tail in tails if "#" in tail)
        remainder = lines[number - 1][last.end :].lstrip("; \t\r")
        rest = "\n".join([*filter(None, [remainder]), *lines[number:]])
        return cls(script.scenario, tuple(links), comments, rest, script.title if any(map(is_title, before)) else "")

    @property
    def text(self) -> str:
        """The script, which begins with the comments."""
        comments = "".join(f"{comment}\n" for comment in self.comments)
        links = "".join(f"{link.directive}\n" for link in self.links)
        return comments + format_title(self.title) + format_scenario(self.scenario) + links + self.rest

    @property
    def delays(self) -> dict[tuple[ServerId, ServerId], Range]:
        """The latency of each direction that has its own."""
        return {direction: link.latency for link in self.links if link.latency for direction in link.directions}

    def with_settings(self, settings: Settings) -> "EditableScript":
        """Replace the cluster's settings."""
        return replace(self, scenario=replace(self.scenario, settings=settings))

    def with_size(self, size: int) -> "EditableScript":
        """Make S1 to S`size` the servers, and remove the set-up of any others."""
        scenario = self.scenario
        learners = tuple(server for server in scenario.learners if 1 < server <= size)
        servers = tuple(server for server in range(1, size + 1) if server not in learners)
        starts = tuple(
            replace(start, voted_for=NOBODY) if start.voted_for > size else start
            for start in scenario.starts
            if start.server <= size
        )
        links = tuple(link for link in self.links if max(link.source, link.target) <= size)
        return replace(self, scenario=replace(scenario, servers=servers, learners=learners, starts=starts), links=links)

    def with_starts(self, starts: tuple[ServerStart, ...]) -> "EditableScript":
        """Make these servers the voters, in the given states. They keep their election timeouts."""
        resized = self.with_size(len(starts))
        timeouts = {start.server: start.election_timeout for start in self.scenario.starts}
        kept = tuple(replace(start, election_timeout=timeouts.get(start.server)) for start in starts)
        servers = tuple(start.server for start in starts)
        return replace(resized, scenario=replace(resized.scenario, servers=servers, learners=(), starts=kept))

    def with_timeout(self, server: ServerId, timeout: Range | None) -> "EditableScript":
        """Give a server its own election timeout, or the cluster's."""
        starts = {start.server: start for start in self.scenario.starts}
        starts[server] = replace(starts.get(server, ServerStart(server, 0)), election_timeout=timeout)
        kept = tuple(starts[each] for each in sorted(starts) if starts[each] != ServerStart(each, 0))
        return replace(self, scenario=replace(self.scenario, starts=kept))

    def with_delay(self, one: ServerId, other: ServerId, latency: Range | None) -> "EditableScript":
        """Give both directions of a link their own latency, or the cluster's."""
        links = [
            replace(link, latency=None) if {link.source, link.target} == {one, other} else link for link in self.links
        ]
        links.append(ChangeLink(one, other, latency=latency))
        kept = [link for link in links if (link.latency, link.loss, link.duplicate) != (None, None, None)]
        return replace(self, links=tuple(sorted(kept, key=lambda link: sorted((link.source, link.target)))))


def is_whiteboard(settings: Settings) -> bool:
    """Return whether both the timers and the messages wait for the user."""
    return settings.timers == settings.network == "manual"


def with_whiteboard(settings: Settings, *, is_on: bool) -> Settings:
    """Switch to the Raft that teachers draw, with instant disks and none of the paper's optimizations, or back."""
    others = tuple(name for name in settings.variant if name != ONE_BY_ONE)
    if is_on:
        pairs = (("timers", "manual"), ("network", "manual"), ("fsync", "0ms"), ("noop", "off"))
        return replace(changed(settings, pairs), variant=(*others, ONE_BY_ONE))
    fsync = TIMINGS[settings.timing]["fsync"]
    return replace(settings, timers="auto", network="auto", fsync=fsync, noop=True, variant=others)
