"""The `transcript` fixture, which compares the English that a test collects with an `.expected` file.

The file of `test_x.py` is `test_x.expected`, with a section for each case. It is compared after the test's own
assertions have passed. Two options rewrite it, and run only the tests with a transcript:

- `--reword` accepts new words, and fails if the facts of a line have changed. The facts of a phrase are its key and its
  values, which are written after it. Those of other text are its numbers and names in their order, such as 5.2, S1,
  commit_backing, 'term' and --members.
- `--rerecord` accepts everything. Use it for a new test, or after an intended change of behavior.
"""

import re

import pytest

from raft_core.phrase import Phrase, Phrases

HEADING = "=== "
BEFORE_FACTS = "\t# "
NUMBER_OR_NAME = re.compile(r"\w*[\d_]\w*(?:\.\d\w*)*|(?<!\w)'[^' ]+'|--\w[\w-]*")
LIST_KEYS = (Phrases.and_last.key, Phrases.and_more.key)
CASES = pytest.StashKey[list[str]]()


class Transcript:
    """The lines that a test has collected. Setting `file` compares them with a whole file instead of a section."""

    def __init__(self):
        self.lines = []
        self.file = None

    def add(self, *texts):
        """Add phrases, or other text with any number of lines."""
        for text in texts:
            if isinstance(text, Phrase) and text.key:
                self.lines += f"{text}{BEFORE_FACTS}{format_facts(text)}".split("\n")
            else:
                self.lines += text.removesuffix("\n").split("\n")


def format_facts(value):
    """Format a phrase, or one of its values, without its English."""
    if isinstance(value, Phrase) and value.key in LIST_KEYS:
        return "+".join(map(format_facts, value.values.values()))
    if isinstance(value, Phrase) and value.english:
        values = ", ".join(f"{name}={format_facts(each)}" for name, each in sorted(value.values.items()))
        return f"{value.key}({values})" if values else value.key
    is_prose = " " in str(value) and re.search(r"[a-z]{4}", value)
    return " ".join(find_numbers_and_names(value)) if is_prose else str(value)


def find_numbers_and_names(text):
    return list(dict.fromkeys(NUMBER_OR_NAME.findall(text)))


def read_facts(line):
    return line.partition(BEFORE_FACTS)[2] or find_numbers_and_names(line)


def read_sections(path):
    """Return the lines of each section by name. Those before the first heading have the name ""."""
    text = path.read_text(encoding="utf-8") if path.exists() else ""
    parts = ["", *re.split(rf"(?m)^{HEADING}(test_.*)\n", text)]
    return {name: part.split("\n")[:-1] for name, part in zip(parts[::2], parts[1::2], strict=True) if part or name}


def write_sections(path, sections):
    lines = [line for name, own in sections.items() for line in ([HEADING + name, *own] if name else own)]
    path.write_text("".join(f"{line}\n" for line in lines), encoding="utf-8", newline="\n")


def compare(lines, path, case, cases, option):
    """Compare lines with the section of one of a file's cases, or rewrite it as far as the options allow."""
    __tracebackhide__ = True
    sections = read_sections(path)
    if not option.rerecord:
        assert case in sections, f"{path.name} lacks this test: add it with --rerecord"
        assert sections.keys() <= set(cases), f"{path.name} has a test that is gone: remove it with --rerecord"
        facts, expected = (list(map(read_facts, each)) for each in (lines, sections[case]))
        assert facts == expected, f"the facts differ from {path.name}. If that is intended, use --rerecord"
    if option.rerecord or option.reword:
        sections[case] = lines
        write_sections(path, {name: sections[name] for name in cases if name in sections})
    assert lines == sections[case], f"the words differ from {path.name}. If that is intended, use --reword"


@pytest.fixture
def transcript():
    return Transcript()


def pytest_addoption(parser):
    parser.addoption("--reword", action="store_true", help="rewrite the .expected files where only words have changed")
    parser.addoption("--rerecord", action="store_true", help="rewrite the .expected files, even where facts differ")


@pytest.hookimpl(wrapper=True)
def pytest_cmdline_main(config):
    """Select the tests with a transcript for rewriting, and run them serially because they share files."""
    if config.option.reword or config.option.rerecord:
        config.option.markexpr = "transcript"
        config.option.numprocesses = 0
    return (yield)


@pytest.hookimpl(wrapper=True)
def pytest_make_collect_report(collector):
    """Mark and list all cases of a file that have a transcript, before some of them are selected."""
    report = yield
    items = [item for item in report.result if "transcript" in getattr(item, "fixturenames", ())]
    for item in items:
        item.add_marker("transcript")
    collector.stash[CASES] = [item.name for item in items]
    return report


@pytest.hookimpl(wrapper=True)
def pytest_runtest_call(item):
    __tracebackhide__ = True
    result = yield
    if isinstance(transcript := item.funcargs.get("transcript"), Transcript):
        section = item.path.with_suffix(".expected"), item.name, item.parent.stash[CASES]
        compare(transcript.lines, *((transcript.file, "", [""]) if transcript.file else section), item.config.option)
    return result
