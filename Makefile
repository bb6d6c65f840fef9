# Each target is `python3 -m tools TARGET`, which works without make too. ARGS="..." goes on to the program that is started:
# make test ARGS="-k election"

# Prefer the distribution's Python if it has pip. Its optimized build runs the simulator about a fifth faster than one from pyenv.
SYSTEM_PYTHON = $(shell /usr/bin/python3 -c 'import pip' 2>/dev/null && echo /usr/bin/python3)
PYTHON ?= $(shell for python in $(SYSTEM_PYTHON) python3 python3.14 python3.13 python3.12 python3.11 python; do \
	$$python -c 'import sys; sys.exit(sys.version_info < (3, 11))' 2>/dev/null && echo $$python && break; done)
ARGS ?=
TARGETS := run site test test-all test-windows check legibility mutate mutate-rafts explore-rules install compile try-image bench bench-lab bench-load compare-etcd frame-types manual translations screenshot lock upgrade clean

.PHONY: help $(TARGETS)

help: python
	@$(PYTHON) -m tools --help

$(TARGETS): python
	@$(PYTHON) -m tools $@ $(ARGS)

.PHONY: python
python:
	@test -n "$(PYTHON)" || { echo "orbital-raft: Python 3.11 or newer is needed, with pip" >&2; exit 1; }
