"""The C++, Go and Java starters: whole Rafts on them, their briefs, and the lines that a failure names."""

import json
import os
import re
import shutil
import subprocess
import tomllib

import pytest

from app.checking.own_raft.project_briefs import project_briefs
from app.checking.own_raft.typed_starters import TYPED_STARTERS, find_project
from app.cli import main
from tests.own_raft.test_rust_starter import (
    PROGRAMS,
    START,
    TIMED_SCRIPTS,
    broken_scripts,
    check_a_snapshot_is_written_once,
    edit,
    talk_to,
)
from tests.own_raft.test_starters import (
    JAVA,
    JAVAC,
    build,
    check_only_the_election_timer_is_missing,
    command_of,
    elects,
    new,
    skip_without_compiler,
)
from tests.run_cache import shared_by_processes
from tools.environment import ROOT

BRIEFS = ROOT / "own_raft/briefs"
RAFT = {"cpp": "raft.cpp", "go": "raft.go", "java": "raft/Raft.java"}
CPP_SNAPSHOT = """struct Snapshot {
    Index index = 0; Term term = 0; std::vector<ServerId> servers; std::string data;
    RECORD(Snapshot, index, term, servers, data)
};"""
SNAPSHOTS = {
    "cpp": [
        ("types.hpp", "struct Disk", f"{CPP_SNAPSHOT} struct Disk"),
        ("types.hpp", "RECORD(Disk,", "Snapshot snapshot; RECORD(Disk, snapshot,"),
        ("raft.hpp", "// Add", "Snapshot snapshot; std::set<ServerId> votes; std::map<ServerId, Index> next, match;//"),
    ],
    "go": [("types.go", "type Disk struct {", "type Disk struct {\nSnapshot Snapshot")],
    "java": [("raft/Disk.java", "log)", "log, Raft.Snapshot snapshot)")],
}
"""The changes to a starter's other files that the whole Rafts need."""
GO_PING = "type Ping struct { Term Term; Hops []Index }\nfunc (p Ping) GetTerm() Term { return p.Term }\n"
CPP_PING = "struct Ping { Term term; std::vector<int> hops; RECORD(Ping, term, hops) };"
ADDITIONS = {
    "cpp": [
        ("message.hpp", "using Message = std::variant<", f"{CPP_PING} using Message = std::variant<Ping, "),
        ("types.hpp", "Heartbeat }", "Heartbeat, CheckQuorum }"),
        ("types.hpp", '"heartbeat"}', '"heartbeat", "check_quorum"}'),
        ("raft.cpp", "(message,", '(message, [&](const Ping& m) { std::cout << "ping\\n"; effects.send(from, m); },'),
        ("raft.cpp", "(timer) {", "(timer) { case Timer::CheckQuorum: return effects.set_timer(timer, now);"),
    ],
    "go": [
        ("message.go", "var messageTypes = []Message{", GO_PING + "var messageTypes = []Message{Ping{},"),
        ("raft.go", "(type) {", '(type) { case Ping: fmt.Println("ping"); r.effects.Send(from, m)'),
        ("raft.go", "switch timer {", 'switch timer { case "check_quorum": r.effects.SetTimer(timer, Exactly(r.now))'),
    ],
    "java": [
        ("raft/Message.java", "term();", "term(); record Ping(long term, List<Integer> hops) implements Message {}"),
        ("raft/Timer.java", "HEARTBEAT", "HEARTBEAT, CHECK_QUORUM"),
        (
            "raft/Raft.java",
            "if (message",
            'if (message instanceof Ping m) { System.out.println("ping"); effects.send(from, m); } else if (message',
        ),
        ("raft/Raft.java", "(timer) {", "(timer) { case CHECK_QUORUM -> effects.setTimer(timer, now);"),
    ],
}
"""The changes that add a message, which is printed and sent back, and a timer."""


def edit_all(folder, changes):
    for name, old, replacement in changes:
        edit(folder / name, old, replacement)
    return folder


