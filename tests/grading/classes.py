"""Random classes, whose students hand in saved work in the ways that people and platforms name and pack files."""

import io
import json
import unicodedata
import zipfile
from dataclasses import asdict, dataclass, field, replace
from functools import cache
from itertools import count
from random import Random

from app.common.languages import ENGLISH
from app.lab.offline.page import SavedFile, packed_files, standalone_page
from app.learning.lesson_tools.trial import right
from app.learning.practice.documents import part_document
from app.learning.practice.saved_attempts import SavedAttempt, write_attempts
from app.teaching.grading.attempts import exercises_by_scenario
from app.teaching.grading.judge import Grader
from app.teaching.grading.sources import take_inventory
from app.teaching.grading.submissions import Submissions
from app.teaching.grading.work import grade_one
from raft_core.practice import ProblemKey, for_challenge, pose
from tests.grading.sessions import FIRST, LESSON, assignment, changed, graded, session, wrong

EXERCISES = exercises_by_scenario({LESSON: assignment()})
ELECTION = f"{LESSON}/{FIRST}"
NAMES = (
    "Ada Lovelace",
    "José García",
    "Wei Wang",
    "Wei Wang",
    "王伟",
    "Zoë O'Neil",
    "Björn Åberg",
    "Ann Lee",
    "Ann Lee",
)
FILE_NAMES = (
    "{name} - The Raft algorithm",
    "The Raft algorithm",
    "raft_2027_01_04",
    "raft_2027_11_14_final",
    "raft_14_11_2027",
    "raft_20271114_153000_x",
    "hw_1_2_{name}",
    "lab_3_{number}_work",
    "submission_1",
    "class-work",
)
WORK = {((FIRST, right),): 15, ((FIRST, wrong),): 11, (("split-votes", right),): 19}
WORK[(FIRST, wrong), ("split-votes", right)] = 30
LAYOUTS = ("canvas", "anonymous canvas", "moodle", "flat moodle", "gradescope", "folders", "archives", "loose")


@dataclass(eq=False)
class Student:
    """A student or a group. `rooms` identify their traces, and `points` is what those earn."""

    number: int
    name: str
    points: int = 0
    members: int = 1
    is_late: bool = False
    is_damaged: bool = False
    rooms: set = field(default_factory=set)


@cache
def _template():
    values = {
        "name": "@name@",
        "browser": "@browser@",
        "title": "Raft",
        "scenarios": [],
        "attempts": 0,
        "recording": "@recording@",
    }
    return standalone_page("offline/saved_work.html", ENGLISH, "", **values)


def saved_page(name, traces, browser="", attempts=()):
    """Return a file like those of Save my work. Those of version 0.10.0 have no `browser`, and may have no name."""
    files = [SavedFile(f"run-{at}", "trace", "", each) for at, each in enumerate(traces)]
    if attempts:
        files.append(SavedFile("problems", "attempts", "", write_attempts([SavedAttempt(**each) for each in attempts])))
    page = _template().replace("@name@", name.replace("'", "&#39;")).replace("@browser@", browser)
    return page.replace("@recording@", packed_files(files))


def trace(room, scenario=FIRST, choose=right):
    return changed(session(scenario=scenario, participant="", choose=choose), "header", room=room)


replay_once = cache(graded)


class CachingGrader(Grader):
    """A grader that replays runs only once if they differ in nothing but their rooms."""

    def grade(self, file, content, signature=None):
        room = json.loads(content.partition(b"\n")[0])["room"]
        result = replay_once(changed(content.decode(), "header", room=""), key=None)
        return replace(result, file=file, room=room, file_digest=room + result.file_digest)


def submissions_in(*paths):
    inventory, assignments = take_inventory(list(map(str, paths))), {LESSON: assignment()}
    return Submissions(inventory, assignments, None, [grade_one(CachingGrader({}), each) for each in inventory.traces])


def attempt(seed, respond=lambda part, _: part.solution, scenario=ELECTION):
    """Return an attempt as a browser keeps it. It always claims to be correct."""
    exercise, answers = EXERCISES[scenario], []
    key = ProblemKey(exercise.type, exercise.level, 1_000 * seed)
    part = pose(key := for_challenge(key, exercise.topic) if exercise.topic else key)
    while part is not None:
        answers.append({"digest": part_document(part)["digest"], "response": respond(part, None)})
        part = part.judge(answers[-1]["response"]).next_part
    return {"scenario": scenario, "key": asdict(key), "answers": answers, "correct": True, "at_s": seed}


