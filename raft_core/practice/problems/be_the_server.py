"""The student plays one server of a real run for several turns (Figure 2)."""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from typing import Final

from raft_core.explain import Verdict as RuleVerdict
from raft_core.explore.seeded_random import SeededRandom
from raft_core.ids import server_name
from raft_core.listener import Listener
from raft_core.messages import AppendEntries, AppendEntriesReply, RequestVote, RequestVoteReply
from raft_core.phrase import Phrases, Text, Texts, listed
from raft_core.practice import topics
from raft_core.practice.documents import to_json
from raft_core.practice.fields import Response
from raft_core.practice.misconceptions import candidates, commitment, durability, elections, replication
from raft_core.practice.pictures import Fact
from raft_core.practice.problem import Demonstration, Hints, Level, Misconception, Problem, ProblemType, Verdict
from raft_core.practice.reactions import NO_MESSAGE, CardState, ExpectedReaction, Input, LocalEvent, SentMessage, react
from raft_core.practice.server_card import (
    FIGURE_2_NAMES,
    ROLE_LABELS,
    CardInput,
    ReactionField,
    ServerPicture,
    describe_message,
    format_value,
)
from raft_core.practice.server_runs import Turn, plan_turns, react_with


class BeTheServerTexts(Texts):
    """The texts of `be-the-server`."""

    title = Text("Be the server")
    summary = Text("Play one server in a real run: update its state, write to disk, and reply.")
    level_1 = Text("A follower answers candidates and leaders.")
    level_2 = Text("Messages arrive late, twice or out of order, and you crash.")
    level_3 = Text("Start an election, become leader, and step down.")

    question = Text("You are {server}, one of {count} servers. {task}")
    after_write = Text("A client has sent you {count:command|commands}, which you appended and sent on. {task}")
    saving = Text("{task} Write to disk only what has changed and must survive a crash.")
    on_request = Text("A request arrives. Update your state, and reply.")
    on_reply = Text("A reply arrives. What do you do?")
    on_timeout = Text("Your election timer runs out. What do you do?")
    on_restart = Text("You crash and restart. Your disk has the persistent state of Figure 2. What is your state now?")
    label = Text("Your reaction")
    message_from = Text("{type} from {server}")
    timeout = Text("Election timeout")
    restart = Text("Crash and restart")
    answers = Text("It answers your request with prevLogIndex {index} and {count:entry|entries}.")
    answers_refused = Text("It answers your request with prevLogIndex {index}.")

    wrong_value = Text("{name} must be {right}, not {given}.")
    wrong_role = Text("Your role must be “{right}”, not “{given}”.")
    wrong_votes = Text("Besides your own vote, you must have counted: {right}.")
    wrong_message = Text("You must send {right}.")
    unexpected_message = Text("You must not send {given} now.")
    unsaved = Text("You must write {names} to disk first.")
    oversaved = Text("You must not write {names} to disk now. Every write delays your message.")
    saved_more = Text("Writing more to disk does no harm, but only {names} had to be written first.")
    saved_needlessly = Text("Writing to disk does no harm, but nothing had to be written first.")
    alternative = Text("Raft allows your response. In this run, the server chose {name} {value}.")
    holds = Text("{question} Yes: {reason} ({citation}).")
    fails = Text("{question} No: {reason} ({citation}).")
    chooses = Text("{question} — {reason} ({citation}).")

    term_rule = Text("currentTerm changes only when you start an election or see a later term (§5.1).")
    role_rule = Text(
        "A candidate becomes leader once a majority has voted for it in its term. It becomes a follower if it hears "
        "from that term's leader. Any server that sees a later term also becomes a follower (§5.2)."
    )
    vote_rule = Text("votedFor changes only when you cast a vote, or when a new term clears it (§5.2).")
    log_rule = Text("Your log changes only when you accept an AppendEntries (§5.3).")
    commit_rule = Text(
        "commitIndex advances only when you accept an AppendEntries, or when you're the leader and a majority has an "
        "entry from your term (§5.3, §5.4.2)."
    )
    commit_limit = Text(
        "commitIndex follows leaderCommit only up to index {index}, where this request ends, and it never decreases "
        "(Figure 2)."
    )
    votes_rule = Text("A candidate counts each server once, and only votes that were granted in its term (§5.2).")
    match_rule = Text("matchIndex starts at 0 after an election, and only a successful reply raises it (§5.3).")
    reply_rule = Text("A reply carries your currentTerm, so that an outdated sender learns the newer term (§5.1).")
    send_rule = Text("Only a candidate sends RequestVote. A new leader announces itself with AppendEntries (§5.2).")
    disk_rule = Text(
        "Changes to currentTerm, votedFor and the log must be on disk before anyone relies on them (Figure 2)."
    )
    timeout_rule = Text(
        "To start an election, a server increments its term, votes for itself, and sends the index and term of its "
        "last entry to all others. Votes from earlier terms no longer count (§5.2)."
    )
    restart_rule = Text(
        "currentTerm, votedFor and the log survive. A server restarts as a follower with commitIndex 0 (Figure 2)."
    )

    marking = Text(
        "Also accept a repeated request from a candidate or leader, a lower commitIndex that satisfies the leader's "
        "rule, and deleting entries that a refused request shows to be wrong."
    )
    watch_turn = Text("Watch {server} react")
    turn_caption = Text("{server} is in your situation. Watch its term, vote and log.")
    watch_run = Text("Watch the whole cluster")
    run_caption = Text("You played {server}. This is what the other servers did in the meantime.")

    hint_look = Text("Compare the message's term with your currentTerm before you look at anything else.")
    hint_local = Text("No message is involved. Go through your card row by row and ask what this event changes.")
    hint_vote = Text(
        "Grant your vote if the term is current, you haven't voted for someone else in it, and the candidate's log is "
        "at least as up to date as yours (Figure 2)."
    )
    hint_append = Text(
        "Accept if the term is current and your entry at prevLogIndex has prevLogTerm. Delete entries only if they "
        "conflict, append what you lack, and follow leaderCommit up to this request's last entry (Figure 2)."
    )
    hint_acknowledgement = Text(
        "A success raises matchIndex to the last entry of its request. Then commit the highest entry from your own "
        "term that a majority has (Figure 2)."
    )
    hint_earlier = Text("Term {theirs} is earlier than your term {own}, so your state doesn't change.")
    hint_same = Text("The message is from your own term, {own}, so currentTerm doesn't change. Now apply the rule.")
    hint_later = Text(
        "Term {theirs} is later than your term {own}. Adopt it, clear votedFor and become a follower. Then apply the "
        "rule."
    )
    hint_timeout = Text("Increment currentTerm to {term} and become a candidate.")
    hint_restart = Text("Start with the role: every server restarts as a follower.")