def write_raft(language, folder, source):
    """Replace the student's file. In C++, also declare its helpers."""
    (folder / RAFT[language]).write_text(source, encoding="utf-8")
    if language == "cpp":
        helpers = re.findall(r"(?m)^(\w.* )Raft::(?!on_)(.*?) \{", source)
        edit(folder / "raft.hpp", "private:", "private:" + "".join(f"{result}{rest};" for result, rest in helpers))


@pytest.fixture
def whole_raft(tmp_path_factory):
    """Return a function that provides the folder and the command of a whole Raft, built once in a run."""

    def build_once(language):
        folder = tmp_path_factory.mktemp(language)
        source = (PROGRAMS / RAFT[language].split("/")[-1]).read_text(encoding="utf-8")
        write_raft(language, edit_all(new(language, folder), SNAPSHOTS[language]), source)
        return folder, build(language, folder)

    return shared_by_processes(build_once, lambda language: language)


def line_at(language, folder, number):
    return (folder / RAFT[language]).read_text(encoding="utf-8").split("\n")[int(number) - 1].strip()


def check_any_text_survives_the_disk(command):
    log = [{"term": 1, "command": 'a "b" \\ <\n\t\x01 é 共识 🚀'}, {"term": 1}, {"term": 1, "servers": ["S1"]}]
    disk = json.loads(talk_to(command, {"start": START}, {"timer": "election"}).stdout.splitlines()[1])["write"]
    answer = talk_to(command, {"start": START | {"disk": disk | {"log": log}}}).stdout
    assert json.loads(answer)["log"] == {"from": 1, "entries": log}


def check_a_crash_names_its_line(language, folder, command):
    crashed = talk_to(command, {"start": START}, {"snapshot": {"index": 7, "data": "beyond the log"}})
    assert crashed.returncode != 0
    number = re.search(rf"[Rr]aft\.{language}:(\d+)", crashed.stderr)[1]
    assert re.search(r"state\.log\(\)[.[]", line_at(language, folder, number), re.IGNORECASE)
    assert "protocol" not in crashed.stderr
    if language == "cpp" and shutil.which("addr2line"):
        callers = [line_at(language, folder, each) for each in re.findall(r"(?m)^  at raft.cpp:(\d+)", crashed.stderr)]
        assert len(callers) > 1
        assert "term_at(index)" in callers[-1]


@pytest.mark.slow
@pytest.mark.parametrize("language", RAFT)
def test_a_raft_elects_a_leader_keeps_any_text_and_names_the_line_of_a_crash(language, whole_raft):
    folder, command = whole_raft(language)
    elects(command)
    check_any_text_survives_the_disk(command)
    check_a_crash_names_its_line(language, folder, command)


@pytest.mark.slow
@pytest.mark.parametrize("language", RAFT)
def test_a_failure_names_the_line(language, whole_raft, tmp_path, capsys):
    folder, _ = whole_raft(language)
    # The copy keeps its timestamps, so only the edited file is compiled again.
    shutil.copytree(folder, tmp_path, dirs_exist_ok=True)
    starter, path = TYPED_STARTERS[language], tmp_path / RAFT[language]
    unsaved = f"{starter.method('state', 'set_voted_for')}(from)"
    edit(path, re.search(r"\S*ote\(m\S*, from\)", path.read_text(encoding="utf-8"))[0], unsaved)
    assert (
        main(["test", "--check", "a-vote-in-a-known-term-is-saved", "--workers", "1", *build(language, tmp_path)]) == 1
    )
    out = capsys.readouterr().out
    number, function, code = re.search(rf"code +{RAFT[language]}:(\d+)  in (\w+): (.*)", out).groups()
    assert (function, code.rstrip(";")) == (starter.own_name("on_request_vote"), unsaved)
    assert line_at(language, tmp_path, number) == code
    assert f"{starter.public_name('vote_granted')}: true" in out
    assert '{"' not in out


