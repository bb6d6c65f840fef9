"""The syntax of each intervention."""

from collections.abc import Callable
from dataclasses import dataclass
from typing import Final

from raft_core.ids import NOBODY, ServerId
from raft_core.machine import token_of
from raft_core.script import arguments as read
from raft_core.script.arguments import Arguments
from raft_core.script.error import ScriptError, shown, unknown_word
from raft_core.script.settings import SETTABLE, setting_text, settings_of
from raft_core.script.texts import Expected, Problems, WordKinds
from raft_core.script.words import END, Word
from raft_core.sim.intervention import (
    ChangeClock,
    ChangeDisk,
    ChangeElectionTimeout,
    ChangeLink,
    Crash,
    CutLink,
    DelayMessage,
    DelayNewestMessage,
    DeliverMessage,
    DeliverNewestMessage,
    DropMessage,
    DropNewestMessage,
    DuplicateMessage,
    DuplicateNewestMessage,
    ExpireElectionTimer,
    ExpireHeartbeatTimer,
    ForceNewCluster,
    HealEverything,
    HealLink,
    Intervention,
    InvokeClient,
    Isolate,
    OnMessageWithId,
    Partition,
    Pause,
    Restart,
    Resume,
    SetSetting,
    StopDisk,
    TakeSnapshot,
    TransferLeadership,
    Wipe,
    add_server,
    promote,
    reconfigure,
    remove,
)
from raft_core.sim.intervention.disks import STOPPED

MAX_MESSAGE_ID: Final = 2**31 - 1
MESSAGE_TYPES: Final = (
    "PreVote",
    "PreVoteReply",
    "RequestVote",
    "RequestVoteReply",
    "AppendEntries",
    "AppendEntriesReply",
    "InstallSnapshot",
    "InstallSnapshotReply",
    "TimeoutNow",
    "ReadIndex",
    "ReadIndexReply",
)
OPERATIONS: Final = {
    "put": (Expected.key(), Expected.value()),
    "append": (Expected.key(), Expected.value()),
    "delete": (Expected.key(),),
    "cas": (Expected.key(), Expected.expected_value(), Expected.new_value()),
    "fence": (Expected.key(), Expected.fenced_value()),
    "get": (Expected.key(),),
}
DISK: Final[str] = Expected.disk_state()
READS: Final = ("index", "lease", "log", "local")


@dataclass(slots=True, frozen=True)
class DirectiveSyntax:
    """An intervention's syntax: its verb, its usage text and its argument parser."""

    verb: str
    usage: str
    read: Callable[[Arguments], Intervention]


def _server(words: Arguments) -> ServerId:
    return read.server(words.take(read.SERVER))


def _invoke(words: Arguments) -> Intervention:
    client = read.client(words.take(read.CLIENT))
    verb = words.take(Expected.operation(", ".join(OPERATIONS)))
    op = read.one_of(verb, tuple(OPERATIONS), WordKinds.operation())
    given = [words.take_plain(legal) for legal in OPERATIONS[op]]
    values = [word.text for word in given]
    if op == "fence" and token_of(values[1]) < 0:
        raise ScriptError(given[1].place, shown(given[1].raw), Expected.fenced_value())
    options = words.options(("read", "to") if op == "get" else ("to",))
    to = read.server(options["to"]) if "to" in options else NOBODY
    how = None
    if op == "get":
        # A plain `get` is a read-index read.
        how = read.one_of(options["read"], READS, WordKinds.read()) if "read" in options else "index"
    value = values[-1] if len(values) > 1 else None
    return InvokeClient(client, op, values[0], value, values[1] if op == "cas" else None, how, to)


def _heal(words: Arguments) -> Intervention:
    return HealLink(*read.link(words.take(read.LINK))) if words.peek() is not None else HealEverything()


def _partition(words: Arguments) -> Intervention:
    groups: list[list[ServerId]] = [[]]
    seen: set[ServerId] = set()
    clients: dict[str, int] = {}
    is_empty = True
    while words.peek() is not None or len(groups) < 2 or is_empty:
        word = words.take(Expected.partition())
        was_empty, is_empty = is_empty, word.raw == "|"
        if is_empty:
            if was_empty:
                raise ScriptError(word.place, shown("|"), read.SERVER)
            groups.append([])
            continue
        if word.text.startswith("c"):
            if read.client(word) in clients:
                raise ScriptError(word.place, shown(word.raw), Expected.every_client_once())
            clients[word.text] = len(groups) - 1
            continue
        server = read.server(word)
        if server in seen:
            raise ScriptError(word.place, shown(word.raw), Expected.every_server_once())
        seen.add(server)
        groups[-1].append(server)
    if not seen:
        raise ScriptError(words.end, END, Expected.partition())
    return Partition(tuple(tuple(sorted(group)) for group in groups), tuple(sorted(clients.items())))