_T: Final = BeTheServerTexts
_LEVELS: Final = (
    Level(
        _T.level_1(),
        (
            elections.KEEPS_OLD_VOTE,
            durability.VOTES_BEFORE_FSYNC,
            durability.ACKNOWLEDGES_BEFORE_FSYNC,
            replication.SKIPS_CONSISTENCY_CHECK,
        ),
        needed=3,
        window=4,
        occasional=(
            elections.VOTES_TWICE,
            elections.IGNORES_LOGS,
            elections.COMPARES_LENGTHS,
            elections.COMPARES_LAST_TERMS,
            replication.KEEPS_CONFLICTING_ENTRIES,
        ),
    ),
    Level(
        _T.level_2(),
        (
            replication.TRUNCATES_ALWAYS,
            replication.OBEYS_OLD_LEADERS,
            replication.TRUSTS_LEADER_COMMIT,
            durability.FORGETS_VOTE,
            durability.ACKNOWLEDGES_BEFORE_FSYNC,
        ),
        needed=3,
        window=4,
        occasional=(
            replication.IGNORES_PREV_LOG_TERM,
            replication.SKIPS_CONSISTENCY_CHECK,
            replication.KEEPS_CONFLICTING_ENTRIES,
            replication.LOWERS_COMMIT_INDEX,
            elections.REFUSES_REPEATED_REQUEST,
            candidates.CLEARS_VOTE_UNDER_LEADER,
            durability.KEEPS_VOLATILE_STATE,
            durability.FORGETS_TERM,
        ),
    ),
    Level(
        _T.level_3(),
        (candidates.NEVER_STEPS_DOWN, commitment.COUNTS_OLD_TERMS, candidates.COUNTS_OLD_VOTES),
        needed=3,
        window=4,
        occasional=(
            candidates.COUNTS_VOTES_TWICE,
            candidates.LEAVES_OWN_VOTE_FREE,
            replication.LOWERS_MATCH_INDEX,
            replication.COUNTS_REFUSALS,
            durability.KEEPS_VOLATILE_STATE,
        ),
    ),
)
_RECOGNISED: Final = tuple(each for level in _LEVELS for each in level.recognised)
_COMMONPLACE: Final = (durability.VOTES_BEFORE_FSYNC, durability.ACKNOWLEDGES_BEFORE_FSYNC)
"""The misconceptions that most runs expose without a search."""
_OCCASIONAL_PERCENT: Final = (90, 75, 95)

