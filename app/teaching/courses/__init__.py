"""Courses: staff, one roster, assignments with their deadlines and late penalties, and one gradebook.

Read `course` first: it is the state of a course, computed from its journal stream. `kind` is the interface that each
kind of assignment implements. `grades` stores what the kinds compute, and `registry` holds the courses of the server.
"""
