// A whole Raft on the C++ starter. test_typed_starters.py adds its members to raft.hpp, and its snapshot to Disk.
#include "raft.hpp"

#include <algorithm>

Raft::Raft(const Config& config, const Disk& disk, Duration now)
    : config(config), state(disk.current_term, disk.voted_for, disk.log), now(now) {
    snapshot.servers = config.servers;
    if (disk.snapshot.index > 0) restore(disk.snapshot, disk.log);
    effects.want_snapshots();
    effects.want_changes();
    restart_election_timer();
}

void Raft::on_timer(Timer timer) { timer == Timer::Election ? on_election_timer() : on_heartbeat_timer(); }

void Raft::on_message(ServerId from, const Message& message) {
    if (term_of(message) > term()) {
        follow(std::nullopt);
        save_vote(term_of(message), std::nullopt);
    }
    dispatch(message,
             [&](const RequestVote& m) { on_request_vote(from, m); },
             [&](const RequestVoteReply& m) { on_request_vote_reply(from, m); },
             [&](const AppendEntries& m) { on_append_entries(from, m); },
             [&](const AppendEntriesReply& m) { on_append_entries_reply(from, m); },
             [&](const InstallSnapshot& m) { on_install_snapshot(from, m); },
             [&](const InstallSnapshotReply& m) { on_append_entries_reply(from, {m.term, true, m.match_index}); });
}

void Raft::on_election_timer() {
    restart_election_timer();
    if (is_outside()) return;
    state.set_role(Role::Candidate);
    save_vote(term() + 1, config.id);
    leader_id.reset();
    votes.clear();
    for (ServerId id : servers_at(last_index())) {
        if (id != config.id) effects.send(id, RequestVote{term(), config.id, last_index(), term_at(last_index())});
    }
    on_request_vote_reply(config.id, {term(), true});
}

void Raft::on_request_vote(ServerId from, const RequestVote& m) {
    bool is_up_to_date = std::pair(m.last_log_term, m.last_log_index) >= std::pair(term_at(last_index()), last_index());
    bool granted = m.term == term() && is_up_to_date && state.voted_for().value_or(from) == from;
    if (granted) {
        save_vote(m.term, from);
        restart_election_timer();
    }
    effects.send(from, RequestVoteReply{term(), granted});
}

void Raft::on_request_vote_reply(ServerId from, const RequestVoteReply& m) {
    if (m.term != term() || !m.vote_granted || state.role() != Role::Candidate) return;
    votes.insert(from);
    if (is_majority([&](ServerId id) { return votes.contains(id); })) {
        state.set_role(Role::Leader);
        effects.stop_timer(Timer::Election);
        next.clear();
        match.clear();
        propose({term(), NoOp{}});
    }
}

void Raft::on_heartbeat_timer() {
    effects.set_timer(Timer::Heartbeat, config.heartbeat_interval);
    for (ServerId id : servers_at(last_index())) {
        if (id != config.id) replicate(id);
    }
}

void Raft::on_request(const std::string& command) {
    if (state.role() != Role::Leader) return effects.not_leader(leader_id);
    propose({term(), Command{command}});
}

void Raft::on_change(const std::vector<ServerId>& servers) {
    bool is_changing = servers_at(state.commit_index()) != servers_at(last_index());
    if (state.role() == Role::Leader && !is_changing && term_at(state.commit_index()) == term()) {
        propose({term(), Configuration{servers}});
    }
}

void Raft::propose(Entry entry) {
    state.mutable_log().push_back(entry);
    persist();
    match[config.id] = last_index();
    on_heartbeat_timer();
    advance_commit();
}

void Raft::replicate(ServerId peer) {
    Index prev = next.try_emplace(peer, last_index()).first->second - 1;
    if (const Snapshot& s = snapshot; prev < s.index) {
        effects.send(peer, InstallSnapshot{term(), config.id, s.index, s.term, s.servers, s.data});
    } else {
        effects.send(peer, AppendEntries{term(), config.id, prev, term_at(prev), after(prev), state.commit_index()});
    }
}

