"""Students who jump, rewind, reload and start over at random, and keep their own account of their points."""

import json
from contextlib import suppress
from random import Random

from app.common.errors import RequestError
from tests.app.classmates import LESSON, SCENARIO
from tests.app.round_player import Player
from tests.app.teaching.test_grades_agree import wrong
from tests.app.watching import ask
from tests.grading.sessions import assignment


class Tab(Player):
    """A browser tab, which tells its student what it sends and receives."""

    def __init__(self, room, student):
        super().__init__(room, student.choose)
        self.student = student
        self.viewer.member = student.member

    def look(self):
        for frame in map(json.loads, self.viewer.take_frames()):
            self.student.see(self.room.id, frame)

    async def answer(self, question, choice):
        self.look()
        self.student.note_answer(self.room.id, question, choice)
        await super().answer(question, choice)


class Wanderer:
    """A student who knows what they have seen and earned from the frames alone.

    A subclass has `take_seat`, which returns the room to enter, and `hand_in`.
    """

    def __init__(self, person, scenario=SCENARIO, seed=0):
        self.served, self.person, self.dice = person.served, person, Random(seed)  # noqa: S311
        self.scenario = next(each for each in assignment(LESSON).scenarios if each.id == scenario)
        self.shown, self.in_time, self.verdicts, self.goals = set(), [], {}, set()
        self.first_choices, self.late_and_right, self.mistakes = {}, set(), 0.3
        self.tabs = []
        self.open_tab()

    def open_tab(self, **options):
        seat = self.take_seat(**options)
        self.person.ask("GET", f"/api/rooms/{seat['room']}?key={seat['key']}")
        room = self.served.room(seat["room"])
        self.member = room.owner and room.owner.admit(room.id, seat["key"]).member

        async def enter():
            return Tab(room, self)

        self.tabs.append(self.served.run(enter()))

    def reload(self):
        """Close the tab for so long that the server unloads the room, and return."""
        room = self.tabs.pop().room

        async def unload():
            self.served.context.rooms.close(room, "idle", "Idle.")

        self.served.run(unload())
        self.open_tab()

    def choose(self, question):
        if question.is_per_branch or self.dice.random() >= self.mistakes:
            return question.right_choice
        candidates = next(filter(None, (tab.progress.asked(question.id) for tab in reversed(self.tabs)))).candidates
        return wrong(question, candidates)

    def note_answer(self, room, question, choice):
        if question not in self.shown:
            self.in_time.append((room, question))
            self.first_choices.setdefault(question, choice)

    def see(self, room, frame):
        if frame["type"] == "goals":
            self.goals |= {goal["id"] for goal in frame["goals"] if goal["met"] and not goal["is_skipped"]}
        if frame["type"] == "question" and frame["came_true"] is not None:
            question = frame["id"]
            # A jump gives the answer that was locked in during an earlier run.
            if question in self.first_choices and question not in self.verdicts:
                self.in_time.append((room, question))
            self.shown.add(question)
            if (room, question) in self.in_time:
                assert (frame["chosen"], frame["is_late"]) == (self.first_choices[question], False)
                self.verdicts.setdefault(question, frame["state"] == "right")
            elif frame["state"] == "right":
                assert frame["is_late"], "the student is told that the answer earns nothing"
                self.late_and_right.add(question)

    @property
    def points(self):
        goals = sum(goal.points for goal in self.scenario.goals if goal.id in self.goals)
        return goals + sum(each.points for each in self.scenario.questions if self.verdicts.get(each.id))

    def do(self, action, *arguments, tab=-1):
        tab = self.tabs[tab]
        with suppress(RequestError):
            self.served.run(action(tab, *arguments))
        tab.look()

    async def jump(self, tab, step):
        await tab.open_step(step)
        self.shown |= {each.id for each in self.scenario.questions if each.step < step}

    async def play(self, tab):
        if not tab.progress.is_complete:
            await tab.follow(tab.progress.step)

    async def answer(self, tab):
        await tab.answer_if_asked()

    async def skip(self, tab):
        if tab.progress.held is not None:
            await ask(tab.room, tab.viewer, type="skip_question", request=1, question=tab.progress.held.id)

    async def go_back(self, tab):
        figures = tab.guide.goals(tab.room.branch).figures
        if figures and self.dice.random() < 0.5:
            await ask(tab.room, tab.viewer, type="select_branch", branch=self.dice.choice(figures).branch)
        else:
            await tab.restart(max(0, tab.progress.step - 1))

    def wander(self, moves, *, reloads=True):
        for _ in range(moves):
            # Most jumps are short, or the first would leave nothing to predict.
            near = self.tabs[-1].progress.step + self.dice.choice([-3, -2, -1, -1, 0, 1, 1, 2])
            match self.dice.choice(["play"] * 6 + ["jump"] * 4 + ["answer", "skip", "back", "back", "other"]):
                case "jump":
                    self.do(self.jump, min(max(near, 0), len(self.scenario.steps) - 1))
                case "back":
                    self.do(self.go_back)
                case "other":
                    self.dice.choice([self.reload, self.hand_in, self.start_over, self.use_old_tab])()
                case name:
                    self.do(getattr(self, name))
        if reloads:
            self.reload()

    def start_over(self):
        self.open_tab(anew=True)

    def use_old_tab(self):
        self.do(self.play, tab=0)
