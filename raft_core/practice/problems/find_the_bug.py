"""The student reads a handler in Python or Rust, and clicks the wrong line or says that there is none (Figure 2)."""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from functools import reduce
from typing import Final

from raft_core.explore.seeded_random import SeededRandom
from raft_core.ids import server_name
from raft_core.phrase import Text, Texts, listed
from raft_core.practice import topics
from raft_core.practice.fields import Response, as_number
from raft_core.practice.listings import elections, replication
from raft_core.practice.listings.display import NO_LINE, CodePicture, LineField
from raft_core.practice.listings.listing import Handler, Listing
from raft_core.practice.listings.vote_request import VoteRequest
from raft_core.practice.misconceptions.candidates import (
    NEVER_STEPS_DOWN,
    RESTRICTION_IS_ONE_VOTE,
    RESTRICTION_IS_TERM_CHECK,
)
from raft_core.practice.misconceptions.elections import (
    HALF_IS_A_MAJORITY,
    IGNORES_LOGS,
    KEEPS_OLD_VOTE,
)
from raft_core.practice.misconceptions.replication import LOWERS_MATCH_INDEX
from raft_core.practice.problem import Demonstration, Hints, Level, Misconception, Problem, ProblemType, Verdict
from raft_core.practice.series import Series


class FindTheBugTexts(Texts):
    """The texts of `find-the-bug`."""

    title = Text("Find the bug")
    summary = Text("Review a handler in Python or Rust and find the line that breaks Raft.")
    level_1 = Text("Follow a request through correct code and find the election restriction.")
    level_2 = Text("Review the handlers for requests and for the election timeout.")
    level_3 = Text("Review how replies are counted, logs are merged and entries are committed.")

    point_question = Text("This {language} handler is correct. Where does it enforce the election restriction?")
    point_label = Text("Select a line of the election restriction")
    follow_question = Text(
        "This {language} handler is correct. It runs on a follower with currentTerm {term}, votedFor {vote} and a log "
        "with the terms {log}.\nS2 asks for its vote with term {their_term}, lastLogIndex {index} and lastLogTerm "
        "{last_term}. Which check refuses the request?"
    )
    follow_label = Text("Select a line of that check, or say that there is none")
    granted = Text("None: the vote is granted")
    refused_at = Text("The check that starts on line {number} refuses the request.")
    passes = Text("The request passes all three checks: its term, the vote, and the logs.")
    watch_request = Text("Watch the request arrive")
    request_caption = Text("S1 is in the state shown in the problem. Watch its term and its vote.")
    review_question = Text(
        "This {language} handler has at most one bug. Which line is wrong? "
        "If a statement is missing, select the block that should have it."
    )
    what_counts = Text("{question} A bug is anything that breaks a guarantee of Figure 2 or wastes a vote.")
    review_label = Text("Select the wrong line, or say that there is none")
    no_bug = Text("The code is correct")

    restriction_at = Text("The election restriction is in lines {first} to {last}.")
    other_purpose = Text("Line {number} does something else.")
    is_right = Text("Line {number} is right.")
    is_wrong = Text("Line {number} is wrong.")
    are_wrong = Text("The bug is in lines {first} to {last}.")
    also_at = Text("Line {number} counts too, because the bug can also be fixed there.")
    follows = Text("The code follows an incorrect rule: “{title}”.")
    all_right = Text("The code is correct.")
    harmless = Text("Lines {first} to {last} are unusual, but do no harm here. Selecting one of them counts too.")
    marking = Text("Accept any of these lines: {lines}.")
    watch_bug = Text("Watch this bug cause harm")
    only_wording = Text(
        "This breaks Figure 2's rule that matchIndex only increases, but not safety: at worst, a commit comes later."
    )
    watch_fall = Text("Watch matchIndex fall")
    watch_without = Text("Watch a cluster without it")
    watch_line = Text("Watch why line {number} matters")

    hint_look = Text(
        "Read the handler in blocks. Each block implements one rule from Figure 2, so name that rule before you judge "
        "the code."
    )
    hint_rules = Text("The handler must follow these rules. {rules}")
    one_more = Text("{rules} {rule}")
    hint_block = Text(
        "Try lines {first} to {last} with small numbers, including equal terms and a late message. {rule}"
    )
    hint_fields = Text("The request describes the candidate's log with two fields. Find the lines that read them.")
    hint_term = Text(
        "Start with the term: the request has term {theirs}, and the follower has term {own}. Work out how that "
        "affects the vote."
    )


