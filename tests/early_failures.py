"""A plugin that names each failure at once, because a run that times out never prints its summary."""

import pytest


class EarlyFailures:
    def __init__(self, config):
        self._config = config

    @pytest.hookimpl(trylast=True)
    def pytest_runtest_logreport(self, report):
        if report.failed and (terminal := self._config.pluginmanager.get_plugin("terminalreporter")):
            reason = getattr(getattr(report.longrepr, "reprcrash", None), "message", "").partition("\n")[0]
            terminal.write_line(f"\nFailure in the {report.when} of {report.nodeid}: {reason[:300]}")


def pytest_configure(config):
    if not hasattr(config, "workerinput"):
        config.pluginmanager.register(EarlyFailures(config))
