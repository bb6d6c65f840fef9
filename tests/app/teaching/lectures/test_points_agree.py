"""The phones, the dashboard, the grades and the archive agree on every answer in a lecture."""

from contextlib import suppress
from random import Random

import pytest

from app.common.errors import RequestError
from app.learning.lessons.questions.number import Number
from app.learning.lessons.questions.pick import Pick
from tests.app.classmates import (
    LESSON,
    QUESTION,
    SCENARIO,
    act,
    ask_class,
    presenter,
    row_of,
    set_weights,
    student,
    vote,
)
from tests.app.curious import Learner
from tests.app.graded import parts_of, right, spy_on_keys, wrong
from tests.app.replay_cache import replay_cache  # noqa: F401 - a fixture
from tests.app.watching import ask
from tests.courses.term import move
from tests.grading.archives import grade_sheets

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("replay_cache")]
SCENARIOS = (SCENARIO, "the-election-restriction")
MOVES = 45
SECOND_NAME = "Ada L"
"""The name under which Ada joins a second time."""


def scores(owner):
    students = owner.ask("POST", f"{owner.path}/grades", {"form": "totals"})["students"]
    return {each["student"]: (each["score"], each["possible"]) for each in students}


def verdict(given):
    return "skipped" if given["choice"] is None else {True: "right", False: "wrong", None: "locked"}[given["right"]]


def link(owner, who, name):
    """Tell the lecture that a member is the student who has also joined under a name."""
    owner.ask("PUT", f"{owner.path}/members/{who.id}/entry", {"entry": name})


def visit(who, seat, action):
    """Open a room as a page does, let `action` use it, and leave it."""
    session = who.served.context.lectures.find(who.course["class"])

    async def use():
        learner = Learner(await session.load_room(seat["room"]))
        learner.viewer.member = who.id
        await action(learner)
        learner.room.clock.hold()
        learner.room.leave(learner.viewer)

    who.served.run(use())


