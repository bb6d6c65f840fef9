"""Parsing and formatting of the set-up lines: `cluster`, `server` and `client`."""

from typing import Final

from raft_core.ids import NOBODY, SERVER_NAMES, SIMULATED, ServerId, client_order, server_number
from raft_core.script import arguments as read
from raft_core.script.arguments import Arguments
from raft_core.script.error import ScriptError, shown, unknown_word
from raft_core.script.settings import differing, settings_of
from raft_core.script.texts import Expected, Problems, WordKinds
from raft_core.script.words import END, Statement, Word
from raft_core.settings import SETTINGS
from raft_core.sim.renaming import MAX_RENAMING
from raft_core.sim.scenario import EDITION, ClientStart, Scenario, ServerStart
from raft_core.sim.starting_leaders import StartingLeaderTexts, find_conflict
from raft_core.units import format_duration, format_range

MAX_TERM: Final = 1_000_000_000
MAX_INDEX: Final = 1_000_000
MAX_SNAPSHOT: Final = 10_000
SERVER_KEYS: Final = ("term", "voted_for", "snapshot", "log", "commit", "election_timeout")
SERVER_FLAGS: Final = ("down", "leader")
CLIENT_KEYS: Final = ("retry", "timeout")
SERVERS: Final[str] = Expected.servers()


class ScenarioReader:
    """A builder that collects a script's set-up lines into a scenario."""

    def __init__(self, statement: Statement, edition: int) -> None:
        words = Arguments(statement)
        self._members: list[ServerId] = []
        while (word := words.peek()) is not None and word.equals < 0:
            self._add_member(words.take(SERVERS))
        if not self._members:
            words.take(SERVERS)
            raise ScriptError(statement.words[1].place, shown(statement.words[1].raw), SERVERS)
        options = words.options(("learners", *SETTINGS, "edition", "renaming"))
        self._learners = self._read_learners(options.pop("learners", None))
        self._edition = read.number(options.pop("edition"), 1, EDITION) if "edition" in options else edition
        self._renaming = read.number(options.pop("renaming"), 1, MAX_RENAMING) if "renaming" in options else 0
        self._settings = settings_of(options)
        self._starts: dict[ServerId, ServerStart] = {}
        self._clients: dict[str, ClientStart] = {}

    @property
    def members(self) -> tuple[str, ...]:
        """The names of the cluster's servers."""
        return tuple(SERVER_NAMES[server] for server in sorted([*self._members, *self._learners]))

    @property
    def scenario(self) -> Scenario:
        """The scenario, with servers and clients in order."""
        return Scenario(
            tuple(sorted(self._members)),
            tuple(sorted(self._learners)),
            self._settings,
            tuple(self._starts[server] for server in sorted(self._starts)),
            tuple(self._clients[name] for name in sorted(self._clients, key=client_order)),
            self._edition,
            self._renaming,
        )

    def add(self, statement: Statement) -> None:
        """Add a `server` or `client` line. Raises ScriptError."""
        words = Arguments(statement)
        if words.verb.raw == "server":
            self._server(words)
        else:
            self._client(words)

    def _add_member(self, word: Word) -> None:
        server = read.server(word)
        if server in self._members:
            raise ScriptError(word.place, shown(word.raw), Expected.every_server_once())
        self._members.append(server)

    def _read_learners(self, word: Word | None) -> list[ServerId]:
        """Parse learners=S4,S5, which must not repeat a server that was already named."""
        learners: list[ServerId] = []
        for name in word.text.split(",") if word is not None else ():
            server = server_number(name) if name in SIMULATED else NOBODY
            if word is not None and (server == NOBODY or server in [*self._members, *learners]):
                legal = Expected.learners()
                raise ScriptError(word.place, shown(word.raw), legal)
            learners.append(server)
        return learners

    def _server(self, words: Arguments) -> None:
        server = self._known(words.take(read.SERVER))
        if server in self._starts:
            raise ScriptError(words.verb.place, shown(words.statement.text), Expected.one_server_line())
        options, flags = _server_options(words)
        log = _terms(options["log"]) if "log" in options else ()
        snapshot = _snapshot(options["snapshot"]) if "snapshot" in options else (0, 0)
        if log and log[0] < snapshot[1]:
            place, raw = options["log"].place, options["log"].raw
            raise ScriptError(place, shown(raw), Expected.terms_from(snapshot[1]), Problems.snapshot_term(snapshot[1]))
        last_term = log[-1] if log else snapshot[1]
        term = last_term
        if "term" in options:
            term = read.number(options["term"], 0, MAX_TERM)
            if term < last_term:
                problem = Problems.log_term(last_term)
                raise ScriptError(
                    options["term"].place, shown(options["term"].raw), Expected.at_least(last_term), problem
                )
        voted_for = NOBODY
        if "voted_for" in options and options["voted_for"].raw != "none":
            voted_for = self._known(options["voted_for"])
        first, last = snapshot[0], snapshot[0] + len(log)
        commit = read.number(options["commit"], 0, MAX_INDEX) if "commit" in options else first
        if not first <= commit <= last:
            place, raw = options["commit"].place, options["commit"].raw
            problem = Problems.log_end(last) if commit > last else Problems.snapshot_end(first)
            raise ScriptError(place, shown(raw), Expected.between(first=first, last=last), problem)
        own = options.get("election_timeout")
        timeout = settings_of({"election_timeout": own}).election_timeout if own is not None else None
        up, leads = "down" not in flags, "leader" in flags
        self._starts[server] = ServerStart(server, term, voted_for, log, commit, up, snapshot, timeout, leads)
        if leads:
            self._check_leader(self._starts[server], flags["leader"])

    def _check_leader(self, start: ServerStart, word: Word) -> None:
        if start.server in self._learners:
            raise ScriptError(word.place, shown(word.raw), END, StartingLeaderTexts.learner(SERVER_NAMES[start.server]))
        if conflict := find_conflict(start, self._starts.values()):
            raise ScriptError(word.place, shown(word.raw), END, conflict)

    def _client(self, words: Arguments) -> None:
        name = read.client(words.take(read.CLIENT))
        if name in self._clients:
            raise ScriptError(words.verb.place, shown(words.statement.text), Expected.one_client_line())
        options = words.options(CLIENT_KEYS)
        retry = "retry" not in options or read.one_of(options["retry"], ("on", "off"), WordKinds.retry()) == "on"
        timeout = read.duration(options["timeout"]) if "timeout" in options else None
        if timeout == 0:
            raise ScriptError(
                options["timeout"].place, shown(options["timeout"].raw), Expected.above_zero(read.DURATION)
            )
        self._clients[name] = ClientStart(name, retry, timeout)

    def _known(self, word: Word) -> ServerId:
        server = read.server(word)
        if server not in self._members and server not in self._learners:
            raise unknown_word(word.place, word.text, self.members, WordKinds.server())
        return server


