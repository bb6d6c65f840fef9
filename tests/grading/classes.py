"""Random classes, whose students hand in saved work in the ways that people and platforms name and pack files."""

import io
import json
import unicodedata
import zipfile
from dataclasses import dataclass, field, replace
from functools import cache
from itertools import count
from random import Random

from app.common.languages import ENGLISH
from app.lab.offline.page import standalone_page
from app.lab.offline.saved_work import pack_work
from app.learning.lesson_tools.trial import right
from app.learning.practice.documents import part_document
from app.learning.practice.jobs import PartResponse
from app.learning.practice.saved_attempts import SavedAttempt
from app.teaching.grading.attempts import exercises_by_scenario
from app.teaching.grading.judge import Grader
from app.teaching.grading.sources import take_inventory
from app.teaching.grading.submissions import Submissions
from app.teaching.grading.work import grade_one
from app.teaching.roster_files.people import Person
from raft_core.practice import ProblemKey, for_challenge, pose
from tests.grading.sessions import FIRST, KEY, LESSON, assignment, changed, graded, session, signed, wrong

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
    "orbital-raft-{number}-main",
    "raft_2027_11_14_final",
    "raft_20271114_153000_x",
    "cs_452_{number}_{first}",
    "cs_{number}_1_{first}",
    "team_{number}_4711_901_x",
    "team{number}",
    "{number}",
    "hw_1_2_{name}",
    "lab_3_{number}_work",
    "Ann Lee_7_assignsubmission_file_work",
    "leeann_11_900_work",
    "anon_x1_900_work",
    "submission_1",
    "class-work",
)
WORDS = ("{first}", "{name}", "{number}", "1", "2", "452", "2027", "cs", "hw", "LATE", "team", "an-election", "(2)")
WORK = {((FIRST, right),): 15, ((FIRST, wrong),): 11, (("split-votes", right),): 19}
WORK[(FIRST, wrong), ("split-votes", right)] = 30
ARRANGEMENTS = {
    "canvas": "canvas",
    "anonymous canvas": "canvas",
    "canvas groups": "canvas",
    "moodle": "moodle",
    "flat moodle": "moodle",
    "gradescope": "gradescope",
    "folders": "folders",
    "archives": "folders",
    "loose": "files",
    "loose, named alike": "files",
    "sections": "files",
}
"""The ways in which an instructor gets the files, each with the layout that they would choose."""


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

    @property
    def listed(self):
        """The student's row in Canvas's gradebook."""
        return Person(", ".join(reversed(self.name.split())), f"S{self.number}", canvas_id=str(self.number))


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


def saved_page(name, traces, browser="", attempts=(), key=None, homework=()):
    """Return a file like those of Save my work. Those of version 0.10.0 have no `browser`, and may have no name."""
    page = _template().replace("@name@", name.replace("'", "&#39;")).replace("@browser@", browser)
    return page.replace("@recording@", pack_work(name, browser, traces, attempts, key, homework))


def signed_page(name, traces, attempts=(), browser=""):
    """Return the file of a student who has done everything on the server."""
    chain = []
    for each in attempts:
        earlier = [one.signature for one in chain if one.scenario == each.scenario]
        chain.append(replace(each, previous=earlier[-1] if earlier else "").signed(KEY))
    return saved_page(name, [signed(each).decode() for each in traces], browser, chain, KEY)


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
    """Return an unsigned attempt. It always claims to be correct."""
    exercise, answers = EXERCISES[scenario], []
    key = ProblemKey(exercise.type, exercise.level, 1_000 * seed)
    part = pose(key := for_challenge(key, exercise.topic) if exercise.topic else key)
    while part is not None:
        answers.append(PartResponse(part_document(part)["digest"], respond(part, None)))
        part = part.judge(answers[-1].response).next_part
    return SavedAttempt(scenario, key, tuple(answers), correct=True, at_s=seed)