class RandomLecture:
    """A presenter and students who do whatever their pages offer."""

    def __init__(self, serve, seed, keys):
        self.serve, self.dice, self.keys = serve, Random(seed), keys  # noqa: S311 - a repeatable test
        self.owner = presenter(serve(max_rate=10_000), LESSON, SCENARIOS[seed % 2])
        self.students = {name: student(self.owner, name) for name in ("Ada", "Ben")}
        self.solved = dict.fromkeys(("Ada", "Ben", "Cy"), 0)
        self.problems = 0
        self.seats = []
        self.missed = set()
        self.asked_only = seed % 3 != 2
        if not self.asked_only:
            set_weights(self.owner, self.owner.path, asked_only=0)

    def post(self, who, path, **body):
        """Send a request that the lecture may refuse."""
        reply = who.client.post(f"{who.path}/{path}", json=body)
        assert reply.status_code < 500, reply.text
        return reply.json() if reply.is_success else None

    def play(self, who, seat, action):
        """Run `action` in a room, with random answers. The lecture may refuse it."""

        async def attempt(learner):
            learner.choose = lambda question: None if who is self.owner else self.choose(learner, question)
            with suppress(RequestError):
                await action(learner)

        visit(who, seat, attempt)

    def choose(self, learner, question):
        if isinstance(question, Pick):
            others = learner.progress.asked(question.id).candidates
        else:
            others = ["0", "9"] if isinstance(question, Number) else [name for name, _ in question.labels()]
        return self.dice.choice([question.right_choice, question.right_choice, *self.dice.sample(others, 2), None])

    async def answer(self, learner):
        if (held := learner.progress.held) is not None:
            await learner.answer(held.id, learner.choose(held))

    async def go_on(self, learner):
        """Play a step, but stop at a question that opens."""
        step, held, choose = learner.progress.step, learner.progress.held, learner.choose

        def stop_at_new_question(question):
            if question is not held:
                raise RequestError("question_open", "Stop.")
            return choose(question)

        learner.choose = stop_at_new_question
        if not learner.progress.is_complete:
            await learner.follow(step)

    async def jump(self, learner):
        await learner.open_step(self.dice.randrange(min(5, len(learner.guide.scenario.steps))))

    async def rewind(self, learner):
        await learner.restart(self.dice.randrange(len(learner.progress.began)))

    async def fork(self, learner):
        """Go back a few events, which may be to just before an outcome."""
        branch = learner.room.branch
        position = max(0, branch.last_position - self.dice.randrange(1, 6))
        await ask(learner.room, learner.viewer, type="fork", request=1, branch=branch.id, position=position)

    async def skip(self, learner):
        if (held := learner.progress.held) is not None:
            await ask(learner.room, learner.viewer, type="skip_question", request=1, question=held.id)

    def move(self):
        """Make one move, and return its name."""
        dice, owner = self.dice, self.owner
        name, who = dice.choice(list(self.students.items()))
        whole = owner.whole()
        shared, voting = whole["me"]["room"], whole["head"]["voting"]
        weights = {"vote": 9 * bool(voting), "again": 2 * bool(voting), "present": 6, "explore": 3, "other": 2}
        (kind,) = dice.choices([*weights, "alone"], [*weights.values(), 6 * bool(self.seats)])
        if kind == "other":
            kind = dice.choice(["repeat", "repeat", "repeat", "next", "join", "join twice", "problem", "restart"])
        match kind:
            case "vote":
                self.play(who, shared, self.answer)
            case "again":
                self.post(owner, "vote", question=voting["question"], seconds=0, hold=True)
                self.post(owner, dice.choice(["vote/again", "vote/outcome", "reveal"]), question=voting["question"])
            case "present":
                action = dice.choice([self.go_on] * 7 + [self.jump, self.rewind, self.skip])
                self.play(owner, shared, action)
                return f"presenter {action.__name__}"
            case "explore":
                if opened := self.post(who, "explore", anew=dice.random() < 0.2):
                    self.seats.append((name, opened["seat"]))
            case "alone":
                name, seat = dice.choice(self.seats[-3:])
                action = dice.choice([self.answer] * 4 + [self.go_on] * 4 + [self.jump, self.rewind, self.fork])
                self.play(self.students[name], seat, action)
                self.post(self.students[name], "return")
                return f"{name} {action.__name__} in {seat['room'][:4]}"
            case "repeat" | "next":
                scenario = whole["lesson"]["scenario"] if kind == "repeat" else dice.choice(SCENARIOS)
                self.post(owner, "room", lesson=LESSON, scenario=scenario)
            case "join" if "Cy" not in self.students:
                self.students["Cy"] = student(owner, "Cy")
            case "join twice" if SECOND_NAME not in self.students:
                self.students[SECOND_NAME] = student(owner, SECOND_NAME)
                link(owner, self.students[SECOND_NAME], "Ada")
            case "problem" if self.asked_only:
                self.pose_problem()
            case "restart":
                owner.served.stop()
                served = self.serve(max_rate=10_000)
                self.owner = move(owner, served)
                self.students = {name: move(each, served) for name, each in self.students.items()}
                self.play(self.owner, self.owner.whole()["me"]["room"], lambda learner: learner.wait(lambda: True, 0))
        return f"{kind} {name}"

    def pose_problem(self):
        """Pose a problem, and count the answers that the phones show as correct."""
        question = self.post(self.owner, "problems", type="who-can-win", level=1)["question"]
        answering = self.dice.sample(sorted(self.students), self.dice.randrange(3))
        for name in answering:
            response = self.dice.choice([right, wrong])(parts_of(self.keys[-1])[0], None)
            self.post(self.students[name], f"problems/{question}/answer", response=response)
        self.post(self.owner, "reveal", question=question)
        for name in {"Ada" if each == SECOND_NAME else each for each in answering}:
            who = self.students[name]
            self.solved[name] += who.ask("GET", f"{who.path}/problems/{question}")["verdict"]["correct"]
        self.problems += bool(answering)
        self.post(self.owner, f"problems/{question}/dismiss")

    def check(self, folder, capsys):
        """Compare every screen with what `orbital-raft grade` makes of the archive."""
        owner, whole = self.owner, self.owner.whole()
        (folder / "lecture.zip").write_bytes(owner.client.get(f"{owner.path}/traces?names=true").content)
        sheets = {each["student"]: each for each in grade_sheets(folder / "lecture.zip", capsys, folder / "data")}
        assert scores(owner) == {name: (each["score"], each["possible"]) for name, each in sheets.items()}
        rounds = [owner.ask("GET", f"{owner.path}/rounds/{at}") for at in range(len(whole["head"]["rounds"]) - 1)]
        latest = {each["lesson"]["scenario"]: each for each in (*rounds, whole)}
        for name, sheet in sheets.items():
            assert sum(each["score"] for each in sheet.get("problems", ())) == self.solved[name]
            assert len(sheet.get("problems", ())) == self.problems
            graded = {each["scenario"]: (each["trace"] or {}).get("answers", ()) for each in sheet["scenarios"]}
            for scenario, answers in graded.items():
                (row,) = [each for each in latest[scenario]["rows"] if each["name"] == name]
                for answer in answers:
                    counted = row["counted"].get(answer["id"])
                    if counted is not None and counted["choice"] is not None:
                        assert answer["state"] == verdict(counted), (name, answer["id"])
                    elif answer["worth"]:
                        assert answer["state"] not in ("right", "wrong"), (name, answer["id"])
                assert answers or not any(each["choice"] for each in row["counted"].values())
            (row,) = [each for each in whole["rows"] if each["name"] == name]
            worth = {each["id"]: each["worth"] for each in graded.get(whole["lesson"]["scenario"], ())}
            twins = [each for each in whole["rows"] if (name, each["name"]) == ("Ada", SECOND_NAME)]
            is_repeated = len(latest) <= len(rounds) or bool(twins)
            for each in (row, *twins):
                assert each["counted"] == row["counted"]
                self.check_phone(self.students[each["name"]].whole()["me"], each, worth, is_repeated=is_repeated)
            if not is_repeated:
                self.check_missed(row, whole)

    def check_missed(self, row, whole):
        """Check that no points follow for a question that a student hadn't answered when the class saw its outcome."""
        for question in (each["question"] for each in whole["splits"] if each["came_true"] is not None):
            if question not in row["answers"]:
                self.missed.add((row["name"], question))
            if (row["name"], question) in self.missed:
                assert not row["counted"].get(question, {}).get("right"), (row["name"], question)

    def check_phone(self, me, row, worth, *, is_repeated):
        assert me["counted"] == row["counted"]
        for ballot in (each for each in me["ballots"] if not each["question"].startswith("problem-")):
            question = ballot["question"]
            assert verdict(ballot) == verdict(row["answers"][question])
            if ballot["right"] is not None:
                # The phone shows a note if another answer counts.
                assert question in me["counted"]
                assert is_repeated or verdict(me["counted"][question]) == verdict(ballot)
                assert worth.get(question) or not ballot["is_graded"] or question not in self.decided_in_class()

    def decided_in_class(self):
        return {each["question"] for each in self.owner.whole()["splits"] if each["came_true"] is not None}


