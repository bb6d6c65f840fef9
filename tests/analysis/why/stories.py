"""The lines of an answer, and a check that the answer about a harm names all that the harm needs."""

from raft_core.analysis.facts import actions as facts
from raft_core.analysis.reruns.other_run import OtherRun
from raft_core.analysis.why.conditions import Reruns
from raft_core.analysis.work import finish
from raft_core.variant import find


def lines_of(answer):
    return [answer.question, answer.says, *filter(None, (line for m in answer.moments for line in (m.says, m.instead)))]


def list_actions(answer):
    return [moment.directive for moment in answer.moments if moment.directive]


def prevents(run, harm, preparation):
    """Repeat a run with a limit of its own, so that the answer's limit cannot hide anything."""
    return finish(Reruns(run, harm.position).prevents(harm, preparation))


def check_story(run, answer):
    """Check that an answer names each action and rule whose removal prevents its harm, and no other action."""
    harm, named = answer.about, {moment.position for moment in answer.moments if moment.directive}
    done = facts.list_actions(run.session.timeline, run.branch, harm.position)
    actions = {each.last: each.script for each in done}
    needed = {position for position in actions if prevents(run, harm, OtherRun.without(run, position))}
    assert [actions[position] for position in needed - named] == []
    unnamed = set(actions) - named
    for position in named - needed:
        is_request = actions[position].startswith(f"client {harm.command and harm.command.client_id} ")
        # It replaces actions that are not named.
        assert is_request or prevents(run, harm, OtherRun.without(run, position, *unnamed)), actions[position]
    if any(moment.instead for moment in answer.moments):
        for name in run.world(harm.position).settings.variant:
            if prevents(run, harm, OtherRun.with_raft(run, 1, (name,))):
                assert find(name).title in answer.says
