"""The handbook, with one short page for each idea, and the lessons' chapters.

Read `model` first: it has the pages, questions and runs, and `load` reads them from `lessons/handbook`. `chapters`
reads the longer texts beside the lessons, and `drawings` lists the drawings of their arguments. `search` lists all
these texts, and `wordings` has other ways to ask for them. `runs` finds the step at which a rule decides, and
`election_times` is the experiment on the page about timeouts.
"""
