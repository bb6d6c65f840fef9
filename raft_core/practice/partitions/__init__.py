"""Partitioned clusters for `after-the-partition`: their runs, the fates of their entries, and their picture."""