def _link(words: Arguments) -> Intervention:
    source, target, one_way = read.link(words.take(read.LINK))
    legal = Expected.link_option()
    if words.peek() is None:
        words.take(legal)
    options = words.options(("latency", "loss", "duplicate"))
    return ChangeLink(
        source,
        target,
        one_way,
        read.time_range(options["latency"]) if "latency" in options else None,
        read.percent(options["loss"]) if "loss" in options else None,
        read.percent(options["duplicate"]) if "duplicate" in options else None,
    )


def _disk(words: Arguments) -> Intervention:
    server = _server(words)
    word = words.peek()
    if word is None or word.equals < 0:
        return StopDisk(server, read.one_of(words.take(DISK), tuple(STOPPED), WordKinds.disk_state()))
    return ChangeDisk(server, read.fsync_time(_only_option(words, "fsync")))


def _clock(words: Arguments) -> Intervention:
    server = _server(words)
    return ChangeClock(server, read.rate(_only_option(words, "rate")))


def _timer(words: Arguments) -> Intervention:
    server, key = _server(words), "election_timeout"
    return ChangeElectionTimeout(server, settings_of({key: _only_option(words, key)}).election_timeout)


def _only_option(words: Arguments, key: str) -> Word:
    if words.peek() is None:
        words.take(f"{key}=")
    return words.options((key,))[key]


def _messages(words: Arguments) -> tuple[ServerId, ServerId, str, bool]:
    """Parse a message selector: the direction, the type ("" for any), and whether it selects all matches.

    The word `newest` may follow, and is left for the caller.
    """
    source, target = read.direction(words.take(read.DIRECTION))
    kind = ""
    word = words.peek()
    if word is not None and word.raw in MESSAGE_TYPES:
        kind = words.take("").raw
    every = words.take_bare("all")
    word = words.peek()
    is_word = word is not None and word.raw[:1].isalpha() and word.key != "id"
    if word is not None and is_word and not kind and not every and word.raw != "newest":
        raise unknown_word(word.place, word.raw, [*MESSAGE_TYPES, "all", "newest"], WordKinds.message_type())
    return source, target, kind, every


def _with_id(words: Arguments, action: DeliverMessage | DropMessage | DuplicateMessage | DelayMessage) -> Intervention:
    """Parse the optional `id=42` that ends a directive on one message."""
    word = words.peek()
    if word is None or word.key != "id" or action.every:
        return action
    return OnMessageWithId(action, read.number(_only_option(words, "id"), 1, MAX_MESSAGE_ID))


_MessageAction = Callable[[ServerId, ServerId, str, bool], DeliverMessage | DropMessage | DuplicateMessage]


def _on_messages(on_oldest: _MessageAction, on_newest: _MessageAction) -> Callable[[Arguments], Intervention]:
    def parse(words: Arguments) -> Intervention:
        source, target, kind, every = _messages(words)
        if not every and words.take_bare("newest"):
            return on_newest(source, target, kind, every)
        return _with_id(words, on_oldest(source, target, kind, every))

    return parse


def _delay(words: Arguments) -> Intervention:
    source, target, kind, every = _messages(words)
    if not every and words.take_bare("newest"):
        return DelayNewestMessage(source, target, kind, every, read.duration(words.take(read.DURATION)))
    return _with_id(words, DelayMessage(source, target, kind, every, read.duration(words.take(read.DURATION))))


def _set(words: Arguments) -> Intervention:
    if words.peek() is None:
        words.take("key=value")
    pairs: list[tuple[str, str]] = []
    for key, value in words.options((*SETTABLE, "seed")).items():
        whole = value.pair or value
        if key == "seed":
            problem = Problems.fixed_seed()
            raise ScriptError(whole.place, shown(whole.raw), ", ".join(SETTABLE), problem)
        pairs.append((key, setting_text(key, value)))
    return SetSetting(tuple(pairs))


def _asked(words: Arguments) -> ServerId:
    """Parse a request's optional `to=S1`. Return NOBODY if it is absent."""
    options = words.options(("to",))
    return read.server(options["to"]) if "to" in options else NOBODY


