"""Whether a cluster makes progress, why it does not, and what would help.

Read `answer` first. `trial` is the model of progress, which the predicates of scripts use too.
`valence` says what a run that is played by hand can still decide.
"""
