"""The order of the tests for xdist's `worksteal` scheduler.

The scheduler gives each worker an equal slice of the list, and a worker that runs out takes tests from the end of
another's slice. In the order of the folders, all workers would finish with browser tests, which often wait for the
page and so leave processors idle.
"""


def arrange(items, workers):
    """Return the tests in an order that runs browser tests beside the others, and short tests last.

    Half of the workers begin with the browser tests, and the others with the checks and the files that
    contain slow tests. The first worker gets the slow browser tests, so the static site is built and started only once.
    """
    slow_files = {item.path for item in items if item.get_closest_marker("slow") or item.get_closest_marker("checks")}
    browser = [item for item in items if item.get_closest_marker("browser")]
    others = [item for item in items if not item.get_closest_marker("browser")]
    slow = [item for item in others if item.path in slow_files]
    # The type checker alone takes a minute, and would leave all other processors idle at the end.
    slow.sort(key=lambda item: not item.get_closest_marker("checks"))
    with_browser = max(1, workers // 2)
    # Without enough fast tests, the slow ones must fill the slices, or one worker would get all browser tests.
    fitting = len(items) * (workers - with_browser) // workers
    filling = slow[fitting:] + [item for item in others if item.path not in slow_files]
    # The longest tests come first, so that no worker still runs one when the others have finished.
    browser.sort(key=lambda item: item.path not in slow_files)
    beginnings = [*_split(browser, with_browser), *_split(slow[:fitting], workers - with_browser)]
    ordered = []
    for number, beginning in enumerate(beginnings, 1):
        ordered += beginning
        missing = max(0, len(items) * number // len(beginnings) - len(ordered))
        ordered += filling[:missing]
        del filling[:missing]
    return ordered


def _split(items, count):
    return [items[len(items) * part // count : len(items) * (part + 1) // count] for part in range(count)]
