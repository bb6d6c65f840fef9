// Package tester stands in for the parts of the course's package that a solution uses.
package tester

// Annotations are for the course's timeline, so they are ignored.
var (
	Annotate, AnnotatePointColor, AnnotateInfo, AnnotateInfoInterval   = ignore, ignore, ignore, ignore
	AnnotateInterval, AnnotateIntervalColor                            = ignore, ignore
	AnnotateContinuous, AnnotateContinuousColor, AnnotateContinuousEnd = ignore, ignore, ignore
)

func ignore(...interface{}) {}

func GetAnnotateTimestamp() int64 { return 0 }
