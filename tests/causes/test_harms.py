"""A harm leads to the decision without which it does not happen."""

from dataclasses import fields
from itertools import count, islice
from pathlib import Path

import pytest

from app.cli import main
from raft_core.causes.alternative import Counterfactual, describe_with_raft, play_alternative
from raft_core.causes.answer import find_answers
from raft_core.causes.decision_texts import CHOICES as CHOICE_TEXTS
from raft_core.causes.decision_texts import JUDGEMENTS, Purposes
from raft_core.causes.harm_texts import HarmQuestions
from raft_core.causes.history import find_event
from raft_core.causes.model import Harm, Subject
from raft_core.causes.other_run import OtherRun
from raft_core.causes.run import Run
from raft_core.causes.work import finish
from raft_core.check.finding import PROPERTIES
from raft_core.event import ClientCompleted
from raft_core.explore.challenge import derive_challenge
from raft_core.explore.demonstration import list_scripts
from raft_core.rules import RAFT
from raft_core.trace.events import event_document
from raft_core.variant import VARIANTS
from raft_core.variant.choices import CHOICES
from tests.causes.claims import check_moment
from tests.causes.random_runs import broken_script, play
from tests.causes.sentences import check_alternative

CASES = Path(__file__).parents[1] / "cases" / "why"
SCRIPTS = list_scripts()
LED = "cluster S1 S2 S3 seed=1; timeout S1; run 200ms"


def run_of(script):
    session = play(script.read_text(encoding="utf-8") if isinstance(script, Path) else script)
    return Run.judge(session, session.main)


def ask(run, position=None, **more):
    answers = finish(find_answers(run, Subject(position or run.branch.last_position, **more)))
    return next(each for each in answers if isinstance(each.about, Harm))


def lines_of(answer):
    return [answer.question, answer.says, *filter(None, (line for m in answer.moments for line in (m.says, m.instead)))]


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


def test_the_write_that_is_lost_without_the_election_restriction():
    run = run_of(SCRIPTS["votes_for_any_log"])
    assert lines_of(ask(run)) == [
        "Why was x = 1 lost?",
        "S2 voted for S3, under the changed rule “Votes without comparing logs”.",
        "S1 was timed out by hand.",
        "S3 was cut off from all other servers.",
        "c1 asked to write x = 1.",
        "When S1 committed x = 1, that entry was on S1 and S2.",
        "The network was healed.",
        "S3 was timed out by hand.",
        "S2 voted for S3.",
        "Raft would have refused to vote for S3 (§5.4.1). S3's log ends at index 1, but S2's ends at index 2.",
        "S3 was elected although it lacks x = 1.",
        "c1 was told OK, and x = 1 is now missing on S2 and S3.",
    ]
    assert "S3 doesn't win term 2, and x = 1 is committed and is on S1 and S2." in describe_with_raft(run, ask(run))


@pytest.mark.parametrize("event", ["62", "78", "90"])
def test_figure_8_is_traced_to_the_first_commit_by_counting(capsys, event):
    assert main(["run", str(SCRIPTS["counts_old_terms"]), "--why", event]) == 0
    printed = capsys.readouterr().out
    assert "S1 committed index 1, under the changed rule “Commits entries from earlier terms" in printed
    assert "S5 had an entry from a later term (2) at index 1, so it could still win and replace x = 1." in printed
    assert "The decision is event 62. Raft would have left index 1 uncommitted (§5.4.2)." in printed
    assert "With Raft's rule, x = 1 is neither committed nor acknowledged" in printed


def test_voters_that_make_the_same_mistake_are_named_together():
    assert ask(run_of(CASES / "rule.raft")).says.startswith("S2, S4 and S5 voted for S3, under")


@pytest.mark.parametrize("variants", ["votes_for_any_log,waits_after_refusing", "votes_twice,votes_for_any_log"])
def test_only_the_harmful_one_of_two_changed_rules_is_named(variants):
    script = SCRIPTS["votes_for_any_log"].read_text(encoding="utf-8").replace("votes_for_any_log", variants)
    assert ask(run_of(script)).says.endswith("under the changed rule “Votes without comparing logs”.")


