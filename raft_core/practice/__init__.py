"""Generated practice problems, whose answers the simulator proves.

A `ProblemKey` determines a problem, so nothing has to be stored to judge a response:

    key = ProblemKey("who-can-win", level=2, seed=7)
    problem = pose(key)
    verdict = submit(problem, {"answer": ["S1", "S3", "S4"]})

Each module in `problems` defines one type, and is found automatically. A problem consists of a question, a picture
(`pictures`) and the fields of its form (`fields`). `misconceptions` has the wrong rules that judges recognise.
Generators drive the simulator with a `Recorder`, whose script becomes a demonstration for the lab. `histories` produces
logs that a real cluster can have. `released` has what only the keys of earlier releases need.

Read `problem` first.
"""

from raft_core.practice.catalogue import (
    LEVELS,
    MAX_SEED,
    MISCONCEPTIONS,
    TYPES,
    ProblemKey,
    UnknownTypeError,
    find_type,
    for_challenge,
    pose,
    with_topic,
)
from raft_core.practice.fields import MalformedResponseError, Response
from raft_core.practice.problem import Demonstration, Misconception, Problem, ProblemType, Verdict, solve, submit

__all__ = [
    "LEVELS",
    "MAX_SEED",
    "MISCONCEPTIONS",
    "TYPES",
    "Demonstration",
    "MalformedResponseError",
    "Misconception",
    "Problem",
    "ProblemKey",
    "ProblemType",
    "Response",
    "UnknownTypeError",
    "Verdict",
    "find_type",
    "for_challenge",
    "pose",
    "solve",
    "submit",
    "with_topic",
]