_REASONS: Final = {
    "current_term": (("observed_term",), _T.term_rule()),
    "decision": (("may_grant_vote", "accepts_entries"), _T.reply_rule()),
    "role": (("counts_vote", "wins_election"), _T.role_rule()),
    "voted_for": (("vote_in_new_term", "may_grant_vote"), _T.vote_rule()),
    "log": (("compares_log", "merged_log"), _T.log_rule()),
    "votes": (("counts_vote",), _T.votes_rule()),
    "match_index": (("counts_as_match", "match_index"), _T.match_rule()),
    "commit_index": (("follower_commit_index", "may_commit"), _T.commit_rule()),
    "message": ((), _T.send_rule()),
    "saved": ((), _T.disk_rule()),
}
"""For each aspect of a reaction, the rules that decide it, and the reason to give if none of them was asked.

Causes come before their effects, so that the first wrong aspect is the one to explain.
"""
_HINTED_RULES: Final = {
    RequestVote: _T.hint_vote(),
    RequestVoteReply: _T.role_rule(),
    AppendEntries: _T.hint_append(),
    AppendEntriesReply: _T.hint_acknowledgement(),
}
_SUMMARY_RULES: Final = (
    *("observed_term", "may_grant_vote", "accepts_entries", "merged_log", "follower_commit_index"),
    *("counts_vote", "wins_election", "counts_as_match", "match_index", "may_commit"),
)
_PRELIMINARY_RULES: Final = ("compares_log", "counts_vote", "counts_as_match")
"""The rules that are worth a sentence only if they fail. If they hold, the next rule says more."""


