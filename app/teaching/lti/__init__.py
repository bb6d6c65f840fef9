"""The lab as an LTI 1.3 tool for learning platforms such as Canvas and Moodle: launches, rosters and grades.

The protocol: `platforms` are the registrations, `login` and `launch` verify a user, and `services` calls a platform.
The courses: `connections` ties a platform's context to a course, `links` turns each resource link into an assignment,
`roster_sync` imports the roster, and `grade_sync` sends the final grades back.

PyJWT checks the tokens, and the rest is a few claims. PyLTI1p3, the usual library, has had no release since 2022.

Read `launch` first.
"""
