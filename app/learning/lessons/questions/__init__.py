"""The kinds of question, each in a module with its parsing, judging and wording.

Read `base` first, and then `number` as an example. `registry` lists the kinds. Autograders import them without the
Markdown parser, so a kind imports `source` only for type checking.
"""