_T: Final = FindTheBugTexts
LANGUAGE_NAMES: Final = {"python": "Python", "rust": "Rust"}
LEVEL_HANDLERS: Final = (
    (elections.REQUEST_VOTE,),
    (elections.REQUEST_VOTE, replication.APPEND_ENTRIES, elections.ELECTION_TIMEOUT),
    (elections.VOTE_REPLY, replication.APPEND_REPLY, replication.STORE_ENTRIES, replication.ADVANCE_COMMIT_INDEX),
)
"""The handlers of each level. A problem reviews all of them, so that it exercises every rule of its level."""
_CONFUSED_STEPS: Final = {
    RESTRICTION_IS_TERM_CHECK: elections.STALE_CANDIDATE,
    RESTRICTION_IS_ONE_VOTE: elections.ONE_VOTE,
}
_HANDLER_TOPICS: Final = {
    replication.APPEND_ENTRIES.signature: topics.LOG_REPAIR,
    replication.STORE_ENTRIES.signature: topics.LOG_REPAIR,
    replication.APPEND_REPLY.signature: topics.COMMITMENT,
    replication.ADVANCE_COMMIT_INDEX.signature: topics.COMMITMENT,
}
_LENGTHS: Final = range(10, 26)
_CORRECT_PERCENT: Final = 50


def _review_level(summary: str, handlers: tuple[Handler, ...], main: Misconception) -> Level:
    others = dict.fromkeys(each for handler in handlers for each in handler.misconceptions if each is not main)
    return Level(summary, (main,), occasional=tuple(others))


_LEVELS: Final = (
    Level(_T.level_1(), tuple(_CONFUSED_STEPS), needed=7, window=7),
    _review_level(_T.level_2(), LEVEL_HANDLERS[1], KEEPS_OLD_VOTE),
    _review_level(_T.level_3(), LEVEL_HANDLERS[2], NEVER_STEPS_DOWN),
)


class _CodeProblem(Problem):
    """A listing in which some lines count as the answer."""

    def __init__(self, listing: Listing, label: str, no_line: str | None, answers: list[int]) -> None:
        self.listing = listing
        self._lines = dict(enumerate(listing.lines(), 1))
        self._answers = answers or [NO_LINE]
        code = tuple(line.text for line in self._lines.values())
        self._picture = CodePicture(listing.language, code, listing.handler.note)
        self._judged_picture = replace(self._picture, marked=tuple(answers), correction=tuple(listing.correction()))
        self.picture = self._picture
        numbers = tuple(number for number, line in self._lines.items() if line.step is not None)
        self.fields = (LineField(label=label, numbers=numbers, no_line=no_line),)
        self.solution = {"answer": self._answers[0]}
        self._alternatives = [number for number, line in self._lines.items() if line.can_fix]
        if len(accepted := sorted({*answers, *self._alternatives})) > 1:
            self.marking = _T.marking(listed([str(number) for number in accepted]))

    def is_correct(self, response: Response) -> bool:
        return response["answer"] in (*self._answers, *self._alternatives)

    def _rule_of(self, number: int) -> tuple[str, ...]:
        step = self._lines[number].step
        return (step.rule,) if step is not None and step.rule else ()

    def _all_rules(self) -> str:
        rules = dict.fromkeys(rule for number in self._lines for rule in self._rule_of(number))
        return _T.hint_rules(reduce(lambda earlier, rule: _T.one_more(rules=earlier, rule=rule), rules))

    def _harm(self, misconception: Misconception, title: str) -> tuple[Demonstration, ...]:
        harm = self.listing.handler.harm(misconception)
        return (replace(harm, title=title),) if harm else ()