def test_a_stall_under_a_changed_rule_has_the_same_form():
    run = run_of(f"{LED}; set variant=waits_for_all; crash S3; client c1 put x 1; run 300ms")
    answer = ask(run, is_stall=True)
    assert answer.says.startswith("S1 waited for 3 of 3 voters to agree")
    assert "for only 2 of 3 voters to agree (§5.3)" in " ".join(lines_of(answer))
    assert "S1 says OK to “write x = 1”." in describe_with_raft(run, answer)
    assert "crash S3" in [moment.directive for moment in answer.moments]


@pytest.mark.parametrize(
    ("script", "says"),
    [
        (CASES / "snapshot-stale.raft", "The client asked for a local read"),
        (
            f"{LED}; isolate S3; client c1 put x 1; run 99ms; crash S1; crash S2; wipe S2; restart S2; heal; run 2s",
            "S2 lost its disk.",
        ),
        (
            SCRIPTS["lease_ignores_drift"]
            .read_text(encoding="utf-8")
            .replace(" variant=lease_ignores_drift", "")
            .replace("rate=0.55", "rate=0.3"),
            "S1's clock ran at a different speed.",
        ),
    ],
)
def test_without_a_changed_rule_the_failed_assumption_is_named(script, says):
    assert ask(run_of(script)).says.startswith(says)


def test_rafts_rule_is_restored_at_the_first_of_a_series_of_decisions():
    stalled = run_of(f"{LED}; set variant=waits_for_all; crash S3; client c1 put x 1; run 3s")
    assert stalled.world(ask(stalled, is_stall=True).decided_at).time_us < 300_000
    run = run_of(SCRIPTS["checks_index_only"])
    assert "x = 2 is committed and is on S1, S2 and S3" in describe_with_raft(run, ask(run))


def test_a_leader_that_commits_alone_never_says_ok_with_rafts_rule():
    run = run_of(
        f"{LED}; set variant=commits_alone; client c1 put x 1; run 50ms; isolate S1; client c1 put x 2; run 2s"
    )
    answer = ask(run)
    played = finish(
        play_alternative(
            run, Subject(run.branch.last_position), answer, Counterfactual(answer.decided_at, with_raft=True)
        )
    )
    assert answer.says.startswith("S1 said OK when no other server had the write")
    assert played.says.startswith("With Raft's rule, S1 never says OK, so c1 tries again, and S")
    assert played.run.checks.findings == []
    assert played.run.world(played.decision.position).time_us == run.world(answer.decided_at).time_us


def test_the_other_run_of_an_impossible_read_ends_on_its_result():
    run = run_of(SCRIPTS["forgets_sessions"].read_text(encoding="utf-8") + "client c9 get x; run 20s")
    (finding,) = (each for each in run.checks.findings if each.property == "linearizability")
    for answer in (ask(run, finding.position), ask(run, finding.position, client="c9")):
        assert describe_with_raft(run, answer) == "With Raft's rule, the read returns a."


def test_a_write_that_a_newer_leader_lacks_leads_to_the_decision_of_that_violation():
    start = "cluster S1 S2 S3 S4 S5 timers=manual variant=changes_many_at_once; timeout S1; settle"
    split = "partition S1 S2 | S3 S4 S5; reconfigure S1 S2; settle; timeout S3; settle"
    run = run_of(f"{start}; {split}; client c1 put x 2 to=S1; settle")
    steps = run.session.timeline.steps(run.branch)
    confirmed = next(step.position for step in steps if find_event(step, ClientCompleted))
    by_row, by_violation = ask(run, confirmed, client="c1"), ask(run, run.checks.findings[-1].position)
    assert by_row.question == "Why was x = 2 lost?"
    assert (by_row.says, by_row.decided_at) == (by_violation.says, by_violation.decided_at)


