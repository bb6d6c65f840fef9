"""The recorder of a release's test data. It uses every feature that stores something, and saves the expected results.

    python -m tools.golden_data OUT.zip

Read `__main__` first: it lists the parts of the archive. `recorder` sends the requests and frames, and each other
module uses one part of the product. Nothing here writes to the journal directly.
"""
