"""The command as `python -m app.cli`. Unlike a running `orbital-raft.exe`, this does not block an installer."""

import sys

from app.cli import main

if __name__ == "__main__":
    sys.exit(main())
