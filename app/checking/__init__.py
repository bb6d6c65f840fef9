"""The test runner for students' Raft programs, and the check of client histories for linearizability.

Read `own_raft` first: it tests a student's implementation of Raft, and `histories` parses the client histories of
`check-history`.
"""