void Raft::on_append_entries(ServerId from, const AppendEntries& m) {
    if (!accept_leader(from, m.term) || !has(m.prev_log_index, m.prev_log_term)) {
        return effects.send(from, AppendEntriesReply{.term = term()});
    }
    Index index = m.prev_log_index;
    for (const Entry& entry : m.entries) {
        if (has(++index, entry.term)) continue;
        state.mutable_log().resize(index - snapshot.index - 1);
        state.mutable_log().push_back(entry);
    }
    if (!m.entries.empty()) persist();
    commit_to(std::min(m.leader_commit, index));
    effects.send(from, AppendEntriesReply{term(), true, index});
}

void Raft::on_append_entries_reply(ServerId from, const AppendEntriesReply& m) {
    if (m.term != term() || state.role() != Role::Leader || !next.contains(from)) return;
    if (m.success) {
        match[from] = std::max(match[from], m.match_index);
        next[from] = match[from] + 1;
        advance_commit();
    } else if (next[from] > match[from] + 1) {
        next[from]--;
        replicate(from);
    }
}

void Raft::advance_commit() {
    for (Index index = last_index(); index > state.commit_index() && term_at(index) == term(); index--) {
        if (is_majority([&](ServerId id) { return match[id] >= index; })) commit_to(index);
    }
    if (is_outside()) follow(std::nullopt);
}

void Raft::commit_to(Index last) {
    for (Index index = state.commit_index() + 1; index <= last; index++) {
        state.set_commit_index(index);
        effects.apply(index, entry_at(index));
    }
}

void Raft::on_snapshot(Index index, const std::string& data) {
    if (index <= snapshot.index) return;
    compact({index, term_at(index), servers_at(index), data}, after(index));
    persist();
}

void Raft::on_install_snapshot(ServerId from, const InstallSnapshot& m) {
    Index index = accept_leader(from, m.term) ? m.last_included_index : 0;
    if (index > state.commit_index()) {
        auto kept = after(has(index, m.last_included_term) ? index : last_index());
        restore({index, m.last_included_term, m.servers, m.data}, kept);
        persist();
    }
    effects.send(from, InstallSnapshotReply{term(), index});
}

void Raft::compact(const Snapshot& newer, const std::vector<Entry>& log) {
    snapshot = newer;
    state.set_last_included(newer.index, newer.term);
    state.mutable_log() = log;
}

void Raft::restore(const Snapshot& newer, const std::vector<Entry>& log) {
    compact(newer, log);
    state.set_commit_index(newer.index);
    effects.restore(newer.index, newer.data);
}

bool Raft::accept_leader(ServerId leader, Term leader_term) {
    if (leader_term != term()) return false;
    follow(leader);
    restart_election_timer();
    return true;
}

void Raft::follow(std::optional<ServerId> leader) {
    if (state.role() == Role::Leader) {
        effects.stop_timer(Timer::Heartbeat);
        restart_election_timer();
    }
    state.set_role(Role::Follower);
    leader_id = leader;
}

void Raft::save_vote(Term new_term, std::optional<ServerId> vote) {
    state.set_current_term(new_term);
    state.set_voted_for(vote);
    persist();
}

void Raft::persist() { effects.save({term(), state.voted_for(), state.log(), snapshot}); }
void Raft::restart_election_timer() { effects.set_timer(Timer::Election, config.election_timeout); }
Term Raft::term() const { return state.current_term(); }
Index Raft::last_index() const { return snapshot.index + std::ssize(state.log()); }
const Entry& Raft::entry_at(Index index) const { return state.log()[index - snapshot.index - 1]; }
Term Raft::term_at(Index index) const { return index == snapshot.index ? snapshot.term : entry_at(index).term; }

std::vector<Entry> Raft::after(Index index) const {
    return {state.log().begin() + (index - snapshot.index), state.log().end()};
}

bool Raft::has(Index index, Term entry_term) const {
    return index < snapshot.index || (index <= last_index() && term_at(index) == entry_term);
}

std::vector<ServerId> Raft::servers_at(Index index) const {
    for (; index > snapshot.index; index--) {
        if (auto* found = std::get_if<Configuration>(&entry_at(index).payload)) return found->servers;
    }
    return snapshot.servers;
}

bool Raft::is_outside() const {
    auto is_member_at = [&](Index index) { return std::ranges::count(servers_at(index), config.id) > 0; };
    return !is_member_at(last_index()) && !is_member_at(state.commit_index());
}

bool Raft::is_majority(auto test) const {
    auto servers = servers_at(last_index());
    return std::ranges::count_if(servers, test) > std::ssize(servers) / 2;
}
