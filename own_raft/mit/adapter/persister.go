package adapter

import "bytes"

// Persister is a server's disk, with the methods of every year's lab.
type Persister struct{ state, snapshot []byte }

func (p *Persister) Save(state, snapshot []byte) {
	p.state, p.snapshot = bytes.Clone(state), bytes.Clone(snapshot)
}

func (p *Persister) SaveStateAndSnapshot(state, snapshot []byte) { p.Save(state, snapshot) }
func (p *Persister) SaveRaftState(state []byte)                  { p.state = bytes.Clone(state) }
func (p *Persister) ReadRaftState() []byte                       { return append([]byte{}, p.state...) }
func (p *Persister) ReadSnapshot() []byte                        { return append([]byte{}, p.snapshot...) }
func (p *Persister) RaftStateSize() int                          { return len(p.state) }
func (p *Persister) SnapshotSize() int                           { return len(p.snapshot) }
func (p *Persister) Copy() *Persister                            { return &Persister{p.state, p.snapshot} }
