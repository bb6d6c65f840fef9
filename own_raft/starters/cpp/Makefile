CXXFLAGS ?= -O1
# With these assertions, an index outside a vector stops the program instead of reading other memory.
ASSERTIONS = -D_GLIBCXX_ASSERTIONS -D_LIBCPP_HARDENING_MODE=_LIBCPP_HARDENING_MODE_FAST
# -g1 records only line numbers, for the call stack of a crash.
COMPILE = $(CXX) -std=c++20 -Wall -g1 $(ASSERTIONS) $(CXXFLAGS)
OBJECTS = $(patsubst %.cpp,build/%.o,$(filter-out main.cpp,$(wildcard *.cpp)))

my-raft: $(OBJECTS) build/main.o
	$(COMPILE) -o $@ $^

test: $(OBJECTS) build/tests/raft_test.o
	$(COMPILE) -o build/raft_test $^
	build/raft_test

build/%.o: %.cpp $(wildcard *.hpp *.h protocol/*.hpp)
	@mkdir -p $(@D)
	$(COMPILE) -c -o $@ $<

clean:
	rm -rf my-raft build

.PHONY: test clean
