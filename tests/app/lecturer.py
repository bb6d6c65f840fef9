"""A presenter who follows a lesson's buttons in the room of a class, without waiting for real time."""

from tests.app.round_player import Player
from tests.app.watching import ask


class Lecturer(Player):
    """Lets the class vote before each answer. `voters` has, by member, a function of a question and its candidates."""

    def __init__(self, room, voters):
        super().__init__(room)
        self.voters, self.polled = voters, set()

    async def vote(self, member, choice):
        phone = self.room.enter("watch")
        phone.member = member
        reply = await ask(self.room, phone, type="answer", request=1, question=self.progress.held.id, choice=choice)
        assert reply["type"] == "accepted"
        self.room.leave(phone)

    async def answer(self, question, choice):
        if (held := self.progress.held) is not None and question not in self.polled:
            self.polled.add(question)
            for member, choose in self.voters.items():
                await self.vote(member, choose(held, self.progress.asked(question).candidates))
        return await super().answer(question, choice)
