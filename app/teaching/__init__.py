"""People, assignments and grades, with their routes.

Read `roster` first: it is the base of `lectures` and of `homework`. `courses` gives them, and the other
kinds of assignment, one roster and one gradebook, and `lti` connects a course to a learning platform. `grading` scores
traces and writes grade files, `autograders` packages it for Gradescope, and `class_lists` reads lists of students.
`drafts` turns the editor's form into a lesson. `routes` serves all of them with the services of a `context`.
"""
