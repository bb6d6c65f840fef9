"""The import of etcd's metrics into an offline page with charts.

Read `recording` first, which uses the others in this order: `formats` recognises the input, `scrapes` parses it,
`cluster` finds the members, `timing` decides what the times of their scrapes prove, and `points` computes their values.
Then `samples` prepares the charts, and `changes` the summary of the unusual `periods`.
"""