def _shuts_down(options: dict[str, Word]) -> bool:
    return "then" in options and bool(read.one_of(options["then"], ("shutdown",), WordKinds.after_removal()))


def _removal_options(words: Arguments) -> tuple[ServerId, bool]:
    """Parse the optional `to=S1` and `then=shutdown`."""
    options = words.options(("to", "then"))
    return read.server(options["to"]) if "to" in options else NOBODY, _shuts_down(options)


def _force(words: Arguments) -> Intervention:
    return ForceNewCluster(_server(words), _shuts_down(words.options(("then",))))


def _add(words: Arguments) -> Intervention:
    server = _server(words)
    options = words.options(("as", "to"))
    kind = read.one_of(options["as"], ("voter", "learner"), WordKinds.member()) if "as" in options else "voter"
    to = read.server(options["to"]) if "to" in options else NOBODY
    return add_server(server, as_learner=kind == "learner", to=to)


def _reconfigure(words: Arguments) -> Intervention:
    servers: list[ServerId] = []
    while not servers or ((word := words.peek()) is not None and word.equals < 0):
        word = words.take(Expected.voters())
        server = read.server(word)
        if server in servers:
            raise ScriptError(word.place, shown(word.raw), Expected.every_server_once())
        servers.append(server)
    return reconfigure(tuple(servers), *_removal_options(words))


FORMS: Final = (
    DirectiveSyntax("client", "c1 put x 1", _invoke),
    DirectiveSyntax("crash", "S1", lambda words: Crash(_server(words))),
    DirectiveSyntax("restart", "S1", lambda words: Restart(_server(words))),
    DirectiveSyntax("wipe", "S1", lambda words: Wipe(_server(words))),
    DirectiveSyntax("pause", "S1", lambda words: Pause(_server(words))),
    DirectiveSyntax("resume", "S1", lambda words: Resume(_server(words))),
    DirectiveSyntax("cut", "S1-S2", lambda words: CutLink(*read.link(words.take(read.LINK)))),
    DirectiveSyntax("heal", "[S1-S2]", _heal),
    DirectiveSyntax("partition", "S1 S2 | S3 S4 S5", _partition),
    DirectiveSyntax("isolate", "S1", lambda words: Isolate(_server(words))),
    DirectiveSyntax("link", "S1-S2 [latency=5ms..15ms] [loss=10%] [duplicate=10%]", _link),
    DirectiveSyntax("disk", "S1 fsync=200ms", _disk),
    DirectiveSyntax("disk", "S1 hang", _disk),
    DirectiveSyntax("disk", "S1 full", _disk),
    DirectiveSyntax("clock", "S1 rate=1.5", _clock),
    DirectiveSyntax("timer", "S1 election_timeout=1s..2s", _timer),
    DirectiveSyntax("timeout", "S1", lambda words: ExpireElectionTimer(_server(words))),
    DirectiveSyntax("heartbeat", "S1", lambda words: ExpireHeartbeatTimer(_server(words))),
    DirectiveSyntax("deliver", "S1>S2 [TYPE] [all]", _on_messages(DeliverMessage, DeliverNewestMessage)),
    DirectiveSyntax("drop", "S1>S2 [TYPE] [all]", _on_messages(DropMessage, DropNewestMessage)),
    DirectiveSyntax("duplicate", "S1>S2 [TYPE] [all]", _on_messages(DuplicateMessage, DuplicateNewestMessage)),
    DirectiveSyntax("delay", "S1>S2 [TYPE] [all] 200ms", _delay),
    DirectiveSyntax("snapshot", "S1", lambda words: TakeSnapshot(_server(words))),
    DirectiveSyntax("add", "S4 [as=learner] [to=S1]", _add),
    DirectiveSyntax("promote", "S4 [to=S1]", lambda words: promote(_server(words), _asked(words))),
    DirectiveSyntax(
        "remove", "S1 [to=S1] [then=shutdown]", lambda words: remove(_server(words), *_removal_options(words))
    ),
    DirectiveSyntax("reconfigure", "S1 S2 S4 [to=S1] [then=shutdown]", _reconfigure),
    DirectiveSyntax("force", "S1 [then=shutdown]", _force),
    DirectiveSyntax("transfer", "S2 [to=S1]", lambda words: TransferLeadership(_server(words), _asked(words))),
    DirectiveSyntax("set", "loss=10% ...", _set),
)
"""All interventions that a script can use, in the order of the manual."""
