"""Small models of the gradebooks of Canvas and Moodle, which export a file and import ours.

They follow Canvas's `gradebook_importer.rb` and `gradebook_exporter.rb`, and Moodle's `load_data.php`. A file that the
platform would refuse raises AssertionError.
"""

import csv
import io
import re
from dataclasses import dataclass, field

from app.teaching.roster_files.people import Person


def text_of(rows, delimiter=","):
    out = io.StringIO()
    csv.writer(out, delimiter=delimiter).writerows(rows)
    return out.getvalue()


@dataclass
class Platform:
    """`items` has the title and maximum of each assignment by ID. `grades` and `feedback` are by student and ID."""

    students: list[Person]
    items: dict[int, tuple[str, float]]
    grades: dict = field(default_factory=dict)
    feedback: dict = field(default_factory=dict)
    unassigned: set = field(default_factory=set)
    decimal_mark: str = "."

    def number(self, value):
        return value if isinstance(value, str) else f"{value:.2f}".replace(".", self.decimal_mark)

    def store(self, student, item, grade):
        if grade is None:
            self.grades.pop((student, item), None)
        else:
            self.grades[student, item] = grade


class Canvas(Platform):
    form = "canvas-csv"

    def export(self, split_names=False):
        def name(student):
            first, _, last = student.name.partition(" ")
            return [last, first] if split_names else [f"{last}, {first}"]

        def cell(*key):
            return "N/A" if key in self.unassigned else self.number(self.grades.get(key, ""))

        names = ["LastName", "FirstName"] if split_names else ["Student"]
        titles = [f"{title} ({item})" for item, (title, _) in self.items.items()]
        blank = [""] * (len(names) + 3)
        rows = [
            [*names, "ID", "SIS User ID", "SIS Login ID", "Section", *titles, "Final Score"],
            ["", *blank, *("Manual Posting" for _ in titles), ""],
            ["    Points Possible", *blank, *(self.number(most) for _, most in self.items.values()), "(read only)"],
        ]
        for each in self.students:
            cells = (cell(each, item) for item in self.items)
            rows.append([*name(each), each.canvas_id, each.id, each.login, "A", *cells, self.number(50)])
        return text_of(rows, ";" if self.decimal_mark == "," else ",")

    def load(self, text):
        """Import a file. A row that matches nobody is dropped, as by a teacher who is asked about it."""
        # The byte order mark stays in the first title, which is compared exactly only for split names.
        header, *rows = csv.reader(io.StringIO(text))
        start = 6 if header[:2] == ["LastName", "FirstName"] else 5
        assert "Student" in header[0] or start == 6
        assert header[start - 4 : start] == ["ID", "SIS User ID", "SIS Login ID", "Section"]
        possible = next(row for row in rows if "Points Possible" in row[0])
        items = [self._item(*each) for each in zip(header[start:], possible[start:], strict=True)]
        for row in rows:
            if row is not possible and (student := self._student(row[0], *row[start - 4 : start - 1])):
                for item, cell in zip(items, row[start:], strict=True):
                    if (student, item) not in self.unassigned:
                        self.store(student, item, cell if cell == "EX" else float(cell) if cell else None)

    def _item(self, title, possible):
        if (number := re.search(r"\((\d+)\)$", title)) and int(number[1]) in self.items:
            return int(number[1])
        item = next((item for item, (name, _) in self.items.items() if name == title), max(self.items) + 1)
        self.items.setdefault(item, (title, float(possible)))
        return item

    def _student(self, name, *identifiers):
        for kind, value in (*zip(("canvas_id", "id", "login"), identifiers, strict=True), ("name", name)):
            if value and (found := [each for each in self.students if getattr(each, kind) == value]):
                return found[0]
        return None


@dataclass
class Moodle(Platform):
    """`changed_at` is when a teacher last entered a grade."""

    form = "moodle-csv"
    DOWNLOADED = "Last downloaded from this course"
    now: int = 1_800_000_000
    changed_at: int = 0

    def export(self, feedback=True):
        shown = ("Real", "Feedback") if feedback else ("Real",)
        titles = [f"Assignment: {title} ({each})" for title, _ in self.items.values() for each in shown]
        rows = [
            ["First name", "Last name", "ID number", "Email address", *titles, "Course total (Real)", self.DOWNLOADED]
        ]
        for each in self.students:
            pairs = [
                (self.number(self.grades.get((each, item), "-")), self.feedback.get((each, item), ""))
                for item in self.items
            ]
            cells = [cell for pair in pairs for cell in pair[: len(shown)]]
            rows.append([*each.name.split(), each.id, each.email, *cells, "-", self.now])
        return text_of(rows)

    def load(self, text):
        """Import a file, with its first identifier mapped to the user, and every other column to its grade item."""
        header, *rows = csv.reader(io.StringIO(text.removeprefix("\ufeff")))
        kinds = {"Username": "login", "ID number": "id", "Email address": "email"}
        identifier, student = next(title for title in header if title in kinds), None
        for row in rows:
            cells = dict(zip(header, row, strict=True))
            assert int(cells.get(self.DOWNLOADED, self.now)) >= self.changed_at, "the file is older than a grade"
            # A row without the identifier goes to the student above it.
            if cells[identifier]:
                (student,) = (each for each in self.students if getattr(each, kinds[identifier]) == cells[identifier])
            item = None
            for title, cell in cells.items():
                name = re.sub(r"^Assignment: | \((Real|[Ff]eedback)\)$", "", title)
                item = next((each for each, (known, _) in self.items.items() if known == name), item)
                if "feedback" in title.lower():
                    self.feedback[student, item] = cell
                elif item is not None and title != self.DOWNLOADED:
                    grade = None if cell in ("", "-") else float(cell)
                    assert grade is None or grade <= self.items[item][1], "a grade is above the maximum"
                    self.store(student, item, grade)
