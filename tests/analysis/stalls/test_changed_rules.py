"""Under changed rules, sentences about configurations match the servers' state, and cures are safe if they can be."""

import re
from collections import Counter
from pathlib import Path

import pytest

from raft_core import parse, run
from raft_core.analysis.stalls.texts import Stalls
from raft_core.check.texts import Found
from raft_core.ids import server_names
from raft_core.node import configurations_in
from raft_core.protocol.quorums import groups
from raft_core.reaction import Reaction
from raft_core.script import parse_directive
from raft_core.script.run import run_silently
from raft_core.script.telling import ToldStep, told_briefly
from tests.analysis.stalls.diagnoses import diagnose_end, name_removed
from tests.analysis.stalls.test_safe_cures import follow, random_stall

CLUSTERS_PER_CASE = 11
RULES = (
    "none",
    "etcd_configuration",
    "keeps_truncated_configuration",
    "learners_count",
    "joint_union",
    "elects_the_removed",
    "removed_leader_counts_itself",
    "overlapping_changes",
    "half_is_enough",
    "waits_for_all",
    "leaves_before_commit",
)
"""The changes of the rules that decide who counts."""
RESTORED = Path(__file__).parents[2] / "scenarios" / "configuration_follows_restored_rule.raft"


@pytest.mark.parametrize(("edition", "cure"), [(3, "set variant=none"), (2, "set variant=none; crash S2; restart S2")])
def test_a_server_that_ignores_its_latest_configuration_is_described_and_cured(edition, cure, transcript):
    outcome = run(parse(RESTORED.read_text(encoding="utf-8").partition("set variant")[0], edition=edition))
    transcript.add(*(line for line in outcome.transcript if "configuration" in line))
    diagnosis = diagnose_end(outcome.session)
    assert {Stalls.removed("S1"), Stalls.counts_votes(server="S2", servers="S1 and S2")} <= set(diagnosis.summary)
    assert [(each.script, each.harm) for each in diagnosis.cures] == [(cure, None)]


def quorums(world, server):
    """Return the groups of voters with the number needed from each, as the protocol itself computes them."""
    return groups(Reaction(server.node, world.rules, world.settings, 0, 0, [], [], None))


def counted(world, server):
    return sorted({voter for voters, _ in quorums(world, server) for voter in voters})


def check_transcript(session, _):
    """Compare the sentences about the latest step with the configurations that the servers use after it."""
    if step := session.timeline.step(session.main, session.main.last_position):
        world = session.world(session.main)
        says = told_briefly(ToldStep(step, world, list))
        for number, used in re.findall(r"S(\d) (?:uses configuration|has [^.]* still uses) ([^.]*?)(?: now|\.)", says):
            assert used == world.server(int(number)).node.configuration.words, says


def check_sentence(world, says, removed):
    """Compare a sentence of a diagnosis with the servers' quorums. Return whether it is about them."""
    values, servers = says.values, world.members()
    if says.key == Stalls.voters.key:
        informed = [each for each in servers if each.up and each.node.configuration.voters]
        members = [each for each in informed if each.node.name not in removed]
        assert {server_names(counted(world, each)) for each in members} == {values["servers"]}
    elif says.key in (Stalls.counts_votes.key, Stalls.all_count_votes.key):
        named = [each for each in servers if each.node.name in values.get("group", values.get("server"))]
        assert {server_names(counted(world, each)) for each in named} == {values["servers"]}
    elif says.key == Stalls.too_few.key:
        sizes = [[(len(voters), needed) for voters, needed in quorums(world, each)] for each in servers]
        assert [(values["voters"], values["needed"])] in sizes
    elif says.key == Stalls.too_few_joint.key:
        assert any(len(quorums(world, each)) == 2 for each in servers)
    elif says.key == Stalls.raised_majority.key:
        assert any(quorums(world, each)[0][1] == values["new"] for each in servers)
        assert "overlapping_changes" not in world.settings.variant
    elif says.key == Stalls.wiped.key:
        assert any(values["server"] in server_names(counted(world, each)) for each in servers)
    else:
        return False
    return True


def plain_repairs(world):
    """Yield scripts that restore the rules and repair every fault, with and without a restart of all servers."""
    names = [server.node.name for server in world.members()]
    repairs = ["set variant=none", "heal", "set latency=5ms"]
    repairs += [form.format(name) for form in ("resume {}", "disk {} fsync=1ms") for name in names]
    for forms in (("restart {}",), ("crash {}", "restart {}")):
        yield "; ".join([*repairs, *(form.format(name) for name in names for form in forms)])


def check_cure(session, cure, is_stalled):
    """Follow a cure without a warning. If a cure of a stall does harm, check that no plain repair is safe instead."""
    if cure.harm is None and "force" not in cure.script:
        if not follow(session, cure.script)[1]:
            # A changed rule that stays may still commit later than Raft would, which the cure does not cause.
            fork = list(session.timeline.branches.values())[-1]
            keys = {each.says.key for each in session.checks(fork).findings if each.property != "liveness"}
            assert keys == {Found.commit_index_too_low.key}, cure.says
    elif is_stalled:
        world = session.world(session.main)
        for repair in plain_repairs(world):
            # A repair is safe only if it does not matter whose timer runs out first.
            outcomes = (follow(session, f"{repair}; timeout {each.node.name}")[:2] for each in world.members())
            assert not all(outcome == (True, True) for outcome in outcomes), (cure.says, repair)


def check_stall(seed):
    """Check a random cluster under a changed rule, and count the sentences and cures that were checked."""
    text = random_stall(seed).replace("run 300ms", "run 300ms; add S7 as=learner; run 100ms", seed % 2)
    script = parse(text.replace(" seed=", f" variant={RULES[seed % len(RULES)]} seed=", 1))
    session = run_silently(script, check_transcript).session
    world, diagnosis = session.world(session.main), diagnose_end(session)
    removed = name_removed(diagnosis)
    seen = Counter(sentences=sum(check_sentence(world, says, removed) for says in diagnosis.summary))
    if all(finding.property == "liveness" for finding in session.checks(session.main).findings):
        for cure in diagnosis.cures:
            check_cure(session, cure, diagnosis.is_stalled)
            seen["cures"] += 1
    session.intervene(session.main, parse_directive("set variant=none"))
    for server in session.world(session.main).members():
        assert server.node.configuration == configurations_in(server.node.snapshot, server.node.log)[-1][1]
    return seen


@pytest.mark.slow
@pytest.mark.ci_sample("0")
@pytest.mark.parametrize("first", range(0, 440, CLUSTERS_PER_CASE))
def test_claims_about_configurations_and_cures_are_true(first):
    seen = sum(map(check_stall, range(first, first + CLUSTERS_PER_CASE)), Counter())
    assert seen["sentences"] + seen["cures"] > 0
