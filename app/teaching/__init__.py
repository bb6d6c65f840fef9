"""Lectures, homework, courses, rosters and grades, with their routes for staff and students.

Read `sessions` first: it is the base of `lectures` and `homework`. `courses` gives them, and the other kinds of
assignment, one `roster` and one gradebook, and `lti` connects a course to a learning platform. They store their changes
in an `event_log`, and `auth` has their tokens and throttles. `grading` scores traces and writes grade files, and
`autograders` packages it for Gradescope. `roster_files` reads lists of students, and `drafts` turns the editor's form
into a lesson. `routes` serves all of them with the services of a `context`.
"""
