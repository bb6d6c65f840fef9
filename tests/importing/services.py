"""Small logs in the forms that etcd and Consul print."""

import json


def _etcd(*messages):
    return "".join(f"raft2024/03/01 10:00:00 INFO: {message}\n" for message in messages)


ETCD_FILES = {
    "a.log": _etcd(
        "a switched to configuration voters=(10 11 12)",
        "a became candidate at term 2",
        "a [logterm: 1, index: 3] sent MsgVote request to b at term 2",
        "a received MsgVoteResp from b at term 2",
        "a became leader at term 2",
    ),
    "b.log": _etcd(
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
