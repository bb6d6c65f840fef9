"""The import of etcd's metrics, for the dashboard.

Read `recording` first, which uses the others: `formats` recognises the input, `scrapes` parses it, `samples` computes
the charts' values, and `changes` summarises them.
"""