class BeTheServer(Problem):
    """One turn of a run. A correct reaction leads to the next turn."""

    allows_needless_writes = False

    def __init__(self, turns: Sequence[Turn], number: int, level: Level) -> None:
        self._turns, self._number, self._level = turns, number, level
        self.parts = len(turns)
        self._turn = turn = turns[number]
        self._before = CardState.from_node(turn.node)
        self._right = react(turn.node, turn.cause)
        self._name = turn.node.name
        servers = tuple(server_name(server) for server in turn.node.configuration.voters)
        incoming = _incoming(turn.cause)
        self._field = ReactionField(
            label=_T.label(),
            server=self._name,
            servers=servers,
            initial=self._before,
            entries=incoming.entries or (),
            messages=_message_types(turn.cause),
        )
        self._picture = ServerPicture(self._name, self._before, incoming, number + 1, len(turns))

        self.question = _T.question(server=self._name, count=len(servers), task=self._task())
        self.picture = self._picture
        self.fields = (self._field,)
        self.solution, self.marking = {"answer": to_json(self._right)}, _T.marking()

    def _task(self) -> str:
        cause = self._turn.cause
        if isinstance(cause, LocalEvent):
            task = _T.on_timeout() if cause is LocalEvent.TIMEOUT else _T.on_restart()
        else:
            task = _T.on_request() if isinstance(cause, RequestVote | AppendEntries) else _T.on_reply()
        if cause is not LocalEvent.RESTART and not self.allows_needless_writes:
            task = _T.saving(task)
        if not self._number:
            return task
        previous = self._turns[self._number - 1]
        written = len(self._before.log) - len(react(previous.node, previous.cause).state.log)
        return _T.after_write(count=written, task=task) if written else task

    def hints(self) -> Hints:
        cause, own = self._turn.cause, self._before.current_term
        if cause is LocalEvent.TIMEOUT:
            return Hints(_T.hint_local(), _T.timeout_rule(), _T.hint_timeout(own + 1))
        if isinstance(cause, LocalEvent):
            return Hints(_T.hint_local(), _T.restart_rule(), _T.hint_restart())
        step = _T.hint_same if cause.term == own else _T.hint_earlier if cause.term < own else _T.hint_later
        return Hints(_T.hint_look(), _HINTED_RULES[type(cause)], step(theirs=cause.term, own=own))

    def respond_with(self, misconception: Misconception) -> Response:
        return {"answer": to_json(react_with(self._turn.node, self._turn.cause, misconception))}

    def is_correct(self, response: Response) -> bool:
        return not self._wrong_aspects(self._field.read(response["answer"]))

    def judge(self, response: Response) -> Verdict:
        given = self._field.read(response["answer"])
        wrong = self._wrong_aspects(given)
        picture = replace(self._picture, wrong=wrong)
        name, turn = self._name, self._turn
        if wrong:
            misconception = self._recognise(given)
            shown = [Demonstration(_T.watch_turn(name), _T.turn_caption(name), turn.script, turn.position)]
            shown += [misconception.harm] if misconception and misconception.harm else []
            explanation = (self._correction(wrong[0], given), *self._reasons(wrong[0]))
            return Verdict(
                False,
                explanation,
                tuple(shown),
                misconception,
                picture=picture,
                topic="" if misconception else self._topic(wrong[0]),
            )
        explanation = (*self._explain(_SUMMARY_RULES), *self._remarks(given))
        if self._number + 1 < len(self._turns):
            next_part = type(self)(self._turns, self._number + 1, self._level)
            return Verdict(True, explanation, picture=picture, next_part=next_part)
        whole = Demonstration(_T.watch_run(), _T.run_caption(name), turn.script, self._turns[0].run_position)
        return Verdict(True, explanation, (whole,), picture=picture)

    def _topic(self, aspect: str) -> str:
        cause = self._turn.cause
        if aspect == "saved" or cause is LocalEvent.RESTART:
            return topics.DURABILITY
        if isinstance(cause, AppendEntries | AppendEntriesReply):
            by_aspect = {"current_term": topics.STEPPING_DOWN, "role": topics.STEPPING_DOWN, "log": topics.LOG_REPAIR}
            return by_aspect.get(aspect, topics.LOG_REPAIR if aspect == "decision" else topics.COMMITMENT)
        return topics.ELECTIONS

    def _wrong_aspects(self, given: ExpectedReaction) -> tuple[str, ...]:
        """Return the aspects in which Raft does not allow a reaction, in the order of `_REASONS`."""
        state, right = given.state, self._right.state
        allowed = {name: value == getattr(right, name) for name, value in vars(state).items()}
        allowed["log"] = state.log in self._allowed_logs()
        allowed["commit_index"] = state.commit_index in self._allowed_commit_indices()
        allowed["decision"] = _decision(given.message) == _decision(self._right.message)
        allowed["message"] = not allowed["decision"] or given.message in self._allowed_messages()
        allowed["saved"] = set(self._must_save(given)) <= set(given.saved) and not self._needless(given)
        # Without the right role, the state of that role is a consequence and not a second mistake.
        if not allowed["role"]:
            allowed["votes"] = allowed["match_index"] = True
        return tuple(aspect for aspect in _REASONS if not allowed[aspect])

    def _allowed_logs(self) -> list[tuple[int, ...]]:
        """Return the simulator's log, and the log without the entries that a refused request proves wrong."""
        cause, log = self._turn.cause, self._right.state.log
        if isinstance(cause, AppendEntries) and cause.term >= self._before.current_term:
            index = cause.prev_log_index
            if 0 < index <= len(log) and log[index - 1] != cause.prev_log_term:
                return [log, log[: index - 1]]
        return [log]

    def _allowed_commit_indices(self) -> list[int]:
        """Return the simulator's commitIndex, and every lower N that satisfies the leader's rule of Figure 2."""
        right = self._right.state
        lower = range(self._before.commit_index + 1, right.commit_index) if right.role == "leader" else ()
        return [right.commit_index, *(index for index in lower if right.log[index - 1] == right.current_term)]

    def _allowed_messages(self) -> list[SentMessage]:
        """Return the simulator's message and its alternatives. Candidates and leaders may repeat their requests."""
        before, right = self._before, self._right.state
        if _decision(self._right.message) is not None or self._turn.cause is LocalEvent.TIMEOUT:
            return [self._right.message]
        if right.role == "leader":
            return [SentMessage("AppendEntries"), *([SentMessage()] if before.role == "leader" else [])]
        if right.role == "candidate":
            log = self._turn.node.log
            fields = {"term": right.current_term, "lastLogIndex": log.last_index, "lastLogTerm": log.last_term}
            return [SentMessage(), SentMessage("RequestVote", fields)]
        return [SentMessage()]

    def _must_save(self, given: ExpectedReaction) -> tuple[str, ...]:
        """Return what has to be on disk first. If nothing is sent, the write may finish later."""
        if self._right.message.type == NO_MESSAGE:
            return ()
        state = self._right.state
        if given.state.log in self._allowed_logs():
            state = replace(state, log=given.state.log)
        return state.changes_since(self._before)

    def _needless(self, given: ExpectedReaction) -> list[str]:
        """Return what the student writes to disk although it is volatile or unchanged."""
        changed = {*self._right.state.changes_since(self._before), *given.state.changes_since(self._before)}
        return [] if self.allows_needless_writes else [name for name in given.saved if name not in changed]

    def _recognise(self, given: ExpectedReaction) -> Misconception | None:
        """Return a wrong rule that leads to this state and decision. The level's own come first."""
        only_disk = self._wrong_aspects(given) == ("saved",)
        if only_disk and set(self._must_save(given)) <= set(given.saved):
            return None
        for misconception in dict.fromkeys((*self._level.recognised, *_RECOGNISED)):
            outcome = react_with(self._turn.node, self._turn.cause, misconception)
            wrong = self._wrong_aspects(outcome)
            if only_disk:
                if wrong == ("saved",):
                    return misconception
            elif set(wrong) - {"saved", "message"} and _essence(outcome) == _essence(given):
                return misconception
        return None

    def _correction(self, aspect: str, given: ExpectedReaction) -> str:
        """Say what is wrong with one aspect of a reaction."""
        right = self._right
        if aspect == "role":
            return _T.wrong_role(right=ROLE_LABELS[right.state.role], given=ROLE_LABELS[given.state.role])
        if aspect == "votes":
            return _T.wrong_votes(listed(right.state.votes) or Phrases.none())
        if aspect == "saved":
            missing = [name for name in self._must_save(given) if name not in given.saved]
            return _T.unsaved(_names(missing)) if missing else _T.oversaved(_names(self._needless(given)))
        if aspect in ("decision", "message"):
            if SentMessage() in self._allowed_messages():
                return _T.unexpected_message(describe_message(given.message))
            return _T.wrong_message(describe_message(right.message))
        values = (format_value(getattr(each.state, aspect)) for each in (right, given))
        return _T.wrong_value(FIGURE_2_NAMES[aspect], *values)

    def _reasons(self, aspect: str) -> tuple[str, ...]:
        rules, general = _REASONS[aspect]
        if aspect == "saved":
            return (general,)
        if aspect == "message" and _decision(self._right.message) is not None:
            return (_T.reply_rule(),)
        if aspect == "role" and self._right.state.role == "follower":
            rules = ()
        if aspect == "commit_index" and self._right.state.role == "leader":
            # The rule only reports on the index that a majority has, which may be below the student's.
            return (*self._explain(rules), general)
        return self._explain(rules) or (general,)

    def _explain(self, rules: Sequence[str]) -> tuple[str, ...]:
        """Return the explanations of those of the named rules that decided this turn."""
        cause = self._turn.cause
        if isinstance(cause, LocalEvent):
            return (_T.timeout_rule() if cause is LocalEvent.TIMEOUT else _T.restart_rule(),)
        listener = Listener()
        react(self._turn.node, cause, listener=listener)
        sentences = []
        for verdict in (each for each in listener.verdicts if each.rule in rules):
            if isinstance(cause, AppendEntries) and verdict.rule == "follower_commit_index":
                is_limited = cause.leader_commit != self._right.state.commit_index
                sentences.append(_T.commit_limit(cause.last_index) if is_limited else _sentence(verdict))
            elif not (verdict.holds and verdict.rule in _PRELIMINARY_RULES):
                sentences.append(_sentence(verdict))
        return tuple(sentences)

    def _remarks(self, given: ExpectedReaction) -> Iterator[str]:
        """Yield remarks on a correct reaction: on stepping down, on saving too much, and on allowed alternatives."""
        is_message = not isinstance(self._turn.cause, LocalEvent)
        if is_message and self._before.role != self._right.state.role == "follower":
            yield _T.role_rule()
        needed = self._must_save(given)
        if set(given.saved) - set(needed) - set(given.state.changes_since(self._before)):
            yield _T.saved_more(_names(needed)) if needed else _T.saved_needlessly()
        for aspect in ("log", "commit_index"):
            if (value := getattr(self._right.state, aspect)) != getattr(given.state, aspect):
                yield _T.alternative(name=FIGURE_2_NAMES[aspect], value=format_value(value))


