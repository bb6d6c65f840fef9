"""The HTTP and WebSocket routes of lectures, homework, courses and learning platforms.

Read `requests` first: it parses bodies and authorizes instructors for the subpackages `lectures`, `homework`, `courses`
and `lti`.
"""
