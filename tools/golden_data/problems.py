"""Graded problems. The generators supply their answers."""

from __future__ import annotations

from raft_core.explore.seeded_random import SeededRandom
from raft_core.practice import Problem, ProblemKey, Response, pose, solve
from raft_core.practice.fields import guess_response
from tools.golden_data.recorder import Json, Recorder


class ProblemRecorder:
    """Opens and answers graded problems, and records each as its student last saw it."""

    def __init__(self, recorder: Recorder) -> None:
        self.seen: list[Json] = []
        self._recorder = recorder
        self._keys: list[ProblemKey] = []
        practice = recorder.context.practice
        pose_problem = practice.pose

        # No response has the seed of a graded problem.
        async def note_key(key: ProblemKey, **options: Json) -> Json:
            self._keys.append(key)
            return await pose_problem(key, **options)

        practice.pose = note_key

    def last_parts(self) -> list[Problem]:
        """Return the parts of the problem that was posed last."""
        return [part for part, _ in solve(pose(self._keys[-1]))]

    def work(self, who: str, path: str, series: str) -> None:
        """Work on the exercise at `path`, with one letter of `series` for each problem.

        `r` is a right answer, `w` a wrong one, `h` a right answer to only the first part, and `o` no answer.
        """
        problems, _, exercise = path.rpartition("/")
        for number, letter in enumerate(series, 1):
            # One answer can finish a challenge.
            if number > 1 and not next(
                each["next"] for each in self._recorder.get(who, problems)["exercises"] if each["id"] == exercise
            ):
                break
            address, answers = f"{path}/{number}", []
            shown, parts = self._recorder.get(who, address)["part"], self.last_parts()
            for part in parts[: {"r": len(parts), "o": 0}.get(letter, 1)]:
                answers.append({"digest": shown["digest"], "response": respond(part, is_right=letter != "w")})
                verdict = self._recorder.post(who, f"{address}/answers", answers=answers)["verdict"]
                if not (shown := verdict and verdict["next_part"]):
                    break
            key, solutions = self._keys[-1], [part.solution for part in parts]
            about = {"type": key.type, "level": key.level, "seed": key.seed, "solutions": solutions}
            self.seen.append({"who": who, "path": address, "is_open": bool(shown), **about})

    def work_on_all(self, who: str, path: str, series: str) -> None:
        """Work on each exercise of an assignment."""
        for exercise in self._recorder.get(who, path)["exercises"]:
            self.work(who, f"{path}/{exercise['id']}", series)

    def summary(self) -> list[Json]:
        """Return the problems with their first parts, and the responses and verdicts that their students see."""
        found = []
        for problem in self.seen:
            shown = self._recorder.get(problem["who"], problem["path"])
            results = [[each["response"], each["verdict"]["correct"]] for each in shown["results"]]
            found.append({**problem, "part": shown["part"], "sent": shown["sent"], "results": results})
        return found


def respond(part: Problem, *, is_right: bool) -> Response:
    random, response = SeededRandom(1), part.solution
    while not is_right and part.is_correct(response):
        response = guess_response(part.fields, random)
    return response