@pytest.mark.slow
@pytest.mark.parametrize("language", RAFT)
@pytest.mark.ci_sample(*(f"1-{language}" for language in RAFT))
@TIMED_SCRIPTS
def test_a_whole_raft_passes_every_script(language, whole_raft, count):
    assert broken_scripts(whole_raft(language)[1], count=count) == []


@pytest.mark.slow
@pytest.mark.parametrize("language", RAFT)
def test_students_can_add_messages_timers_and_the_briefs_examples(language, tmp_path):
    source = (edit_all(new(language, tmp_path), ADDITIONS[language]) / RAFT[language]).read_text(encoding="utf-8")
    examples = re.findall(rf"(?s)```{language}\n(.*?)```", project_briefs(language)["en"])
    assert len(examples) == 4
    write_raft(language, tmp_path, source.replace("// Elections (5.2)", "".join(examples)))
    ping = {"type": "Ping", "term": 1, "hops": [2, 3]}
    inputs = {"start": START}, {"receive": {"from": "S2", "message": ping}}, {"timer": "check_quorum", "now": 7}
    done = talk_to(build(language, tmp_path), *inputs)
    _, echo, timer = map(json.loads, done.stdout.splitlines())
    assert (echo["send"], timer["timers"]) == ([{"to": "S2", "message": ping}], {"check_quorum": [7, 7]})
    assert done.stderr == "ping\n"


CHECKS = {
    "cpp": "make -s CXXFLAGS='-Og -Werror' my-raft test",
    "go": "gofmt -l . && go vet && go build && go test -vet=off .",
    "java": f"{JAVAC} -Xlint:all -Werror -d build Main.java && {' '.join(JAVA)} -ea -cp build test/RaftTest.java",
}
"""The commands that build a starter without tolerating warnings, and run its unit tests."""


@pytest.mark.slow
@pytest.mark.parametrize("language", RAFT)
def test_the_starter_has_no_warnings_passes_its_unit_tests_and_lacks_only_its_election_timer(language, tmp_path):
    skip_without_compiler(language)
    folder = new(language, tmp_path)
    assert subprocess.check_output(["sh", "-c", CHECKS[language]], cwd=folder, text=True).startswith("ok")
    check_only_the_election_timer_is_missing(command_of(language, folder))


LOST_FIELDS = {
    "cpp": ("types.hpp", "struct Disk {", "struct Disk { int extra;", "list_every_field_in_RECORD"),
    "go": ("types.go", "Disk struct {", "Disk struct { extra int", "Disk.extra cannot be sent or saved: begin"),
    "java": ("raft/Disk.java", "log)", "log, java.util.Optional<Long> extra)", "Long> cannot be sent or saved"),
}


@pytest.mark.slow
@pytest.mark.parametrize("language", RAFT)
def test_a_field_that_would_be_lost_is_an_error(language, tmp_path, capfd):
    *change, error = LOST_FIELDS[language]
    try:
        output = talk_to(build(language, edit_all(new(language, tmp_path), [change])), {"start": START}).stderr
    except subprocess.CalledProcessError:
        output = capfd.readouterr().err
    assert error in output


@pytest.mark.slow
def test_a_term_and_an_index_cannot_be_swapped_in_cpp(tmp_path, capfd):
    handler = "void Raft::on_snapshot(Index index, const std::string& data) {"
    swap = "raft.cpp", handler, handler + "state.set_last_included(state.current_term(), index);"
    with pytest.raises(subprocess.CalledProcessError):
        build("cpp", edit_all(new("cpp", tmp_path), [swap]))
    assert "Term" in capfd.readouterr().err


