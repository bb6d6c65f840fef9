"""Partitioned clusters for `after-the-partition`: their runs, which entries survive, and their picture.

Read `split` first: it runs a partition. `fates` says which entries survive it, and `form` draws it.
"""
