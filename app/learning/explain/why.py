"""Explanations for the Why tab: the rules that decided a step, their operands, and the chain of causes."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, field
from typing import Final

from app.common.errors import RequestError
from app.common.languages import ENGLISH, Words
from app.common.texts import Errors
from app.common.wire.server import Arrival, ChainLink, Clause, Compared, Played, Verdict, Why
from app.learning.explain.arrival import check_requests
from app.learning.explain.client_words import ClientWords
from app.learning.explain.deciding import Reason, reason
from app.learning.explain.rulebook import source_words
from app.learning.explain.sentences import Steps, about, cause_sentence, client_note, headline
from raft_core.analysis.facts.action_sentences import describe_action_at
from raft_core.analysis.status.model import WrongAnswer
from raft_core.analysis.work import Work, finish
from raft_core.descriptions.texts import Events
from raft_core.descriptions.values import opening
from raft_core.event import MessageDelivered, ServerRestarted
from raft_core.explain import ClauseVerdict
from raft_core.explain import Verdict as RuleVerdict
from raft_core.ids import NOBODY, ServerId, server_name, server_number
from raft_core.phrase import Phrase, Text, Texts
from raft_core.programs.account import account_of
from raft_core.role import LEADER, NEVER
from raft_core.session import Session
from raft_core.sim.blocking import describe_wait, explain_blocking
from raft_core.sim.server import FULL, Server
from raft_core.sim.step import BY_INTERVENTION, BY_WRITE, CAUSE_KINDS, Step
from raft_core.sim.timeline import Branch
from raft_core.sim.world import World

MAX_CHAIN_LENGTH: Final = 40


class Reasons(Texts):
    """Texts of the Why tab other than headlines and rule sentences."""

    did_nothing = Text("{server} did nothing.")
    nothing_came = Text("This changed nothing.")
    no_rule = Text("This was an action on the cluster, so no Raft rule decided it.")
    timers_by_hand = Text("Every server is waiting for a leader. Timers expire only when you trigger them.")
    timers_drawn = Text("Every server is waiting for a leader, each with a random election timeout (5.2).")
    yes = Text("{question} Yes: {says} ({where}).")
    no = Text("{question} No: {says} ({where}).")
    value = Text("{question} {says} ({where}).")
    then = Text("{first} {second}")
    is_paused = Text("{server} is paused. Messages to it wait until it resumes.")
    waits_by_hand = Text("{server} is waiting for a message. Its timers expire only when you trigger them.")
    waits_for_message = Text("{server} is waiting for a message.")
    heartbeat_due = Text("Its next heartbeat is due in {seconds} s.")
    election_due = Text("Its election timer has {seconds} s left.")
    on_its_way = Text("{message} from {source} is on its way.")
    waits_for_disk = Text("It's waiting for its disk.")
    kept = Text("{server} recovered its state from disk: currentTerm {term}, {vote}, and its log up to index {index}.")
    kept_nothing = Text("{server} found no term, vote or entry on its disk, and starts as a follower.")
    vote_for = Text("its vote for {candidate}")
    no_vote = Text("no vote")
    lost = Text("It has lost its role, commitIndex, lastApplied and any unfinished disk write (Figure 2).")
    applies_again = Text(
        "Its state machine starts empty. It applies the entries again as it learns that they are committed."
    )
    applies_after = Text(
        "Its state machine starts from the snapshot at index {index}. It applies later entries again as it learns "
        "that they are committed."
    )


@dataclass(slots=True, frozen=True)
class StepAccount:
    """The explanation of a step, or of one server's part in it: a Why frame without position and causal chain."""

    server: str | None
    headline: str
    text: str
    source: str | None = None
    verdicts: list[Verdict] = field(default_factory=list)


def explain(
    session: Session,
    branch: Branch,
    position: int,
    server: str | None,
    request: int,
    t: Words = ENGLISH,
    wrong_answers: Sequence[WrongAnswer] = (),
    chain: Sequence[Step] = (),
) -> Why:
    """Build the Why frame for a position, optionally for a single server. `chain` is the result of `list_chain`."""
    chain = chain or finish(list_chain(session, branch, position))
    world = session.timeline.world(branch, position)
    step = session.timeline.step(branch, position)
    number = _number(world, server) if server is not None else None
    action = describe_action_at(session.timeline, branch, position)
    told = account(world, step, number, session.timeline.explain(branch, position), t, wrong_answers, action)
    checks = check_requests(world, number) if number is not None else {}
    names = ClientWords(t, world)
    return Why(
        request=request,
        branch=branch.id,
        position=position,
        time_us=world.time_us,
        server=told.server,
        headline=told.headline,
        text=told.text,
        source=told.source,
        verdicts=told.verdicts,
        chain=[_describe_link(each, names) for each in chain],
        played=_played(session, branch, step, number, t),
        arrivals=[Arrival(message=message, verdict=verdict_document(check, t)) for message, check in checks.items()],
    )


