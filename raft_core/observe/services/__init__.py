"""The ordinary logs of services that embed hashicorp/raft or etcd's Raft, and the meanings of their messages.

Such a log is often an excerpt, and no list of its messages is complete. So it is not replayed, and no role or term is
carried from one line to the next. Each line is explained from its own text, or else shown as it is.

Read `line` first. `message` loads the known messages, `etcd` and `hashicorp` read the values around them, and
`wrapping` and `labels` read what loggers add. `order`, `cluster` and `servers` work out the log's structure before
`contradictions` judges it. `summary` selects the lines to show.
"""
