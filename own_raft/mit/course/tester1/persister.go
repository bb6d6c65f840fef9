package tester

// Persister is a server's disk, with the methods of every year's lab. Until 2024 it belonged to the package raft, where
// the build also puts it for those years. Solutions of that time may read its fields.
type Persister struct{ raftstate, snapshot []byte }

func (p *Persister) Save(state, snapshot []byte) {
	p.raftstate, p.snapshot = append([]byte{}, state...), append([]byte{}, snapshot...)
}

func (p *Persister) SaveStateAndSnapshot(state, snapshot []byte) { p.Save(state, snapshot) }
func (p *Persister) SaveRaftState(state []byte)                  { p.Save(state, p.snapshot) }
func (p *Persister) ReadRaftState() []byte                       { return append([]byte{}, p.raftstate...) }
func (p *Persister) ReadSnapshot() []byte                        { return append([]byte{}, p.snapshot...) }
func (p *Persister) RaftStateSize() int                          { return len(p.raftstate) }
func (p *Persister) SnapshotSize() int                           { return len(p.snapshot) }
func (p *Persister) Copy() *Persister                            { return &Persister{p.raftstate, p.snapshot} }