class _UnflaggedEntry(zipfile.ZipInfo):
    """An entry as macOS writes it: in UTF-8 with separate accents, and without the flag that says so."""

    def _encodeFilenameFlags(self):  # noqa: N802 - overrides zipfile's
        return unicodedata.normalize("NFD", self.filename).encode(), 0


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
        self.arrangement, self.layout = list(ARRANGEMENTS.items())[seed % len(ARRANGEMENTS)]
        names = self.dice.sample(NAMES, self.dice.randint(2, 6))
        self.students = [Student(number, name) for number, name in enumerate(names, 11)]
        self.files, self.metadata = {}, ""
        self.pattern = self._draw_pattern() if self.arrangement == "loose, named alike" else ""
        # In most classes, everybody follows the instructions.
        self.mistakes = self.dice.choice([0, 0, 0.3, 1])
        for student in self.students:
            self._hand_in(student, self._work(student))
        if self.metadata:
            self.files["submission_metadata.yml"] = self.metadata.encode()
        top = self.dice.choice(["", "", "", "week 3/", "raft_1_2_class/", "submission_7/Übung/"])
        self.files = {top + path: content for path, content in self.files.items()}

    def _draw_pattern(self):
        dice = self.dice
        if dice.random() < 0.6:
            return dice.choice(FILE_NAMES)
        return dice.choice("___- ").join(dice.choices(WORDS, k=dice.randint(1, 5)))

    def _draw_name(self, student):
        first = student.name.split()[0].lower()
        return (self.pattern or self._draw_pattern()).format(name=student.name, first=first, number=student.number)

    def _work(self, student):
        """Return a student's files. One who hands in again has saved the earlier runs too."""
        dice = self.dice
        runs, student.points = dice.choice(list(WORK.items()))
        traces = [trace(f"{student.number}-{at}", *run) for at, run in enumerate(runs)]
        student.rooms = {f"{student.number}-{at}" for at in range(len(runs))}
        name, browser = student.name, f"b{student.number}"
        if dice.random() < self.mistakes:
            name, browser = dice.choice([(name, ""), ("", ""), (None, None), (None, None)])
        if name is None:
            return {
                f"{self._draw_name(student)}{'-2' * at}.trace.jsonl": each.encode() for at, each in enumerate(traces)
            }
        versions = [traces[:1], traces] if dice.random() < 0.3 else [traces]
        pages = [saved_page(name, each, browser) for each in versions]
        if dice.random() < 0.1:
            student.is_damaged, student.points = True, 0
            pages = [pages[0][: dice.randrange(2_000, len(pages[0]) - 200)]]
        stem, encoding = self._draw_name(student), dice.choice(["utf-8", "utf-8", "utf-8-sig", "utf-16"])
        return {f"{stem}{f' ({at})' if at else ''}.html": page.encode(encoding) for at, page in enumerate(pages)}

    def _hand_in(self, student, files):
        dice, name, number, arrangement = self.dice, student.name, student.number, self.arrangement
        if self.layout != "files" and arrangement != "archives" and dice.random() < 0.3:
            inside = dice.choice(["", "work/", "Ben Stone_7_assignsubmission_file/"])
            files = {"submission_1.zip": zipped({inside + path: each for path, each in files.items()})}
        prefix = ""
        if self.layout == "canvas":
            student.is_late = dice.random() < 0.3
            late, squeezed = "LATE_" * student.is_late, "".join(reversed(name.lower().replace("'", "").split()))
            # A group's number is the ID of some other student.
            owner = f"team_{11 + (number - 10) % len(self.students)}" if "groups" in arrangement else squeezed
            prefix = f"{late}anon_x{number}" if "anonymous" in arrangement else f"{owner}_{late}{number}"
            files = {f"_{next(self.numbers)}_{path}": each for path, each in files.items()}
        elif self.layout == "moodle":
            owner = "Default group" if number == 12 and dice.random() < 0.3 else f"{name}_{number}"
            prefix = f"{owner}_assignsubmission_file{'/' if arrangement == 'moodle' else '_'}"
        elif self.layout == "gradescope":
            student.members, prefix = dice.choice([1, 1, 2]), f"submission_{number}/"
            self.metadata += f"submission_{number}:\n  :submitters:\n"
            for member in range(student.members):
                self.metadata += f'  - :name: "{name}"\n    :email: s{number}-{member}@example.edu\n'
        elif arrangement == "folders":
            prefix = f"{name} {number}/"
        elif arrangement == "archives":
            files = {f"{name} {number}.zip": zipped(files, is_from_mac=dice.random() < 0.5)}
        elif arrangement == "sections":
            prefix = f"section {number % 2}/"
        for path, content in files.items():
            free, copies = prefix + path, count(2)
            while free in self.files:
                stem, dot, ending = (prefix + path).rpartition(".")
                free = f"{stem} ({next(copies)}){dot}{ending}"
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
