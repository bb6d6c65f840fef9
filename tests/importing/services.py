"""Small logs in the forms that etcd and Consul print."""

import json
from re import _parser

from raft_core.observe.read import read_runs
from raft_core.observe.services.message import load_messages
from raft_core.observe.verdict import check_run, reading_notes
from raft_core.phrase import Phrase

PREFIXES = [
    "Mar 04 10:34:49 host etcd[700]: ",
    "Mar  4 10:34:49 host etcd: ",
    "2025-03-04T10:34:49+0000 host etcd[700]: ",
    "Tue 2025-03-04 10:34:49 UTC host etcd[700]: ",
    "[  812.400112] host etcd[700]: ",
    "\x1b[36metcd-1  | \x1b[0m2025-03-04T10:34:49.000000001Z ",
    "[pod/etcd-0/etcd] ",
    "2025-03-04T10:34:49.000000001Z stderr F ",
]


def report(text):
    file = read_runs(text)
    return [*check_run(file.runs[0]).lines, *reading_notes(file)]


def explain(line):
    """Return a line's explanation as a phrase, whose facts are its row of the table, its rating and its values."""
    row = f"{line.message.table} /{line.message.patterns[0][:40]}/"
    values = {"rating": line.rating, "writer": line.message.writer, **line.values}
    return Phrase(line.explanation, row, line.message.template, values)


def example_lines():
    """Yield each message of a library with a line for each of its patterns."""
    for message in load_messages():
        logger = {"etcd_raft": "I | raft: 5a11c0de00000001", "etcd_server": "I | etcdserver:"}.get(
            message.table, "raft:"
        )
        for pattern in message.patterns if message.table != "errors" else ():
            yield message, f"10:00:00 {logger} {_example(_parser.parse(pattern))} ."


def _example(pattern):
    """Return a text that a parsed regular expression matches."""
    return "".join(_example_of_part(str(kind), value) for kind, value in pattern)


def _example_of_part(kind, value):
    match kind:
        case "LITERAL":
            return chr(value)
        case "ANY":
            return " "
        case "IN" | "NOT_LITERAL":
            return chr(value[0][1]) if kind == "IN" and str(value[0][0]) == "LITERAL" else "7"
        case "MAX_REPEAT" | "MIN_REPEAT" | "SUBPATTERN" | "ASSERT":
            return _example(value[-1])
        case "BRANCH":
            return _example(value[1][0])
    return ""


def etcd(*messages):
    return "".join(f"raft2024/03/01 10:00:{second:02} INFO: {text}\n" for second, text in enumerate(messages))


ETCD_FILES = {
    "a.log": etcd(
        "a switched to configuration voters=(10 11 12)",
        "a became candidate at term 2",
        "a [logterm: 1, index: 3] sent MsgVote request to b at term 2",
        "a received MsgVoteResp from b at term 2",
        "a became leader at term 2",
    ),
    "b.log": etcd(
        "b switched to configuration voters=(10 11 12)",
        "b became follower at term 2",
        "b [logterm: 1, index: 3, vote: 0] cast MsgVote for a [logterm: 1, index: 3] at term 2",
        "raft.node: b elected leader a at term 2",
    ),
}


def consul(host, term, as_json=False):
    """Return the lines of a server that starts, wins a term, and steps down. Its JSON log has no addresses."""
    servers = " ".join(f"{{Suffrage:Voter ID:id{number} Address:10.0.0.{number}:8300}}" for number in (1, 2, 3))
    node = {} if as_json else f"Node at {host}:8300 [Follower]"
    messages = [
        ("initial configuration", {"index": 1, "servers": f"[{servers}]"}),
        ("entering follower state", {"follower": node}),
        ("entering candidate state", {"node": node, "term": term}),
        ("election won", {"term": term, "tally": 2}),
        ("entering leader state", {"leader": node}),
        ("entering follower state", {"follower": node}),
    ]
    lines = []
    for second, (message, fields) in enumerate(messages):
        time = f"2024-03-01T10:0{host[-1]}:0{second}.000Z"
        if as_json:
            lines.append(
                json.dumps({"@message": message, "@module": "agent.server.raft", "@timestamp": time, **fields})
            )
        else:
            pairs = " ".join(f"{name}={json.dumps(value)}" for name, value in fields.items())
            lines.append(f"{time} [INFO]  agent.server.raft: {message}: {pairs}")
    return lines