def _names(attributes: Sequence[str]) -> str:
    return listed([FIGURE_2_NAMES.get(name, name) for name in attributes])


def _decision(message: SentMessage) -> int | None:
    """Return voteGranted or success, or None if the message is not a reply."""
    return message.fields.get("voteGranted", message.fields.get("success"))


def _essence(outcome: ExpectedReaction) -> tuple[CardState, int | None]:
    """Return what identifies a wrong rule. The card cannot show a vote that was counted twice."""
    return replace(outcome.state, votes=tuple(dict.fromkeys(outcome.state.votes))), _decision(outcome.message)


def _sentence(verdict: RuleVerdict) -> str:
    clause = verdict.clauses[-1]
    text = _T.chooses if verdict.value else _T.holds if verdict.holds else _T.fails
    citation = f"§{clause.citation}" if clause.citation[0].isdigit() else clause.citation
    return text(question=verdict.title, reason=clause.says, citation=citation)


def _message_types(cause: Input) -> tuple[str, ...]:
    """Return the messages to choose from. They depend only on the type of the input, so they reveal nothing."""
    if cause is LocalEvent.RESTART:
        return ()
    if isinstance(cause, RequestVote | AppendEntries):
        return (f"{cause.type_name}Reply",)
    return (NO_MESSAGE, "RequestVote", "AppendEntries")


