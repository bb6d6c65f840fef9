"""What the gradebooks of Canvas and Moodle make of one student's scores, which are given oldest first.

This follows Canvas's `scores_controller.rb`, `gradebook_services.rb` and `result.rb`, and Moodle's
`gradebookservices.php` and `grade_item.php`. A score with `is_edit` is a teacher's. A column with `is_added` was
created by the tool, and one with `is_pass_fail` is displayed as Complete/Incomplete.
"""

from datetime import datetime

CANVAS_SUBMISSION = "https://canvas.instructure.com/lti/submission"
CANVAS_ERRORS = {
    # For a concluded course, and for a new column whose link is not an assignment's.
    404: '{"errors":[{"message":"The specified resource does not exist."}]}',
    # For a concluded course, if the feature flag `ags_improved_course_concluded_response_codes` is on.
    422: '{"errors":{"type":"unprocessable_entity","message":"This course has concluded."}}',
}


def is_new_submission(score):
    return not score.get("is_edit") and score.get(CANVAS_SUBMISSION, {}).get("new_submission", True)


def canvas_submitted_at(scores):
    """Return the time that Canvas's late policy uses. Only a new submission stores its time."""
    latest = [score for score in scores if is_new_submission(score)][-1]
    return datetime.fromisoformat(latest["submission"]["submittedAt"]).timestamp()


def reported_grade(product, column, scores):
    """Return the percentage in the results that a tool can read."""
    # Moodle keeps a teacher's edit as an override, but only in the column of an activity.
    edits = [score for score in scores if score.get("is_edit") and product == "moodle" and not column.get("is_added")]
    if not scores or (latest := (edits or scores)[-1])["scoreGiven"] is None:
        return None
    percent = 100 * latest["scoreGiven"] / latest["scoreMaximum"]
    return min(percent, 100) if product == "moodle" else percent


def shown_grade(product, column, scores):
    """Return the percentage that teachers and students see."""
    percent = reported_grade(product, column, scores)
    return 100 if percent and column.get("is_pass_fail") else percent
