"""Random scripts with every kind of fault, and the questions that their runs can be asked."""

from random import Random

from raft_core import parse
from raft_core.analysis.reruns.run import Run
from raft_core.analysis.why.answer import find_answers
from raft_core.analysis.why.model import Subject
from raft_core.analysis.work import finish
from raft_core.script.run import run_silently
from raft_core.variant import VARIANTS
from raft_core.variant.choices import CHOICES
from tests.analysis.status.random_runs import OPTIONS, SERVERS, random_fault, random_request


def play(script):
    return run_silently(parse(script)).session


def judge(script):
    session = play(script)
    return Run.judge(session, session.main)


def random_script(seed, rounds=6):
    random = Random(seed)  # noqa: S311
    lines = [f"cluster {' '.join(SERVERS)} seed={seed} timing=classroom {OPTIONS[seed % len(OPTIONS)]}", "run 6s"]
    for number in range(rounds):
        one, other = random.sample(SERVERS, 2)
        rare = (
            *(f"link {one}-{other} latency=3s", f"disk {one} fsync=3s", f"clock {one} rate=3", f"transfer {one}"),
            *(f"timer {one} election_timeout=500ms..900ms", f"crash {one}; wipe {one}; restart {one}"),
            *(f"drop {one}>{other}", f"delay {one}>{other} 4s", "set loss=40%", "set variant=forgets_vote"),
        )
        fault = random.choice(rare) if random.random() < 0.3 else random_fault(random)
        for line in (fault, random_request(random, number)):
            lines += [line, f"run {random.choice((1, 300, 1500, 6000))}ms"]
    return "\n".join(lines)


def broken_script(seed, rounds=10):
    """Return a script with one or two changed rules, many changes of leader, and values that repeat."""
    random = Random(seed)  # noqa: S311
    variants = ",".join(random.sample([*VARIANTS, *CHOICES], random.choice((1, 2, 2))))
    options = f"{random.choice(OPTIONS)} {random.choice(('', '', 'noop=off'))}"
    lines = [f"cluster {' '.join(SERVERS)} seed={seed} timing=classroom {options}", "run 5s", f"set variant={variants}"]
    for _ in range(rounds):
        one, other = random.sample(SERVERS, 2)
        upsets = (f"timeout {one}; timeout {other}", f"crash {one}; restart {one}", f"heal; timeout {one}", "settle 9")
        fault = random.choice(upsets) if random.random() < 0.45 else random_fault(random)
        for line in (fault, random_request(random, random.randint(1, 2))):
            lines += [line, f"run {random.choice((1, 300, 700, 1500, 3000))}ms"]
    return "\n".join(lines)


def list_subjects(session):
    """Yield every step. Before some actions and at the end, yield the cluster, the servers and their last entries."""
    branch, last = session.main, session.main.last_position
    yield from (Subject(position, now=last) for position in range(1, last + 1))
    for position in (*(record.position - 1 for record in session.timeline.recorded(branch)[1::2]), last):
        yield Subject(position, is_stall=True)
        for server in session.timeline.world(branch, position).members():
            yield Subject(position, server.id)
            yield Subject(position, server.id, server.node.log.last_index)


def list_answers(session):
    """Yield each subject with each of its answers."""
    run = Run.judge(session, session.main)
    for subject in list_subjects(session):
        for answer in finish(find_answers(run, subject)):
            yield subject, answer
