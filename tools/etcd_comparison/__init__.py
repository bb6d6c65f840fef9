"""`make compare-etcd`: cause the same incidents in a real etcd and in the simulator, and compare their metrics.

Read `incidents` first. `real` records a cluster on loopback, and `conclusions` reads it and the simulator's run.
"""
