"""A harm leads to the decision without which it does not happen."""

from dataclasses import fields
from itertools import count, islice
from pathlib import Path

import pytest

from app.cli import main
from raft_core.analysis.facts.events import find_event
from raft_core.analysis.reruns.other_run import OtherRun
from raft_core.analysis.reruns.run import Run
from raft_core.analysis.why.alternative import Counterfactual, describe_with_raft, play_alternative
from raft_core.analysis.why.answer import find_answers
from raft_core.analysis.why.decision_texts import CHOICES as CHOICE_TEXTS
from raft_core.analysis.why.decision_texts import JUDGEMENTS, Purposes
from raft_core.analysis.why.harm_texts import HarmQuestions, Outcomes
from raft_core.analysis.why.model import Harm, Subject
from raft_core.analysis.work import finish
from raft_core.check.finding import PROPERTIES
from raft_core.event import ClientCompleted
from raft_core.explore.challenge import derive_challenge
from raft_core.explore.demonstration import list_scripts
from raft_core.rules import RAFT
from raft_core.trace.events import event_document
from raft_core.variant import VARIANTS
from raft_core.variant.choices import CHOICES
from tests.analysis.why.claims import check_moment
from tests.analysis.why.random_runs import broken_script, judge, play
from tests.analysis.why.sentences import check_alternative
from tests.analysis.why.stories import lines_of, list_actions
from tests.phrases import list_keys, list_values

CASES = Path(__file__).parents[2] / "cases" / "why"
SCRIPTS = list_scripts()
LED = "cluster S1 S2 S3 seed=1; timeout S1; run 200ms"
WIPED = "crash S2; wipe S2; restart S2"
LEASE = SCRIPTS["lease_ignores_drift"].read_text(encoding="utf-8")
ASSUMPTIONS = {
    "local_read": CASES / "snapshot-stale.raft",
    "lost_disk": f"{LED}; isolate S3; client c1 put x 1; run 99ms; crash S1; {WIPED}; heal; run 2s",
    "clock": LEASE.replace(" variant=lease_ignores_drift", "").replace("rate=0.55", "rate=0.3"),
}


def run_of(script):
    return judge(script.read_text(encoding="utf-8") if isinstance(script, Path) else script)


def ask(run, position=None, **more):
    answers = finish(find_answers(run, Subject(position or run.branch.last_position, **more)))
    return next(each for each in answers if isinstance(each.about, Harm))


def play_with(run, answer, change):
    return finish(play_alternative(run, Subject(run.branch.last_position), answer, change))


def names_the_decision(run, position):
    """Check the answer at a harm, and return whether it names a decision. If not, it must say that it cannot tell."""
    answer = ask(run, position)
    for moment in answer.moments:
        check_moment(run.session, moment)
    if answer.says.key == "causes.unknown":
        return False
    harm = answer.about
    other = check_alternative(run, Subject(harm.position), answer, Counterfactual(answer.decided_at, with_raft=True))
    assert other.branch.now_us >= run.world(harm.position).time_us
    assert other.world().settings.variant == ()
    if harm.finding:
        assert (harm.finding.property, harm.finding.servers) not in [
            (e.property, e.servers) for e in other.checks.findings
        ]
    elif harm.wrong:
        assert harm.wrong.client not in [each.client for each in other.status.latest.wrong_answers]
    else:
        assert other.world().clients[harm.command.client_id].operation.outcome == "ok"
    return True


def test_the_write_that_is_lost_without_the_election_restriction(transcript):
    run = run_of(SCRIPTS["votes_for_any_log"])
    answer = ask(run)
    assert list_actions(answer) == ["timeout S1", "isolate S3", "client c1 put x 1 to=S1", "heal", "timeout S3"]
    assert [moment.servers[0] for moment in answer.moments if moment.instead] == [2]
    transcript.add(*lines_of(answer), describe_with_raft(run, answer))


