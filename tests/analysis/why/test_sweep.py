"""In random runs, answers lead back to a cause, their sentences are true, and they blame no harmless action."""

from collections import Counter
from random import Random

import pytest

from raft_core.analysis.reruns.run import Run
from raft_core.analysis.why.alternative import Counterfactual
from raft_core.analysis.why.model import MAX_MOMENTS, Harm
from raft_core.role import CANDIDATE, LEADER, PRE_CANDIDATE
from tests.analysis.why.claims import check_moment, check_title, servers_in
from tests.analysis.why.random_runs import broken_script, list_answers, play, random_script
from tests.analysis.why.sentences import check_alternative, check_sentence

RUNS_PER_CASE = 25
MAX_WORDS = 80
MAX_EVENTS_OF_HARM = 7
"""The limit on the moments of a harm besides its actions, all of which are listed if the harm needs them."""
WHAT_IFS = 3
OWN_EFFECTS = {
    "questions.lost": ("cut S3-S4", "crash S4"),
    "questions.idle": ("pause S5", "crash S4"),
    "questions.read": ("client c2 get y read=local",),
    "questions.quick_read": ("client c2 get y read=local",),
    "questions.unknown_commit": ("crash S4",),
    "questions.learned_commit": ("crash S4",),
    "questions.commit_index_fell": ("crash S4",),
    "questions.compacted": ("snapshot S3",),
}
"""The questions about what a harmless action itself did, whose answers must name it."""


def check_state(session, subject, answer):
    """Compare what an answer says about a server or an entry with the world."""
    position = max(subject.position, subject.now)
    world, values = session.timeline.world(session.main, position), answer.says.values
    if not subject.server or answer.about.__class__.__module__.startswith("raft_core.event"):
        return
    server = world.server(subject.server)
    node, term = server.node, server.node.log.term_at(subject.index)
    holders = [each.node for each in world.members() if each.node.log.term_at(subject.index) == term]
    match answer.question.key:
        case "questions.idle":
            assert not server.runs
        case "questions.not_won":
            assert node.role.kind in (CANDIDATE, PRE_CANDIDATE)
        case "questions.leads":
            assert servers_in(world, answer.question)[0].node.role.kind == LEADER
        case "questions.high_term":
            leaders = session.checks_at(session.main, position).leaders
            assert not set(leaders) & set(range(values["first"], values["last"] + 1))
        case "questions.absent":
            assert servers_in(world, answer.question)[0].node not in holders
        case "questions.committed" if subject.index:
            assert session.checks_at(session.main, position).committed_log.term_at(subject.index) == term
        case "questions.uncommitted" if subject.index:
            assert all(each.commit_index < subject.index for each in holders)
        case "questions.unknown_commit":
            assert node.commit_index < (subject.index or session.checks_at(session.main, position).committed_index)
        case "questions.change_unfinished":
            assert node.configuration_index > node.commit_index


def check_run(seed, write_script=random_script):
    session, seen, checked = play(write_script(seed)), Counter(), set()
    run, changes = Run.judge(session, session.main), {}
    for step in session.timeline.steps(session.main):
        if step.cause.intervention:
            check_title(session, step)
    for subject, answer in list_answers(session):
        position = max(subject.position, subject.now)
        positions = [moment.position for moment in answer.moments]
        kinds = [moment.kind for moment in answer.moments]
        try:
            assert positions == sorted(positions)
            assert positions[-1] <= position
            assert set(kinds) - {"event"}
            if isinstance(answer.about, Harm):
                assert len(kinds) - kinds.count("action") <= MAX_EVENTS_OF_HARM
            else:
                assert len(kinds) <= MAX_MOMENTS or "event" not in kinds[:-1]
                assert len(kinds) > MAX_MOMENTS or sum(len(one.says.split()) for one in answer.moments) <= MAX_WORDS
            for moment in set(answer.moments) - checked:
                check_moment(session, moment)
                checked.add(moment)
            check_state(session, subject, answer)
            check_sentence(session, subject, answer)
        except AssertionError as error:
            error.add_note(f"seed {seed}, {subject}: {answer}")
            raise
        seen.update(answers=1, unknown="unknown" in kinds, long=len(kinds) > MAX_MOMENTS)
        for moment in answer.moments:
            if moment.directive or moment.instead:
                changes[answer.question.key] = subject, answer, Counterfactual(moment.position, bool(moment.instead))
    for subject, answer, change in Random(seed).sample(list(changes.values()), min(WHAT_IFS, len(changes))):  # noqa: S311
        check_alternative(run, subject, answer, change)
    return seen


@pytest.mark.slow
@pytest.mark.ci_sample("0", "25")
@pytest.mark.parametrize("first", range(0, 1_000, RUNS_PER_CASE))
def test_answers_lead_to_a_cause_through_true_moments(first):
    seen = sum(map(check_run, range(first, first + RUNS_PER_CASE)), Counter())
    assert seen["answers"] > 10 * RUNS_PER_CASE
    assert seen["unknown"] <= 0.05 * seen["answers"]


@pytest.mark.slow
@pytest.mark.ci_sample("0")
@pytest.mark.parametrize("first", range(0, 200, 10))
def test_answers_are_true_under_changed_rules(first):
    for seed in range(first, first + 10):
        assert check_run(seed, broken_script)["answers"] > 0


@pytest.mark.slow
@pytest.mark.usefixtures("without_reruns_of_actions")
@pytest.mark.parametrize(
    ("write_script", "seed"),
    [
        pytest.param(random_script, 788, id="an entry commits in the step that ends joint consensus"),
        pytest.param(broken_script, 106, id="a leader enters a newer term without stepping down"),
        pytest.param(broken_script, 146, id="a second entry is committed at one index"),
        pytest.param(broken_script, 163, id="two leaders write different entries in one term"),
    ],
)
def test_answers_are_true_in_rare_runs(write_script, seed):
    assert check_run(seed, write_script)["answers"] > 0


@pytest.mark.slow
@pytest.mark.parametrize("fault", ["crash S1", "pause S1", "isolate S1", "partition S1 S2 | S3 S4 S5", "remove S1"])
def test_no_harmless_action_is_blamed(fault):
    harmless = (
        *("cut S3-S4; heal S3-S4", "pause S5; resume S5", "crash S4; restart S4", "snapshot S3"),
        *("disk S3 fsync=60ms", "clock S4 rate=1.05", "link S3-S5 latency=250ms", "client c2 get y read=local"),
    )
    for seed in range(8):
        before, after = (Random(seed + shift).sample(harmless, 3) for shift in (0, 100))  # noqa: S311
        start = f"cluster S1 S2 S3 S4 S5 seed={seed} timing=classroom; timeout S1; run 5s"
        session = play("; ".join([start, *before, "run 2s", fault, "client c1 put x 1; run 1s", *after, "run 12s"]))
        blamed = {
            moment.directive
            for _, answer in list_answers(session)
            for moment in answer.moments
            if moment.directive not in OWN_EFFECTS.get(answer.question.key, ())
        }
        assert fault in blamed
        assert blamed <= {"", "timeout S1", fault, "client c1 put x 1"}, seed
