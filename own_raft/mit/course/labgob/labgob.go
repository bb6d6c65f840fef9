// Package labgob stands in for the course's package. It is encoding/gob under the names that solutions use.
package labgob

import "encoding/gob"

type (
	LabEncoder = gob.Encoder
	LabDecoder = gob.Decoder
)

var (
	NewEncoder   = gob.NewEncoder
	NewDecoder   = gob.NewDecoder
	Register     = gob.Register
	RegisterName = gob.RegisterName
)
