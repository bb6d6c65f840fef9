"""*Earlier or later?*: the outcomes of a run when one of its actions happens at other moments.

Read `sweep` first. It takes one of the `subjects`, finds the `gaps` between the events near the action, and fills a
`row` of bands for each set of rules. Each moment is played as a `MovedRun`, and judged by `outcomes`.
"""
