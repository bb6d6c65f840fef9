"""`make compare-etcd`: cause the same incidents in a real etcd and in the simulator, and compare their metrics.

Read `incidents` first. `real` runs a cluster on loopback, `collectors` records it with the manual's recipes, and
`conclusions` reads the recordings and the simulator's run.
"""