@pytest.mark.ci_sample("0")
@pytest.mark.parametrize("seed", range(30))
def test_every_screen_agrees_with_the_grader_after_each_move(seed, serve, monkeypatch, tmp_path, capsys):
    lecture, moves = RandomLecture(serve, seed, spy_on_keys(monkeypatch)), []
    for _ in range(MOVES):
        moves.append(lecture.move())
        try:
            lecture.check(tmp_path, capsys)
        except AssertionError as error:
            error.add_note(f"Moves: {', '.join(moves)}")
            raise


def show_outcome(owner):
    lead = owner.enter(owner.whole()["me"]["room"])
    vote(lead, None)
    act(lead, "timeout S4")


@pytest.mark.parametrize("ben_votes", [True, False])
def test_answer_from_a_private_room_is_graded_without_playing_on(serve, ben_votes):
    owner = presenter(serve())
    ada, ben = student(owner, "Ada"), student(owner, "Ben")
    ask_class(owner.enter())
    vote(ada.enter(ada.explore()), "stands")
    if ben_votes:
        vote(ben.enter(), "asks")
    show_outcome(owner)
    assert ada.whole()["me"]["ballots"][0]["right"]
    assert scores(owner) == {"Ada": (1, 1), "Ben": (0, 1)}


def test_first_answer_counts_when_a_scenario_is_repeated(serve):
    owner = presenter(serve())
    ada = student(owner, "Ada")
    for choice in ("asks", "stands"):
        owner.client.post(f"{owner.path}/room", json={"lesson": LESSON, "scenario": SCENARIO}).raise_for_status()
        vote(ada.enter(ada.whole()["me"]["room"]), choice)
        show_outcome(owner)
    row = row_of(owner, ada)
    assert (verdict(row["answers"][QUESTION]), verdict(row["counted"][QUESTION])) == ("right", "wrong")
    assert scores(owner) == {"Ada": (0, 1)}


def test_second_vote_does_not_wait_for_a_student_who_has_explored(serve):
    owner = presenter(serve())
    ada, _ = student(owner, "Ada"), student(owner, "Ben")
    vote(ada.enter(), "asks")
    ada.explore()
    owner.ask("POST", f"{owner.path}/vote", {"question": QUESTION, "seconds": 0, "hold": True})
    owner.ask("POST", f"{owner.path}/vote/again", {"question": QUESTION})
    assert ada.whole()["me"]["ballots"][0]["is_barred"]
    assert [(each["answered"], each["of"]) for each in owner.whole()["splits"]] == [(0, 1)]


def test_second_private_room_does_not_replace_a_counted_vote(serve):
    owner = presenter(serve())
    ada = student(owner, "Ada")
    ask_class(owner.enter())
    first, second = ada.explore(), ada.explore(anew=True)
    vote(ada.enter(first), "asks")
    line = ada.enter(second)
    vote(line, "stands")
    show_outcome(owner)
    assert scores(owner) == {"Ada": (0, 1)}
    act(line, "timeout S4")
    (member,) = owner.served.context.lectures.find(owner.course["class"]).state.students
    assert member.own.answers[QUESTION].right
    assert verdict(row_of(owner, ada)["counted"][QUESTION]) == "wrong"
    assert scores(owner) == {"Ada": (0, 1)}