def test_a_write_that_is_lost_in_the_other_run_too_is_called_lost():
    run = run_of(SCRIPTS["votes_for_any_log"])
    answer = ask(run)
    crash = next(each.position for each in run.branch.recorded.values() if each.directive == "crash S1")
    says = finish(play_alternative(run, Subject(run.branch.last_position), answer, Counterfactual(crash))).says
    assert "x = 1 is lost even though it was committed" in says


def test_the_earlier_violation_of_a_second_changed_rule_is_offered_too():
    start = "cluster S1 S2 S3 timers=manual noop=off variant=votes_twice,commits_alone; cut S1-S3"
    run = run_of(f"{start}; timeout S1; timeout S3; settle; isolate S1; client c1 put x 1 to=S1; settle")
    first, second, *_ = finish(find_answers(run, Subject(run.checks.findings[-1].position)))
    assert VARIANTS["commits_alone"].title in first.says
    assert VARIANTS["votes_twice"].title in second.says


@pytest.mark.parametrize(
    ("variant", "did", "instead"),
    [
        ("forgets_vote", "kept term 1, no vote and an empty log", "kept term 1, a vote for S1 and an empty log"),
        ("calls_unknown_refused", "told the client that “write x = 1” had failed", "outcome of “write x = 1” unknown"),
        (
            "changes_many_at_once",
            "to S1, S2, S3, S4 and S5 in one step",
            "so that the old and new voters decide together (§6)",
        ),
    ],
)
def test_a_decision_and_rafts_differ_in_plain_words(variant, did, instead):
    answer = ask(run_of(SCRIPTS[variant]))
    assert did in answer.says
    assert instead in " ".join(lines_of(answer))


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
    lines = lines_of(ask(run_of(SCRIPTS["saves_vote_separately"])))
    assert {"S3 voted for both S1 and S5 in term 2.", "S1 and S5 both lead term 2."} <= set(lines)


def test_a_search_that_gives_up_says_that_it_cannot_tell(monkeypatch):
    monkeypatch.setattr("raft_core.causes.reruns.MIN_STEPS", -(10**6))
    assert ask(run_of(CASES / "rule.raft")).says.startswith("The lab can't tell.")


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


def test_a_second_rule_is_named_with_its_decision_if_the_harm_needs_both():
    answer = ask(run_of(CASES / "two-changed-rules.raft"))
    assert all(VARIANTS[name].title in answer.says for name in ("forgets_vote", "counts_votes_twice"))
    assert {"S2 voted for S1 in term 1.", "S2 crashed.", "S2 voted for S3 in term 1."} <= set(lines_of(answer))
    assert sum(bool(moment.instead) for moment in answer.moments) == 2


@pytest.mark.parametrize(
    ("variant", "named", "left_out"),
    [
        ("lease_from_answer", "AppendEntriesReply from S3 to S1 was delayed by 5s.", "crashed"),
        ("leaves_own_vote_free", "S1 and S2 both lead term 1.", "disk"),
        ("compares_log_length_only", "c3 asked to write y = 1.", "crashed"),
        ("keeps_truncated_configuration", "The leader was asked to remove S4.", "crashed"),
        ("truncates_always", "A heartbeat from S1 to S2 was delayed by 2s.", "S2 and S3 let"),
    ],
)
def test_the_steps_have_what_was_needed_and_not_what_made_no_difference(variant, named, left_out):
    lines = lines_of(ask(run_of(SCRIPTS[variant])))
    assert named in lines
    assert left_out not in " ".join(lines)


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
    assert describe_with_raft(run, ask(run)).startswith("With Raft's rule, S1 says OK to “write x = 1”.")


def test_a_quorum_that_confirms_a_read_cites_the_section_on_reads():
    run = run_of(
        "cluster S1 S2 S3 S4 variant=half_is_enough; timeout S1; run 100ms; partition S1 S2 | S3 S4; timeout S3; "
        "run 100ms; client c1 put x 1 to=S3; run 100ms; client c2 get x to=S1; run until c2.last = ok"
    )
    assert "3 of 4 voters to agree (§8)" in " ".join(lines_of(ask(run)))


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