def _incoming(cause: Input) -> CardInput:
    if isinstance(cause, LocalEvent):
        return CardInput(_T.timeout() if cause is LocalEvent.TIMEOUT else _T.restart())
    source = server_name(cause.source)
    entries, note = None, ""
    facts: dict[str, int | str] = {"term": cause.term}
    match cause:
        case RequestVote():
            facts |= {"candidateId": source, "lastLogIndex": cause.last_log_index, "lastLogTerm": cause.last_log_term}
        case RequestVoteReply():
            facts["voteGranted"] = format_value(cause.vote_granted)
        case AppendEntries():
            facts |= {"leaderId": source, "prevLogIndex": cause.prev_log_index, "prevLogTerm": cause.prev_log_term}
            facts["leaderCommit"] = cause.leader_commit
            entries = tuple(entry.term for entry in cause.entries)
        case AppendEntriesReply(prev_log_index=index):
            facts["success"] = format_value(cause.success)
            count = cause.match_index - index
            note = _T.answers(index=index, count=count) if cause.success else _T.answers_refused(index)
    title = _T.message_from(type=cause.type_name, server=source)
    return CardInput(title, source, tuple(Fact(*fact) for fact in facts.items()), entries, note)


def generate(random: SeededRandom, number: int, part: type[BeTheServer] = BeTheServer) -> Problem | None:
    """Generate a series of turns, each of which is a `part`."""
    level = _LEVELS[number - 1]
    # Each wrong rule is sometimes left alone, so that expecting a trap in every turn is no strategy either.
    wanted = [each for each in level.misconceptions if each not in _COMMONPLACE and random.happens(90)]
    wanted += [each for each in level.occasional if random.happens(_OCCASIONAL_PERCENT[number - 1])]
    turns = plan_turns(random, number, wanted)
    return None if turns is None else part(turns, 0, level)


TYPE: Final = ProblemType(
    name="be-the-server",
    title=_T.title(),
    summary=_T.summary(),
    outcomes=(2, 3),
    scenario="log-repair",
    order=70,
    levels=_LEVELS,
    generate=generate,
)