@pytest.mark.parametrize("tag", ["en", "zh-CN"])
@pytest.mark.parametrize("language", TYPED_STARTERS)
def test_the_briefs_use_only_the_starters_names(language, tag):
    def table(name):
        return tomllib.loads((BRIEFS / f"typed/{name}.toml").read_text(encoding="utf-8"))

    python, text = project_briefs("python")[tag], project_briefs(language)[tag]
    replaced = [*table("wording")[tag], *(f"`{code}`" for code in table(language)["code"])]
    assert [old for old in replaced if old not in python] == []
    other_case = r"`[a-z]+[A-Z]\w*" if language in ("cpp", "rust") else r"\b[a-z]+_[a-z]\w*"
    other_self = r"self\.(?!state|effects|config|leader_id|now)" if language == "rust" else r"\bself\.|`None"
    assert re.findall(rf'python|__init__|start\[|\{{"|\$|{other_case}|{other_self}', text) == []
    starter, folder = TYPED_STARTERS[language], ROOT / "own_raft/starters" / language
    source = "".join(path.read_text(encoding="utf-8") for pattern in starter.sources for path in folder.glob(pattern))
    used = re.findall(r"(?:\b(?:state|effects|config)\.|`(?=on[_A-Z]))(\w+)", text)
    assert set(used) <= set(re.findall(r"\w+", source))
    assert starter.start_timer in text
    assert "`PreVoteReply`" in text


@pytest.mark.parametrize(
    ("language", "command", "directory"),
    [
        ("cpp", "mine/my-raft", "."),
        ("go", "./my-raft", "mine"),
        ("go", "go run .", "mine"),
        ("java", f"/usr/bin/java -Xmx256m -cp mine/build{os.pathsep}lib.jar Main", "."),
        ("java", "java Main", "mine"),
        ("rust", "cargo run", "mine/src"),
    ],
)
def test_a_project_is_found_from_its_command(tmp_path, language, command, directory):
    folder = new(language, tmp_path / "mine")
    (folder / "my-raft").touch()
    (folder / "build").mkdir()
    assert find_project(command.split(), tmp_path / directory) == (folder, TYPED_STARTERS[language])
    assert find_project(["node", "raft.js"], folder) is None


@pytest.mark.parametrize(
    ("language", "line", "function"),
    [
        ("cpp", "Raft::Raft(const Config& config, const Disk& disk, Duration now)", "Raft"),
        ("cpp", "const Entry& Raft::entry_at(Index index) const { return at(index); }", "entry_at"),
        ("cpp", "    void persist() { effects.save(disk); }", "persist"),
        ("cpp", "    void on_timer(Timer timer);", None),
        ("cpp", "    std::vector<Entry> kept(log.begin(),", None),
        ("cpp", "    else if (granted) {", None),
        ("cpp", "    dispatch(message,", None),
        ("go", "func (r *Raft) onTimer(timer Timer) {", "onTimer"),
        ("java", "    Map<ServerId, Integer> matches(int index) {", "matches"),
        ("java", "    public Raft(Config config,", "Raft"),
        ("java", "        return termAt(index);", None),
        ("java", "                from, new RequestVoteReply(term, true));", None),
        ("java", "                term, lastIndex(),", None),
        ("java", "                index > lastIndex()", None),
    ],
)
def test_only_a_definition_begins_a_function(language, line, function):
    found = re.match(TYPED_STARTERS[language].definition, line)
    assert (found and found[1]) == function


def test_a_new_project_has_no_compiled_python(tmp_path, monkeypatch):
    installed = shutil.copytree(ROOT / "own_raft/starters/python", tmp_path / "starters/python")
    (installed / "__pycache__").mkdir(exist_ok=True)
    monkeypatch.setattr("app.common.data.data_folder", lambda _: tmp_path)
    names = {path.name for path in new("python", tmp_path / "mine").iterdir()}
    assert names == {"BRIEFS.md", "BRIEFS.zh-CN.md", "README.md", "my_raft.py", "protocol.py"}


@pytest.mark.slow
@pytest.mark.parametrize("language", RAFT)
def test_a_snapshot_is_written_once(whole_raft, language):
    check_a_snapshot_is_written_once(whole_raft(language)[1])
