// Package labrpc stands in for the course's package. Its calls travel through Orbital Raft's simulated network.
package labrpc

import "orbital/adapter"

type ClientEnd = adapter.ClientEnd
