"""Verdicts and explanations that are computed from a run.

Read `facts` first: it has the actions, majorities and durations that everything else must agree on. `stalls` says why a
cluster makes no progress, and `status` judges each position of a run. `reruns` repeats a run with one change,
`decisions` marks what a server has compared, `why` explains what happened, and `sweep` tries an action at other
moments. Each folder imports only those named before it. The long computations are generators, as `work` describes.
"""