def test_figure_8_is_traced_to_the_first_commit_by_counting(capsys, transcript):
    run, outputs = run_of(SCRIPTS["counts_old_terms"]), []
    for event in (62, 78, 90):
        assert main(["run", str(SCRIPTS["counts_old_terms"]), "--why", str(event)]) == 0
        outputs.append(capsys.readouterr().out.splitlines())
        assert ask(run, event).decided_at == 62
    # Each later harm repeats the answer, the decision's step with its entry at risk, and the run with Raft's rule.
    for later in outputs[1:]:
        assert {outputs[0][1], *outputs[0][-6:-3], *outputs[0][-2:]} <= set(later)
    transcript.add(*outputs[0])


def test_voters_that_make_the_same_mistake_are_named_together():
    assert ask(run_of(CASES / "rule.raft")).says.values["server"] == "S2, S4 and S5"


@pytest.mark.parametrize("variants", ["votes_for_any_log,waits_after_refusing", "votes_twice,votes_for_any_log"])
def test_only_the_harmful_one_of_two_changed_rules_is_named(variants):
    script = SCRIPTS["votes_for_any_log"].read_text(encoding="utf-8").replace("votes_for_any_log", variants)
    assert ask(run_of(script)).says.values["rules"] == f"“{VARIANTS['votes_for_any_log'].title}”"


def test_a_stall_under_a_changed_rule_has_the_same_form(transcript):
    run = run_of(f"{LED}; set variant=waits_for_all; crash S3; client c1 put x 1; run 300ms")
    answer = ask(run, is_stall=True)
    assert "crash S3" in list_actions(answer)
    transcript.add(*lines_of(answer), describe_with_raft(run, answer))


@pytest.mark.parametrize("cause", ASSUMPTIONS)
def test_without_a_changed_rule_the_failed_assumption_is_named(cause, transcript):
    transcript.add(says := ask(run_of(ASSUMPTIONS[cause])).says)
    assert says.key == f"causes.{cause}"


def test_rafts_rule_is_restored_at_the_first_of_a_series_of_decisions(transcript):
    stalled = run_of(f"{LED}; set variant=waits_for_all; crash S3; client c1 put x 1; run 3s")
    assert stalled.world(ask(stalled, is_stall=True).decided_at).time_us < 300_000
    run = run_of(SCRIPTS["checks_index_only"])
    transcript.add(describe_with_raft(run, ask(run)))


def test_a_leader_that_commits_alone_never_says_ok_with_rafts_rule(transcript):
    writes = "client c1 put x 1; run 50ms; isolate S1; client c1 put x 2; run 2s"
    answer = ask(run := run_of(f"{LED}; set variant=commits_alone; {writes}"))
    played = play_with(run, answer, Counterfactual(answer.decided_at, with_raft=True))
    assert "outcomes.confirmed_elsewhere" in list_keys(played.says)
    assert played.run.checks.findings == []
    assert played.run.world(played.decision.position).time_us == run.world(answer.decided_at).time_us
    transcript.add(answer.says, played.says)


def test_the_other_run_of_an_impossible_read_ends_on_its_result():
    run = run_of(SCRIPTS["forgets_sessions"].read_text(encoding="utf-8") + "client c9 get x; run 20s")
    (finding,) = (each for each in run.checks.findings if each.property == "linearizability")
    for answer in (ask(run, finding.position), ask(run, finding.position, client="c9")):
        assert list_values(Outcomes.returns, "value", describe_with_raft(run, answer)) == ["a"]


def test_a_write_that_a_newer_leader_lacks_leads_to_the_decision_of_that_violation():
    start = "cluster S1 S2 S3 S4 S5 timers=manual variant=changes_many_at_once; timeout S1; settle"
    split = "partition S1 S2 | S3 S4 S5; reconfigure S1 S2; settle; timeout S3; settle"
    run = run_of(f"{start}; {split}; client c1 put x 2 to=S1; settle")
    steps = run.session.timeline.steps(run.branch)
    confirmed = next(step.position for step in steps if find_event(step, ClientCompleted))
    by_row, by_violation = ask(run, confirmed, client="c1"), ask(run, run.checks.findings[-1].position)
    assert (by_row.question.key, by_row.question.values["entry"]) == ("questions.write_lost", "x = 2")
    assert (by_row.says, by_row.decided_at) == (by_violation.says, by_violation.decided_at)


