"""Random scripts, and a check of a band against a run from scratch that shares no code with the sweep."""

from random import Random

from raft_core.analysis.facts.events import find_event
from raft_core.analysis.facts.reach import leaders_of
from raft_core.analysis.reruns.run import Run
from raft_core.analysis.status.harms import KINDS
from raft_core.analysis.sweep.subjects import list_subjects
from raft_core.analysis.sweep.sweep import Sweep, find_gesture, list_gestures
from raft_core.analysis.work import finish
from raft_core.event import BecameLeader, ClientCompleted, ClientInvoked, ConfigurationAppended
from raft_core.script import parse, parse_directive
from raft_core.session import Session
from raft_core.sim.step import Step
from raft_core.variant import VARIANTS

SERVERS = ("S1", "S2", "S3", "S4", "S5")
HARMFUL = ("commits_alone", "forgets_sessions", "votes_for_any_log", "reads_without_asking", "match_when_sent")


def prepare(run, directive, subject=""):
    """Return the sweep of the last action with a directive, about the first subject whose name has some words."""
    position = [each[-1].position for each in list_gestures(run) if each[-1].directive == directive][-1]
    chosen = next(each for each in finish(list_subjects(run, position)) if subject in each.name)
    return Sweep(run, find_gesture(run, position), chosen)


def random_script(seed):
    """Return a script in which faults, their repairs and requests overlap. It has nothing that Raft can't survive."""
    random = Random(seed)  # noqa: S311
    variant = random.choice(("none", random.choice(HARMFUL), random.choice(HARMFUL), random.choice(list(VARIANTS))))
    option = random.choice(("", "", "pre_vote=on", "check_quorum=on", "snapshot_every=3", "loss=5%"))
    lines = [
        f"cluster {' '.join(SERVERS)} seed={seed} timing=classroom variant={variant} {option}",
        f"client c2 retry={random.choice(('on', 'off'))}",
        "timeout S1; run 3s",
    ]
    for number in range(2):
        one, other = random.choice(("S1", random.choice(SERVERS))), random.choice(SERVERS[1:])
        fault, repair = random.choice(
            (
                *[(f"crash {one}", f"restart {one}"), (f"isolate {one}", "heal")] * 2,
                (f"pause {one}", f"resume {one}"),
                (f"cut S1>{other}", f"heal S1>{other}"),
                ("isolate S1; partition S1 S2 | S3 S4 S5", "heal"),
                (f"timeout {other}", f"crash {other}"),
            )
        )
        request = random.choice((f"put x {number}", f"append x {number}", "get x read=index", "cas x 0 7"))
        change = random.choice(("add S6", f"remove {other}", "reconfigure S2 S3 S6"))
        work = random.choice((*[f"client c{random.randint(1, 2)} {request}"] * 3, change))
        for line in (*random.sample((work, fault), 2), *[repair] * random.randint(0, 1)):
            lines += [line, f"run {random.choice((1, 200, 600, 1000, 3000))}ms"]
    return "\n".join(lines)


class SeparateRun:
    """A script's actions, with one of them at another time. `steps` has their steps by their original positions."""

    def __init__(self, script, original, gesture, time_us, until_us):
        session, self.steps = Session(parse(script).scenario), {}
        records, branch = original.session.timeline.recorded(original.branch), session.main
        for at_us, record in sorted(
            ((time_us if each in gesture else each.time_us, each) for each in records), key=lambda pair: pair[0]
        ):
            is_moved = record == gesture[0] and time_us != record.time_us
            while (is_moved or at_us > branch.now_us) and session.advance(branch, at_us):
                pass
            step = session.intervene(branch, parse_directive(record.directive))
            self.steps[record.position] = step if isinstance(step, Step) else None
        while session.advance(branch, until_us):
            pass
        self.gesture, self.run, self.all_steps = gesture, Run.judge(session, branch), session.timeline.steps(branch)

    def check(self, subject, outcome, since_us):
        """Assert that an outcome is true of this run."""
        says, harms = outcome.says, self.run.status.latest.harms
        assert (says.key == "bands.impossible") == any(self.steps[each.position] is None for each in self.gesture)
        if says.key == "bands.impossible":
            return
        if says.key.startswith("otherharms."):
            says = says.values["outcome"]
        if outcome.harm:
            assert harms
        else:
            assert all(each.time_us < since_us for each in harms)
        if subject.command:
            self._check_request(subject, says)
        elif subject.term:
            self._check_election(subject, says)
        else:
            self._check_change(subject, says)

    def _list_events(self, kind, first=0):
        return [event for step in self.all_steps[first:] for event in step.events if isinstance(event, kind)]

    def _check_request(self, subject, says):
        (group, _, key), step, status = says.key.partition("."), self.steps[subject.position], self.run.status
        assert (key in ("not_sent", "client_busy")) == (step is None)
        if step is None:
            return
        invoked, statuses = find_event(step, ClientInvoked), [status.at(each.position) for each in self.all_steps]
        request = invoked.client, invoked.serial
        if group == "harmbands":
            wrong = [one for each in statuses for one in (*each.wrong_answers, *each.doomed_writes)]
            assert key in {KINDS[each.kind] for each in wrong if (each.client, each.serial) == request}
            return
        assert request not in {(harm.client, harm.serial) for each in statuses for harm in each.harms}
        ends = [each for each in self._list_events(ClientCompleted, step.position - 1) if each.client == invoked.client]
        log = self.run.checks.committed_log
        indices = [index for index in range(1, log.last_index + 1) if _name(log.entry(index)) == request]
        answers = {"waiting": None, "unanswered": "timeout", "refused": "refused"}
        assert (ends[0].outcome if ends else None) == answers.get(key.removeprefix("survives_"), "ok")
        if key == "acknowledged" or key.startswith("survives"):
            assert indices
        elif key in answers and subject.command.op not in ("get", "cas"):
            assert not indices
        elif key in ("returns", "finds_nothing", "condition_fails"):
            assert ends[0].result == says.values.get("value", None if key == "finds_nothing" else False)
        if key == "retried":
            holders = self.run.world(step.position).members()
            assert all(each.node.log.term_at(indices[0]) != log.term_at(indices[0]) for each in holders)
        elif key == "acknowledged":
            assert self.run.checks.leaders[log.term_at(indices[0])] == ends[0].server

    def _check_election(self, subject, says):
        won = [each for each in self._list_events(BecameLeader) if each.term >= subject.term]
        if says.key == "bands.elected":
            first = min(won, key=lambda each: each.term)
            assert says.values == {"server": f"S{first.server}", "term": first.term}
        else:
            leaders = [each.node.name for each in leaders_of(self.run.world())]
            assert not won
            assert leaders[:1] == ([says.values["server"]] if says.key == "bands.still_leads" else [])

    def _check_change(self, subject, says):
        step = self.steps[subject.position]
        assert (says.key == "bands.change_refused") == (step is None)
        if step is not None:
            appended, log = find_event(step, ConfigurationAppended), self.run.checks.committed_log
            wanted = self.run.world(step.position).server(appended.server).node.configuration.left()
            is_committed = any(entry.data == wanted for entry in log.entries(appended.index, log.last_index))
            assert (says.key == "bands.change_finishes") == is_committed


def _name(entry):
    return getattr(entry.data, "client_id", ""), getattr(entry.data, "serial_number", 0)