def _played(session: Session, branch: Branch, step: Step | None, number: ServerId | None, t: Words) -> Played | None:
    """Compare an external program's behaviour in a step with Figure 2. Return None if no program was involved."""
    server = number or (step.cause.server if step is not None else NOBODY)
    timeline = session.timeline
    if step is None or server == NOBODY or timeline.start.external is None:
        return None
    before, after = timeline.world(branch, step.position - 1), timeline.world(branch, step.position)
    found = account_of(before, after, server, timeline.steps(branch)[: step.position - 1])
    if found is None:
        return None
    compared = found.comparison
    return Played(
        told=found.moment.line.decode().strip(),
        said=found.moment.text.decode(errors="replace").strip(),
        stderr=found.moment.remarks.strip(),
        waits=found.waits,
        compared=[Compared(what=row.what, yours=row.yours, reference=row.reference) for row in compared.rows]
        if compared is not None
        else [],
        verdicts=[verdict_document(verdict, t) for verdict in compared.verdicts] if compared is not None else [],
    )


def account(
    world: World,
    step: Step | None,
    number: ServerId | None,
    decisions: list[RuleVerdict],
    t: Words = ENGLISH,
    wrong_answers: Sequence[WrongAnswer] = (),
    action: Phrase | None = None,
) -> StepAccount:
    """Explain the step that produced `world`, or one server's part in it, given all of the step's decisions."""
    server, t = server_name(number) if number is not None else None, ClientWords(t, world)
    if number is not None and (step is None or number not in actors(step)):
        return StepAccount(
            server, t(Reasons.did_nothing(server_name(number))), t(_waits_for(world, world.server(number)))
        )
    if step is None:
        waits = Reasons.timers_by_hand if world.settings.timers == "manual" else Reasons.timers_drawn
        return StepAccount(None, t(Steps.begins()), t(waits()))
    verdicts = _unique([verdict for verdict in decisions if server is None or verdict.server in ("", server)])
    why = reason(step, number, decisions)
    head = t(headline(step, number, action))
    notes = "".join(f" {t(note)}" for event in step.events if (note := client_note(world, event, wrong_answers)))
    restarted = [world.server(event.server) for event in step.events if isinstance(event, ServerRestarted)]
    notes += "".join(f" {t(note)}" for each in restarted for note in _describe_restart(each))
    notes += "".join(f" {t(note)}" for note in explain_blocking(step, world, with_messages=True))
    return StepAccount(
        server or (server_name(step.cause.server) if step.cause.server else None),
        head,
        _text(step, why, head, t(cause_sentence(step, action)), t) + notes + _stopped_disk(world, verdicts, t),
        source_words(why.verdict.source, t) if why is not None else None,
        [verdict_document(verdict, t) for verdict in verdicts],
    )


def _describe_restart(server: Server) -> tuple[Phrase, ...]:
    """Say what a server that has just restarted has kept, what it has lost, and how it rebuilds its state machine."""
    node = server.node
    if node.current_term == node.log.last_index == 0:
        return (Reasons.kept_nothing(node.name),)
    vote = Reasons.no_vote() if node.voted_for == NOBODY else Reasons.vote_for(server_name(node.voted_for))
    return (
        Reasons.kept(server=node.name, term=node.current_term, vote=vote, index=node.log.last_index),
        Reasons.lost(),
        Reasons.applies_after(node.last_applied) if node.last_applied else Reasons.applies_again(),
    )


def _number(world: World, server: str) -> ServerId:
    number = server_number(server)
    if world.servers[number] is None:
        legal = [member.node.name for member in world.members()]
        raise RequestError("unknown_server", Errors.no_such_server(server), where="server", legal=legal)
    return number


def actors(step: Step) -> set[ServerId]:
    """Return the servers that acted in a step."""
    actors = {step.cause.server} if step.cause.server else set()
    for event in step.events:
        server = getattr(event, "server", None)
        if isinstance(server, int):
            actors.add(server)
    return actors


def sole_actor(step: Step, decisions: list[RuleVerdict]) -> ServerId | None:
    """Return the only server that acted or evaluated rules in a step, or None. Its account equals the step's."""
    server, event = step.cause.server, about(step, None)
    if actors(step) != {server} or event is not about(step, server):
        return None
    is_its_event = event is None or hasattr(event, "server")
    return (
        server if is_its_event and all(verdict.server in ("", server_name(server)) for verdict in decisions) else None
    )


def _unique(verdicts: list[RuleVerdict]) -> list[RuleVerdict]:
    """Remove duplicate decisions. A leader evaluates the same rule once for each follower."""
    seen: dict[tuple[str, ...], RuleVerdict] = {}
    for verdict in verdicts:
        key = (verdict.rule, verdict.title, *[clause.says for clause in verdict.clauses])
        seen.setdefault(key, verdict)
    return list(seen.values())