def test_a_write_that_is_lost_in_the_other_run_too_is_called_lost():
    run = run_of(SCRIPTS["votes_for_any_log"])
    answer = ask(run)
    crash = next(each.position for each in run.branch.recorded.values() if each.directive == "crash S1")
    assert list_values(Outcomes.lost, "entry", play_with(run, answer, Counterfactual(crash)).says) == ["x = 1"]


def test_the_earlier_violation_of_a_second_changed_rule_is_offered_too():
    start = "cluster S1 S2 S3 timers=manual noop=off variant=votes_twice,commits_alone; cut S1-S3"
    run = run_of(f"{start}; timeout S1; timeout S3; settle; isolate S1; client c1 put x 1 to=S1; settle")
    first, second, *_ = finish(find_answers(run, Subject(run.checks.findings[-1].position)))
    assert VARIANTS["commits_alone"].title in first.says
    assert VARIANTS["votes_twice"].title in second.says


@pytest.mark.parametrize("variant", ["forgets_vote", "calls_unknown_refused", "changes_many_at_once"])
def test_a_decision_and_rafts_differ_in_plain_words(variant, transcript):
    answer = ask(run_of(SCRIPTS[variant]))
    transcript.add(answer.says, *(moment.instead for moment in answer.moments if moment.instead))


def test_an_entry_of_a_terms_second_leader_leads_back_to_its_request():
    run = run_of(CASES / "second-leader.raft")
    (answer,) = finish(find_answers(run, Subject(run.branch.last_position, server=3, index=2), limit=1))
    assert answer.moments[0].directive == "client c1 put x 1 to=S3"


def test_the_run_with_rafts_rule_repeats_the_actions_after_the_harm():
    run = run_of(CASES / "figure-8.raft")
    subject = Subject(run.checks.findings[0].position)
    answer = ask(run, subject.position)
    other = check_alternative(run, subject, answer, Counterfactual(answer.decided_at, with_raft=True))
    assert other.session.timeline.recorded(other.branch)[-1].directive == "client c3 get x read=index to=S5"


def test_the_violations_between_a_decision_and_its_harm_are_listed():
    run = run_of(SCRIPTS["saves_vote_separately"])
    found = {finding.property: finding.says for finding in reversed(run.checks.findings)}
    assert {found["one_vote_per_term"], found["election_safety"]} <= set(lines_of(ask(run)))


def test_a_search_that_gives_up_says_that_it_cannot_tell(monkeypatch):
    monkeypatch.setattr("raft_core.analysis.why.conditions.MIN_STEPS", -(10**6))
    assert ask(run_of(CASES / "rule.raft")).says.key == "causes.unknown"


def test_every_property_and_every_rule_that_can_be_changed_has_its_sentences():
    changed = [variant.rules(RAFT) for variant in (*VARIANTS.values(), *CHOICES.values())]
    names = {f.name for rules in changed for f in fields(RAFT) if getattr(rules, f.name) is not getattr(RAFT, f.name)}
    assert names == {*JUDGEMENTS, *CHOICE_TEXTS}
    assert all(hasattr(Purposes, name) for name in CHOICE_TEXTS)
    assert [name for name in PROPERTIES if not hasattr(HarmQuestions, name)] == ["program"]


@pytest.mark.slow
def test_a_run_that_is_repeated_without_any_change_is_the_same():
    """Otherwise the repetition itself could prevent a harm, and a harmless decision would get the blame."""
    for script in (*SCRIPTS.values(), *map(broken_script, range(10))):
        run = run_of(script)
        other = OtherRun(run, 0, run.session.timeline.recorded(run.branch))
        steps = other.repeat(run.branch.last_position, run.branch.now_us)
        for original in run.session.timeline.steps(run.branch):
            again = next(steps)
            assert again.time_us == original.time_us, script
            assert list(map(event_document, again.events)) == list(map(event_document, original.events)), script


