"""The code behind `make`. The runner needs only the standard library: `python3 -m tools COMMAND` works without make.

Read `__main__` first: it lists the commands.
"""

import sys

if sys.version_info < (3, 14):
    sys.exit("orbital-raft: Python 3.14 or newer is needed; this is " + sys.version.split()[0])
