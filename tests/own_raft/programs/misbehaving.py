"""A program that violates the protocol in the way that its argument selects. Usage: misbehaving.py NAME."""

import itertools
import json
import os
import random
import sys
import time

HOW = sys.argv[1]
starts = 0
buffered = os.fdopen(os.dup(1), "w", buffering=65_536)

for line in sys.stdin:
    told = json.loads(line)
    starts += "start" in told
    answer = {"timers": {"election": [150000, 300000]}, "term": 0, "role": "follower"} if "start" in told else {}
    text = json.dumps(answer)
    if HOW == "mute" and "timer" in told:
        continue
    if HOW == "unflushed":
        # Use a separate buffer, so that PYTHONUNBUFFERED has no effect.
        print(text, file=buffered)
        continue
    if HOW == "loop" and "timer" in told:
        for _ in itertools.count():
            pass
    if HOW == "exit" and "timer" in told:
        print("index out of range", file=sys.stderr)
        os._exit(101)
    if HOW == "garbage" and "timer" in told:
        text = "got a timeout!"
    if HOW == "twice" and "timer" in told:
        text += "\n" + text
    if HOW == "flood" and "timer" in told:
        text = "x" * 5_000_000
    if HOW == "assertion" and "timer" in told:
        text = json.dumps({"error": "my log has a gap at 7"})
    if HOW == "clock":
        text = json.dumps({**answer, "write": {"at": time.time_ns()}})
    if HOW == "chance" and "timer" in told:
        text = json.dumps({"timers": {"election": random.randrange(100_000, 10**9)}})
    if HOW == "order":
        text = json.dumps({**answer, "write": {"peers": list({"S1", "S2", "S3", "S4", "S5", "S6", "S7", "S8", "S9"})}})
    if HOW == "global" and "start" in told:
        text = json.dumps({**answer, "write": {"starts": starts}})
    print(text, flush=True)