def format_scenario(scenario: Scenario, edition: int = EDITION) -> str:
    """Format a scenario's set-up lines. Its edition is omitted if it is `edition`, the default of their reader."""
    members = " ".join(SERVER_NAMES[server] for server in scenario.servers)
    learners = ",".join(SERVER_NAMES[server] for server in scenario.learners)
    words = [f"learners={learners}"] if learners else []
    words += differing(scenario.settings)
    words += [f"edition={scenario.edition}"] if scenario.edition != edition else []
    words += [f"renaming={scenario.renaming}"] if scenario.renaming else []
    lines = [" ".join(["cluster", members, *words])]
    lines += [_server_line(start) for start in scenario.starts]
    lines += [_client_line(start) for start in scenario.clients]
    return "".join(line + "\n" for line in lines)


def _server_options(words: Arguments) -> tuple[dict[str, Word], dict[str, Word]]:
    """Parse the options and the flags of a `server` line."""
    pairs = words.statement
    flags: dict[str, Word] = {}
    kept: list[Word] = pairs.words[:2]
    for word in pairs.words[2:]:
        if word.raw in SERVER_FLAGS:
            if word.raw in flags:
                raise ScriptError(word.place, shown(word.raw), Expected.once(word.raw))
            flags[word.raw] = word
        elif word.key in ("timeout", "priority"):
            legal = ", ".join([f"{key}=" for key in SERVER_KEYS])
            raise ScriptError(word.place, shown(f"{word.key}="), legal, Problems.own_timeout(pairs.words[1].text))
        elif not word.key:
            raise unknown_word(
                word.place, word.raw, [*[f"{key}=" for key in SERVER_KEYS], *SERVER_FLAGS], WordKinds.server_key()
            )
        else:
            kept.append(word)
    rest = Arguments(Statement(pairs.line, kept, pairs.start, pairs.end))
    rest.take(read.SERVER)
    return rest.options(SERVER_KEYS), flags


def _terms(word: Word) -> tuple[int, ...]:
    """Parse the terms of a log, which must not decrease."""
    legal = Expected.terms()
    terms: list[int] = []
    for text in word.text.split(","):
        if not (text.isascii() and text.isdigit() and len(text) <= 10 and 1 <= int(text) <= MAX_TERM):
            raise ScriptError(word.place, shown(word.raw), legal)
        if terms and int(text) < terms[-1]:
            raise ScriptError(
                word.place, shown(word.raw), legal, Problems.decreasing_term(term=text, previous=terms[-1])
            )
        terms.append(int(text))
    return tuple(terms)


def _snapshot(word: Word) -> tuple[int, int]:
    """Parse a snapshot's last index and term, such as 5@3."""
    legal = Expected.snapshot(f"{MAX_SNAPSHOT:,}")
    index, _, term = word.text.partition("@")
    for text, highest in ((index, MAX_SNAPSHOT), (term, MAX_TERM)):
        if not (text.isascii() and text.isdigit() and len(text) <= 10 and 1 <= int(text) <= highest):
            raise ScriptError(word.place, shown(word.raw), legal)
    return int(index), int(term)


def _server_line(start: ServerStart) -> str:
    words = ["server", SERVER_NAMES[start.server]]
    last_term = start.log[-1] if start.log else start.snapshot[1]
    words += [f"term={start.term}"] if start.term != last_term else []
    words += [f"voted_for={SERVER_NAMES[start.voted_for]}"] if start.voted_for != NOBODY else []
    words += [f"snapshot={start.snapshot[0]}@{start.snapshot[1]}"] if start.snapshot[0] else []
    words += ["log=" + ",".join(str(term) for term in start.log)] if start.log else []
    words += [f"commit={start.commit}"] if start.commit != start.snapshot[0] else []
    words += [f"election_timeout={format_range(start.election_timeout)}"] if start.election_timeout else []
    words += [] if start.up else ["down"]
    words += ["leader"] if start.leads else []
    return " ".join(words)


def _client_line(start: ClientStart) -> str:
    words = ["client", start.name]
    words += [] if start.retry else ["retry=off"]
    words += [f"timeout={format_duration(start.timeout_us)}"] if start.timeout_us is not None else []
    return " ".join(words)
