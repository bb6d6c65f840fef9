"""The problem types. Each module defines `TYPE`, a `ProblemType` named like the module with hyphens."""
