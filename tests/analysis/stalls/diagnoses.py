"""Functions that diagnose the end of a run and find the sentences of a diagnosis."""

import re
from pathlib import Path

from raft_core.analysis.stalls.answer import Diagnosis, diagnose
from raft_core.analysis.stalls.texts import Stalls
from raft_core.script.stalls import format_diagnosis
from tests.analysis.why.random_runs import play
from tests.phrases import list_keys, list_values

CASES = Path(__file__).parents[2] / "cases" / "stalls"


def read_case(name):
    return (CASES / f"{name}.raft").read_text(encoding="utf-8")


def diagnose_end(session):
    return diagnose(session, session.main, session.main.last_position)


def diagnose_script(script):
    return diagnose_end(play(script))


def list_cures(diagnosis):
    return [cure.script for cure in diagnosis.cures]


def find_sentences(diagnosis, text):
    """Return the sentences that are or contain a text. There must be some, and they must be printed."""
    sentences = [*diagnosis.summary, *diagnosis.caveats]
    sentences += [each.says for each in (*diagnosis.chances, *diagnosis.cures)]
    for attempt in diagnosis.attempts:
        sentences += [attempt.says, *(response.says for response in attempt.responses), *attempt.notes]
    found = [says for says in dict.fromkeys(sentences) if text.key in list_keys(says)]
    printed = "\n".join(format_diagnosis(diagnosis))
    assert found, printed
    assert all(says in printed for says in found)
    return found


def name_removed(diagnosis):
    """Return the names of the servers that the summary calls removed."""
    summary = diagnosis.summary
    names = list_values(Stalls.removed, "server", *summary) + list_values(Stalls.all_removed, "servers", *summary)
    return " ".join(names)


def list_explanations(transcript):
    """Return the first line of each diagnosis in a script's transcript."""
    questions = [next(format_diagnosis(Diagnosis(True, (), behind=behind))) for behind in ((), (1,))]
    return [line for line in transcript if any(question in line for question in questions)]


def list_advice(transcript):
    """Return the scripts of the cures in a script's transcript."""
    return [found[1] for line in transcript if (found := re.search(r"^ .* \[(.*)\]$", line))]
