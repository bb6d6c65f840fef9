"""Several identical servers that share one PostgreSQL database. Importing a module needs the extra `postgres`.

A *resource* is a room, a lecture, homework or a course, named like its journal stream. Resources form trees: a course
has lectures and homework, and these have rooms. One server at a time holds the lease on a tree, keeps it in memory, and
is its only writer. `application` sends each request to that server, and takes over the lease if there is none.
`balancing` moves trees to the server with the least load.

Read `application` first.
"""