class _UnflaggedEntry(zipfile.ZipInfo):
    """An entry as macOS writes it: in UTF-8 with separate accents, and without the flag that says so."""

    def _encodeFilenameFlags(self):  # noqa: N802 - overrides zipfile's
        return unicodedata.normalize("NFD", self.filename).encode(), self.flag_bits


def zipped(files, *, is_from_mac=False):
    content = io.BytesIO()
    with zipfile.ZipFile(content, "w") as archive:
        for name, each in files.items():
            archive.writestr(_UnflaggedEntry(name) if is_from_mac else name, each)
    return content.getvalue()


class RandomClass:
    """The `students` of a class, and the `files` that their instructor gets, by path."""

    def __init__(self, seed):
        self.dice, self.numbers = Random(seed), count(900)  # noqa: S311 - seeded, so that a failure repeats
        self.layout = LAYOUTS[seed % len(LAYOUTS)]
        names = self.dice.sample(NAMES, self.dice.randint(2, 6))
        self.students = [Student(number, name) for number, name in enumerate(names, 11)]
        self.files, self.metadata = {}, ""
        for student in self.students:
            self._hand_in(student, self._work(student))
        if self.metadata:
            self.files["submission_metadata.yml"] = self.metadata.encode()
        top = self.dice.choice(["", "", "week 3/", "raft_1_2_class/", "submission_7/Übung/"])
        self.files = {top + path: content for path, content in self.files.items()}

    def _work(self, student):
        """Return a student's files. One who hands in again has saved the earlier runs too."""
        dice = self.dice
        runs, student.points = dice.choice(list(WORK.items()))
        traces = [trace(f"{student.number}-{at}", *run) for at, run in enumerate(runs)]
        student.rooms = {f"{student.number}-{at}" for at in range(len(runs))}
        name, browser = dice.choice([(student.name, f"b{student.number}")] * 3 + [(student.name, ""), ("", "")])
        versions = [traces[:1], traces] if dice.random() < 0.3 else [traces]
        pages = [saved_page(name, each, browser) for each in versions]
        if dice.random() < 0.1:
            student.is_damaged, student.points, pages = (
                True,
                0,
                [pages[0][: dice.randrange(2_000, len(pages[0]) - 200)]],
            )
        stem = dice.choice(FILE_NAMES).format(name=student.name, number=student.number)
        encoding = dice.choice(["utf-8", "utf-8", "utf-8-sig", "utf-16"])
        return {f"{stem}{f' ({at})' if at else ''}.html": page.encode(encoding) for at, page in enumerate(pages)}

    def _hand_in(self, student, files):
        dice, name, number = self.dice, student.name, student.number
        if self.layout not in ("loose", "archives") and dice.random() < 0.3:
            inside = (
                dice.choice(["", "work/", "Ben Stone_7_assignsubmission_file/"]) if self.layout != "folders" else ""
            )
            files = {"submission_1.zip": zipped({inside + path: each for path, each in files.items()})}
        prefix = ""
        if self.layout.endswith("canvas"):
            student.is_late = dice.random() < 0.3
            late, squeezed = "LATE_" * student.is_late, "".join(reversed(name.lower().replace("'", "").split()))
            prefix = f"{squeezed}_{late}{number}" if self.layout == "canvas" else f"{late}anon_x{number}"
            files = {f"_{next(self.numbers)}_{path}": each for path, each in files.items()}
        elif self.layout.endswith("moodle"):
            owner = "Default group" if number == 12 and dice.random() < 0.3 else f"{name}_{number}"
            prefix = f"{owner}_assignsubmission_file{'/' if self.layout == 'moodle' else '_'}"
        elif self.layout == "gradescope":
            student.members, prefix = dice.choice([1, 1, 2]), f"submission_{number}/"
            self.metadata += f"submission_{number}:\n  :submitters:\n"
            for member in range(student.members):
                self.metadata += f'  - :name: "{name}"\n    :email: s{number}-{member}@example.edu\n'
        elif self.layout == "folders":
            prefix = f"{name} {number}/"
        elif self.layout == "archives":
            files = {f"{name} {number}.zip": zipped(files, is_from_mac=dice.random() < 0.5)}
        for path, content in files.items():
            free = prefix + path
            while free in self.files:
                free = free.replace(".html", " copy.html")
            self.files[free] = content

    def write(self, folder):
        """Write the files as an archive or a folder, and return its path."""
        if self.dice.random() < 0.6:
            (path := folder / "submissions.zip").write_bytes(zipped(self.files, is_from_mac=self.dice.random() < 0.5))
            return path
        for name, content in self.files.items():
            (file := folder / "submissions" / name).parent.mkdir(parents=True, exist_ok=True)
            file.write_bytes(content)
        return folder / "submissions"
