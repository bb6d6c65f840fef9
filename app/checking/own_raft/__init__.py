"""Testing of students' own Raft programs: processes, stages and failure reports. See docs/students/your-own-raft.md.

Read `running` first: it runs each `stage` against a program. `trial` runs the scripts and schedules in `processes`,
each script as an `attempt` that proves its `situation`. `verdict` explains a failure, and `console` and `report` write
the results. In a student's folder, `projects` builds the program, `first_failure` runs it, and `summary` writes less.
"""
