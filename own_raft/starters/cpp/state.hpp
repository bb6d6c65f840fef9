// The part of a server's state that the tests check.
#pragma once

#include <utility>

#include "protocol/source_lines.hpp"
#include "types.hpp"

// The variables of Figure 2 that the tests read after each handler.
//
// A setter changes only its own variable, and saves nothing. It also records the line that called it, so that a failed
// test can name that line. Leave out the argument `caller`.
class State {
public:
    // Creates the state of a follower that has no snapshot, and has committed nothing.
    State(Term term, std::optional<ServerId> voted_for, std::vector<Entry> log, Caller caller = Caller::current()) {
        set_current_term(term, caller);
        set_voted_for(voted_for, caller);
        mutable_log(caller) = std::move(log);
    }

    Role role() const { return role_; }
    Term current_term() const { return current_term_; }
    std::optional<ServerId> voted_for() const { return voted_for_; }
    Index commit_index() const { return commit_index_; }

    // Returns the entries after the snapshot. Without a snapshot, log()[0] has index 1.
    const std::vector<Entry>& log(Caller caller = Caller::current()) const {
        protocol::last_caller = caller;
        return log_;
    }

    // Returns the index of the last entry that the snapshot replaces, or 0 without a snapshot.
    Index last_included_index() const { return last_included_index_; }

    // Returns the term of the last entry that the snapshot replaces, or 0 without a snapshot.
    Term last_included_term() const { return last_included_term_; }

    void set_role(Role role, Caller caller = Caller::current()) {
        lines_.record("role", caller);
        role_ = role;
    }

    void set_current_term(Term term, Caller caller = Caller::current()) {
        lines_.record("term", caller);
        current_term_ = term;
    }

    void set_voted_for(std::optional<ServerId> candidate, Caller caller = Caller::current()) {
        lines_.record("vote", caller);
        voted_for_ = candidate;
    }

    // Returns the log for a change, as in mutable_log().push_back(entry).
    std::vector<Entry>& mutable_log(Caller caller = Caller::current()) {
        lines_.record("log", caller);
        return log_;
    }

    void set_commit_index(Index index, Caller caller = Caller::current()) {
        lines_.record("commit", caller);
        commit_index_ = index;
    }

    // Sets the last entry that the snapshot replaces. You have to shorten the log yourself.
    void set_last_included(Index index, Term term, Caller caller = Caller::current()) {
        lines_.record("snapshot", caller);
        last_included_index_ = index;
        last_included_term_ = term;
    }

private:
    friend class protocol::Reporter;

    Role role_ = Role::Follower;
    Term current_term_ = 0;
    std::optional<ServerId> voted_for_;
    std::vector<Entry> log_;
    Index commit_index_ = 0;
    Index last_included_index_ = 0;
    Term last_included_term_ = 0;
    protocol::SourceLines lines_;
};