class FindTheRestriction(_CodeProblem):
    """A correct handler of RequestVote."""

    def __init__(self, listing: Listing) -> None:
        lines = enumerate(listing.lines(), 1)
        answers = [number for number, line in lines if line.step is elections.ELECTION_RESTRICTION]
        super().__init__(listing, _T.point_label(), None, answers)
        self.question = _T.point_question(LANGUAGE_NAMES[listing.language])

    def hints(self) -> Hints:
        return Hints(_T.hint_look(), elections.ELECTION_RESTRICTION.rule, _T.hint_fields())

    def respond_with(self, misconception: Misconception) -> Response:
        step = _CONFUSED_STEPS[misconception]
        return {"answer": next(number for number, line in self._lines.items() if line.step is step)}

    def judge(self, response: Response) -> Verdict:
        chosen, first = as_number(response["answer"]), self._answers[0]
        explanation = (_T.restriction_at(first=first, last=self._answers[-1]), *self._rule_of(first))
        shown = self._harm(IGNORES_LOGS, _T.watch_without())
        if self.is_correct(response):
            return Verdict(True, explanation, shown, picture=self._judged_picture)
        misconception = next((each for each, step in _CONFUSED_STEPS.items() if step is self._lines[chosen].step), None)
        if misconception is None:
            explanation = (_T.other_purpose(chosen), *self._rule_of(chosen), *explanation)
        return Verdict(False, explanation, shown, misconception, picture=self._judged_picture)


class FollowTheRequest(_CodeProblem):
    """A correct handler of RequestVote, and a request that at most one of its checks refuses."""

    def __init__(self, listing: Listing, request: VoteRequest) -> None:
        self.request = request
        answers = [number for number, line in enumerate(listing.lines(), 1) if line.step in request.refusing]
        super().__init__(listing, _T.follow_label(), _T.granted(), answers)
        self._shown = request.demonstrate(_T.watch_request(), _T.request_caption())
        self.question = _T.follow_question(
            language=LANGUAGE_NAMES[listing.language],
            term=request.term,
            vote=server_name(request.voted_for),
            log=", ".join(map(str, request.log)),
            their_term=request.their_term,
            index=len(request.their_log),
            last_term=request.their_log[-1],
        )

    def hints(self) -> Hints:
        return Hints(
            _T.hint_look(), self._all_rules(), _T.hint_term(theirs=self.request.their_term, own=self.request.term)
        )

    def respond_with(self, misconception: Misconception) -> Response:
        return self.solution

    def judge(self, response: Response) -> Verdict:
        first = self._answers[0]
        explanation = (_T.passes(),) if first == NO_LINE else (_T.refused_at(first), *self._rule_of(first))
        topic = "" if elections.ELECTION_RESTRICTION in self.request.refusing else topics.ELECTIONS
        return Verdict(
            self.is_correct(response), explanation, (self._shown,), picture=self._judged_picture, topic=topic
        )


