"""A learner who follows a lesson's buttons in a room, and now and then does something else."""

from contextlib import suppress

from app.common.errors import RequestError
from app.common.monitoring.metrics import Metrics
from app.common.workers import Workers
from app.lab.live.opening import OpenRoomRequest, open_room
from app.learning.lessons import Design
from raft_core.ids import SERVER_NAMES
from tests.app.watching import ask, do
from tests.catalogue import built_in_lessons

MAX_WAIT_US = 120_000_000


class Learner:
    """Sends the frames that the lab sends, but lets simulated time pass without waiting."""

    catalogue = staticmethod(built_in_lessons)

    def __init__(self, room, choose=lambda question: question.right_choice):
        self.room, self.guide, self.choose = room, room.guide, choose
        self.viewer = room.enter("control")
        self.rewound = None

    @classmethod
    async def open(cls, settings, lesson, scenario, **options):
        wish = OpenRoomRequest(lesson=lesson, scenario=scenario)
        return cls(await open_room(wish, cls.catalogue(), settings, Metrics(), Workers()), **options)

    @property
    def progress(self):
        return self.guide.progress(self.room.branch)

    def frame_of(self, question):
        return self.guide.question(self.room.branch, self.guide.scenario.question(question))

    async def do(self, line):
        return await do(self.room, self.viewer, line)

    async def answer(self, question, choice):
        return await ask(self.room, self.viewer, type="answer", request=1, question=question, choice=choice)

    async def restart(self, step):
        self.rewound = None
        await ask(self.room, self.viewer, type="restart_step", request=1, step=step)

    async def open_step(self, step):
        self.rewound = None
        return await ask(self.room, self.viewer, type="open_step", request=1, step=self.guide.scenario.steps[step].id)

    async def answer_if_asked(self):
        """Answer the open question."""
        while (held := self.progress.held) is not None:
            await self.answer(held.id, self.choose(held))

    async def press(self, act, step):
        """Press a button, and wait until its action has finished."""
        room = self.room
        await self.answer_if_asked()
        if act.rewinds:
            self.rewound = self.progress.began[min(step, len(self.progress.began) - 1)]
            return
        position, self.rewound = self.rewound, None
        frame = {"type": "act", "request": 1, "text": act.text, "speed": 1, "branch": room.branch.id}
        await ask(room, self.viewer, **frame, position=position)
        moment = room.clock.moment
        room.clock.hold()
        if moment is not None:
            await self.wait(lambda: moment.has_come(room.session, room.branch), moment.time_us)
        elif act.plays and not act.until and act.for_us is None:
            await self.wait(lambda: self.progress.step > step, room.branch.now_us + 1_000_000)
        room.clock.moment = None

    async def wait(self, is_over, until_us):
        while not is_over() and self.room.branch.now_us < until_us:
            await self.answer_if_asked()
            self.room.clock.hold()
            async with self.room.writing():
                await self.room.run(until_us, lambda _: is_over())

    async def follow(self, step):
        """Do what a step says."""
        for act in self.guide.scenario.steps[step].acts:
            await self.press(act, step)
        await self.wait(lambda: self.progress.step > step, self.room.branch.now_us + MAX_WAIT_US)
        await self.answer_if_asked()

    async def follow_carelessly(self, step, dice):
        """Do what a step says, with stray crashes, cuts, rewinds and repeated buttons."""
        acts = self.guide.scenario.steps[step].acts
        for number, act in enumerate(acts):
            with suppress(RequestError):
                if dice.random() < 0.6:
                    await self.stray(dice, step, acts[: number + 1])
            with suppress(RequestError):
                await self.press(act, step)

    async def stray(self, dice, step, acts):
        room = self.room
        names = [SERVER_NAMES[server.id] for server in room.session.world(room.branch).members()]
        one, other = dice.choice(names), dice.choice(names)
        match dice.choice(["crash", "crash", "isolate", "cut", "rewind", "repeat", "wait"]):
            case "crash" | "isolate" as verb:
                await self.do(f"{verb} {one}")
            case "cut":
                await self.do(f"cut {one}-{other}")
            case "rewind":
                position = dice.randrange(room.branch.last_position + 1)
                await ask(room, self.viewer, type="fork", request=1, branch=room.branch.id, position=position)
            case "repeat":
                await self.press(dice.choice(acts), step)
            case "wait":
                await self.do("run 3s")


def wrong_choice(question):
    """Return a wrong option of a prediction, and else the right answer, because a failed design ends no step."""
    if isinstance(question, Design) or not hasattr(question, "options"):
        return question.right_choice
    return next(option.id for option in question.options if option.id != question.answer)
