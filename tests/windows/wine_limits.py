"""A plugin for pytest under Wine, which skips what Windows can run but Wine cannot."""

import re
import sys

import pytest


def pytest_configure():
    sys.addaudithook(_skip_deno)


def _skip_deno(event, arguments):
    if event == "subprocess.Popen" and re.search(r'\\deno(\.exe)?"? ', arguments[1]):
        pytest.skip("deno crashes under Wine 8")
