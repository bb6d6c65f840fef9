"""The decision of a step as the lab draws it: marks on the values that were compared, and labels that say how.

Read `find` first. It chooses the decision among a step's verdicts, whose clauses have supplied the marks. `places`
finds the marked values in the cluster on the screen.
"""