@pytest.mark.slow
@pytest.mark.usefixtures("without_reruns_of_actions")
@pytest.mark.parametrize("kind", sorted({path.parent.name for path in SCRIPTS.values()}))
def test_every_demonstration_leads_to_its_changed_rule(kind):
    for name, path in SCRIPTS.items():
        if path.parent.name == kind:
            run = run_of(path)
            ends = [] if kind == "no_harm" else [run.branch.last_position]
            for position in [*(each.position for each in run.checks.findings[:1]), *ends]:
                assert names_the_decision(run, position), name
                assert VARIANTS[name].title in ask(run, position).says


def test_a_second_rule_is_named_with_its_decision_if_the_harm_needs_both(transcript):
    answer = ask(run_of(CASES / "two-changed-rules.raft"))
    assert all(VARIANTS[name].title in answer.says for name in ("forgets_vote", "counts_votes_twice"))
    assert "crash S2" in list_actions(answer)
    assert sum(bool(moment.instead) for moment in answer.moments) == 2
    transcript.add(*lines_of(answer))


@pytest.mark.parametrize(
    ("variant", "left_out"),
    [
        ("lease_from_answer", "crash"),
        ("leaves_own_vote_free", "disk"),
        ("compares_log_length_only", "crash"),
        ("keeps_truncated_configuration", "crash"),
        ("truncates_always", "timeout S2"),
    ],
)
def test_the_steps_have_what_was_needed_and_not_what_made_no_difference(variant, left_out, transcript):
    answer = ask(run_of(SCRIPTS[variant]))
    assert left_out not in "; ".join(list_actions(answer))
    transcript.add(*lines_of(answer))


@pytest.mark.slow
@pytest.mark.usefixtures("without_reruns_of_actions")
def test_the_first_violation_of_an_untidy_run_leads_to_its_decision():
    sessions = (play(broken_script(seed)) for seed in count())
    broken = (Run.judge(each, each.main) for each in sessions if each.checks(each.main).findings)
    named = [names_the_decision(run, run.checks.findings[0].position) for run in islice(broken, 200)]
    assert sum(named) >= 0.95 * len(named)


def test_the_run_with_raft_names_the_server_that_answered_and_not_the_one_asked_last():
    played = derive_challenge(list_scripts()["misses_its_snapshot"]).play()
    run = Run.judge(played.session, played.branch)
    assert list_values(Outcomes.confirmed, "server", describe_with_raft(run, ask(run))) == ["S1"]


def test_a_quorum_that_confirms_a_read_cites_the_section_on_reads(transcript):
    run = run_of(
        "cluster S1 S2 S3 S4 variant=half_is_enough; timeout S1; run 100ms; partition S1 S2 | S3 S4; timeout S3; "
        "run 100ms; client c1 put x 1 to=S3; run 100ms; client c2 get x to=S1; run until c2.last = ok"
    )
    (instead,) = [moment.instead for moment in ask(run).moments if moment.instead]
    assert "§8" in instead
    transcript.add(instead)


def test_a_leader_without_a_majority_is_not_called_one_of_two():
    run = run_of("cluster S1 S2 S3 S4 variant=half_is_enough; timeout S1; run until leader = S1")
    assert ask(run).question == HarmQuestions.leader_term()


def test_a_shutdown_after_a_removal_leads_back_to_its_request():
    run = run_of(f"{LED}; remove S3 then=shutdown; run 200ms; client c1 put x 1; run 100ms")
    subject = Subject(run.branch.last_position, server=3)
    answer = finish(find_answers(run, subject))[0]
    (request,) = (each for each in answer.moments if each.directive)
    assert request.directive == "remove S3 then=shutdown"
    assert finish(play_alternative(run, subject, answer, Counterfactual(request.position))).run.world().server(3).up
