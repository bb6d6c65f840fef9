"""Write a golden data folder: a release is used in every way that stores something, and records what it shows.

    python -m tools.golden_data OUT.zip

Read `__main__` first: it lists the parts of the archive. `recorder` sends the requests and frames, and each other
module uses one part of the product. Nothing here writes to the journal directly.
"""
