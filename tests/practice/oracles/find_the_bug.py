"""Running the code instead of trusting its annotations. test_listings.py shows that Rust behaves like Python."""

from dataclasses import replace

from tests.practice.listing_runs import expected_results, run_python


def confirm(problem):
    listing, answer, code = problem.listing, problem.solution["answer"], problem.picture.code
    assert 10 <= len(code) <= 25
    assert [line.text for line in listing.lines()] == list(code)
    is_raft = run_python(replace(listing, language="python")) == expected_results(listing.handler, "")
    accepted = [number for number in problem.fields[0].numbers if problem.is_correct({"answer": number})]
    if problem.fields[0].no_line is None:
        assert is_raft
        assert {number for number, text in enumerate(code, 1) if "last_log_" in text} <= set(accepted)
        assert not any("vote" in code[number - 1] for number in accepted)
        return
    assert is_raft == (answer == 0) == (not accepted)
    # The lines that are not accepted must all be part of a correct handler.
    fixed = iter(line.text for line in replace(listing, fault=None).lines())
    assert all(text in fixed for number, text in enumerate(code, 1) if number not in accepted and text.strip() != "}")