def _text(step: Step, why: Reason | None, head: str, cause: str, t: Words) -> str:
    """Describe the step's cause, unless the headline already does, and the decision that explains it."""
    if why is None:
        if cause == head and step.cause.kind == BY_INTERVENTION and step.cause.flight is None:
            return t(Reasons.no_rule())
        only_arrived = all(isinstance(event, MessageDelivered) for event in step.events)
        return t(Reasons.nothing_came()) if cause == head and step.cause.kind != BY_WRITE and only_arrived else cause
    verdict, clause = why
    told, where = _clause(clause, t), cite(clause.citation, t)
    if verdict.value:
        decided = t(Reasons.value(question=told.question, says=_capitalized(told.says), where=where))
    else:
        decided = t((Reasons.yes if clause.holds else Reasons.no)(question=told.question, says=told.says, where=where))
    return decided if cause == head else t(Reasons.then(first=cause, second=decided))


def _stopped_disk(world: World, verdicts: list[RuleVerdict], t: Words) -> str:
    """Return a suffix explaining that a full or hung disk prevents a server from replying, or an empty string."""
    for verdict in verdicts:
        if verdict.rule == "may_answer" and not verdict.holds and verdict.deciding is not None:
            stopped = _state_of_disk(world.server(server_number(verdict.server)))
            if stopped:
                clause = _clause(verdict.deciding, t)
                where = cite(clause.section, t)
                return f" {t(stopped)} {t(Reasons.no(question=t(verdict.title), says=clause.says, where=where))}"
    return ""


def _state_of_disk(server: Server) -> str:
    """Describe a server's full or hung disk. Return an empty string if the disk works."""
    if not server.disk:
        return ""
    return (Events.disk_full if server.disk == FULL else Events.disk_hangs)(server.node.name)


def _capitalized(says: str) -> str:
    """Capitalize the first word, unless it is an identifier from the paper such as matchIndex."""
    first = says.split(" ", 1)[0]
    return says[:1].upper() + says[1:] if first.islower() else says


def cite(section: str, t: Words = ENGLISH) -> str:
    """Format a citation for display: §5.4.1, Figure 2, dissertation 3.10."""
    if section[:1].isdigit():
        return f"§{section}"
    return source_words(section.replace("diss. ", "dissertation "), t)


def verdict_document(verdict: RuleVerdict, t: Words) -> Verdict:
    """Translate a rule's decision for a frame."""
    clauses = [_clause(clause, t) for clause in verdict.clauses]
    return Verdict(
        rule=verdict.rule, title=t(verdict.title), holds=verdict.holds, value=verdict.value or None, clauses=clauses
    )


def _clause(clause: ClauseVerdict, t: Words) -> Clause:
    return Clause(
        id=clause.name,
        question=t(clause.question),
        says=t(clause.says),
        holds=clause.holds,
        section=clause.citation,
        left_out=clause.left_out,
        operands=dict(clause.says.values),
    )


def _waits_for(world: World, server: Server) -> str:
    own = server.node.name
    if not server.up:
        return Steps.is_stopped(own)
    if server.paused:
        return Reasons.is_paused(own)
    if world.is_blocked(server):
        return describe_wait(server, world)
    if world.settings.timers == "manual":
        return Reasons.waits_by_hand(own)
    said: str = _timer(world, server)
    coming = [flight for flight in world.flights() if flight.message.target == server.id]
    if coming:
        first = coming[0].message
        said = Reasons.then(
            first=said, second=Reasons.on_its_way(message=opening(first), source=server_name(first.source))
        )
    if not server.node.writes:
        return said
    return Reasons.then(first=said, second=_state_of_disk(server) or Reasons.waits_for_disk())


def _timer(world: World, server: Server) -> Phrase:
    """Describe when the server's next timer expires: the heartbeat timer for a leader, else the election timer."""
    node = server.node
    due = server.due_us()
    if due == NEVER:
        return Reasons.waits_for_message(node.name)
    leads = node.role.kind == LEADER
    if leads and node.heartbeat_deadline_us != NEVER:
        due = server.world_us(node.heartbeat_deadline_us)
    seconds = f"{max(0, due - world.time_us) / 1_000_000:.2f}"
    return (Reasons.heartbeat_due if leads else Reasons.election_due)(seconds)


def list_chain(session: Session, branch: Branch, position: int) -> Work[list[Step]]:
    """Return the chain of causes that ends with the step at a position, oldest first."""
    steps: list[Step] = []
    step = session.timeline.step(branch, position)
    while step is not None and len(steps) < MAX_CHAIN_LENGTH:
        steps.append(step)
        yield
        step = session.timeline.step(branch, led_by(step) or 0)
    return steps[::-1]


def _describe_link(step: Step, t: Words) -> ChainLink:
    kind = CAUSE_KINDS[step.cause.kind]
    return ChainLink(position=step.position, time_us=step.time_us, kind=kind, says=t(headline(step)))


def led_by(step: Step) -> int | None:
    """Return the position of the step that caused this one, or None at the start of a chain, e.g. an intervention."""
    cause = step.cause
    if cause.kind == BY_INTERVENTION and cause.flight is None:
        return None
    return cause.position if 0 < cause.position < step.position else None
