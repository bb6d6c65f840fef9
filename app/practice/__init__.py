"""Practice problems as a service, independent of HTTP.

`service.Practice` poses and judges problems in worker processes, which run the functions in `jobs`. `documents` has
the JSON that students receive. For graded practice, `seeds` derives problems that a student cannot choose, `attempts`
records what happened, and `mastery` evaluates those records:

    key = secret_key(signer, scope="course-7", student="ada", type_name="who-can-win", level=2, counter=0)
    problem = await practice.pose(key)
    attempt = Attempt.of(key, await practice.judge(key, [Answer(problem["digest"], response)]), at_s=now)

This module imports nothing, so that a worker process starts quickly.
"""
