package raft

import "orbital/adapter"

// Persister stands in for the one that the course kept in this package until 2024.
type Persister = adapter.Persister
