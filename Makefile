# Each target is `python3 -m tools TARGET`, which works without make too. ARGS="..." goes on to the program that is started:
# make test ARGS="-k election"

# Prefer the version in .python-version, for which every package has a wheel.
PYTHON ?= $(shell for python in python$$(cat .python-version) python3 python; do \
	$$python -c 'import sys; sys.exit(sys.version_info < (3, 14))' 2>/dev/null && echo $$python && break; done)
ARGS ?=
TARGETS := run site test test-all test-windows check legibility mutate mutate-rafts explore-rules install compile try-image bench bench-lab bench-load compare-etcd frame-types manual translations screenshot lock upgrade clean

.PHONY: help $(TARGETS)

help: python
	@$(PYTHON) -m tools --help

$(TARGETS): python
	@$(PYTHON) -m tools $@ $(ARGS)

.PHONY: python
python:
	@test -n "$(PYTHON)" || { echo "orbital-raft: Python 3.14 or newer is needed, with pip" >&2; exit 1; }
