"""The problems of `on-call`: a cluster with a hidden fault, a user's complaint, and what an operator can do about it.

Everything is judged from the samples that the dashboard shows. An action is accepted if the complaint is gone when the
run continues, so most faults have several cures. `incidents` has the problems of the generators 1 to 4.

Read `causes` first, and then `symptoms`, `actions` and `problem`.
"""