class FindTheBug(_CodeProblem):
    """A handler with at most one fault."""

    def __init__(self, listing: Listing) -> None:
        answers = [number for number, line in enumerate(listing.lines(), 1) if line.is_wrong]
        super().__init__(listing, _T.review_label(), _T.no_bug(), answers)
        self._followed = listing.fault.misconception if listing.fault else None
        self.question = _T.what_counts(_T.review_question(LANGUAGE_NAMES[listing.language]))

    def hints(self) -> Hints:
        # Correct code gets a block to check too, so that the hint does not reveal whether there is a bug.
        lines = self._lines
        step = lines[self._answers[0] or max(filter(self._prevented_by, lines))].step
        block = [number for number, line in lines.items() if line.step is step]
        first_step = _T.hint_block(first=block[0], last=block[-1], rule=self._rule_of(block[0])[0])
        return Hints(_T.hint_look(), self._all_rules(), first_step)

    def respond_with(self, misconception: Misconception) -> Response:
        """Return the first line that looks wrong to a student who follows a wrong rule."""
        if misconception is self._followed:
            return {"answer": NO_LINE}
        lines = self._lines.items()
        suspects = [number for number, line in lines if misconception in line.prevents]
        # If no single line of this form contradicts the rule, the step as a whole does.
        suspects = suspects or [n for n, line in lines if line.step and misconception in line.step.misconceptions][:1]
        return {"answer": min([*suspects, *(number for number, line in lines if line.is_wrong)], default=NO_LINE)}

    def judge(self, response: Response) -> Verdict:
        chosen, correct = as_number(response["answer"]), self.is_correct(response)
        explanation, shown = self._explain()
        misconception = None
        if not correct and chosen == NO_LINE:
            misconception = self._followed
        elif not correct:
            why_right = self._lines[chosen].why_right
            explanation = (_T.is_right(chosen), *((why_right,) if why_right else self._rule_of(chosen)), *explanation)
            # A student who blames a line that looks wrong knows the rule, and has misread the code.
            prevented = () if why_right else self._lines[chosen].prevents
            misconception = prevented[0] if len(prevented) == 1 else None
            if prevented and prevented[0] in self._prevented_by(chosen):
                shown = (*(shown if self._followed else ()), *self._harm(prevented[0], _T.watch_line(chosen)))
        sentences = tuple(dict.fromkeys(explanation))
        return Verdict(
            correct, sentences, shown, misconception, picture=self._judged_picture, topic=self._topic(chosen)
        )

    def _topic(self, chosen: int) -> str:
        """Return the rule that the bug breaks, or else that of the blamed line."""
        step = self._lines[chosen].step if chosen != NO_LINE else None
        rules = [self._followed] if self._followed else step.misconceptions if step else []
        if not rules or (rules[0] is HALF_IS_A_MAJORITY and "commit" in self.listing.handler.signature):
            return _HANDLER_TOPICS.get(self.listing.handler.signature, topics.ELECTIONS)
        return rules[0].scenario

    def _explain(self) -> tuple[tuple[str, ...], tuple[Demonstration, ...]]:
        """Explain the fault. If there is none, point out the last line that could have been wrong."""
        if self._followed is None:
            number = max(filter(self._prevented_by, self._lines))
            shown = self._harm(self._prevented_by(number)[0], _T.watch_line(number))
            return (_T.all_right(),), shown
        first, last = self._answers[0], self._answers[-1]
        place = _T.is_wrong(first) if first == last else _T.are_wrong(first=first, last=last)
        alternatives = (_T.also_at(number) for number in self._alternatives)
        explanation = place, *alternatives, _T.follows(self._followed.title), *self._rule_of(first)
        if self._followed is LOWERS_MATCH_INDEX:
            return (*explanation, _T.only_wording()), self._harm(self._followed, _T.watch_fall())
        return explanation, self._harm(self._followed, _T.watch_bug())

    def _prevented_by(self, number: int) -> tuple[Misconception, ...]:
        return tuple(each for each in self._lines[number].prevents if each not in self.listing.handler.harmless)


def draw_listing(random: SeededRandom, handler: Handler, wrong_rule: Misconception | None) -> Listing:
    """Draw the code of a handler, which follows `wrong_rule` if there is one."""
    while True:
        listing = Listing.draw(random, handler)
        faults = [fault for fault in listing.possible_faults if fault.misconception is wrong_rule]
        if faults:
            listing = replace(listing, fault=random.pick(faults))
        if (faults or wrong_rule is None) and len(listing.lines()) in _LENGTHS:
            return listing


def draw_reviews(
    random: SeededRandom, rules: Mapping[Handler, Sequence[Misconception]], review: type[FindTheBug]
) -> Problem | None:
    """Draw a review of each handler, which is correct or follows one of its wrong `rules`."""
    wrong_rules = [None if random.happens(_CORRECT_PERCENT) else random.pick(each) for each in rules.values()]
    # Calling every handler correct must never work.
    if not any(wrong_rules):
        return None
    return Series([review(draw_listing(random, *pair)) for pair in zip(rules, wrong_rules, strict=True)])


def _generate(random: SeededRandom, number: int) -> Problem | None:
    handlers = random.shuffled(LEVEL_HANDLERS[number - 1])
    if number == 1:
        first, second = (draw_listing(random, handlers[0], None) for _ in range(2))
        return Series([FollowTheRequest(first, VoteRequest.draw(random)), FindTheRestriction(second)])
    harmful = {each: [rule for rule in each.misconceptions if rule not in each.harmless] for each in handlers}
    return draw_reviews(random, harmful, FindTheBug)


TYPE: Final = ProblemType(
    name="find-the-bug",
    title=_T.title(),
    summary=_T.summary(),
    outcomes=(3,),
    scenario="the-election-restriction",
    order=80,
    levels=_LEVELS,
    generate=_generate,
)
