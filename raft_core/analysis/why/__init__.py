"""Why something happened in a run, back to an action, a setting or a random draw.

Most things in Raft happen because a message did not arrive, so the search follows the message that is missing. Nothing
is recorded for it while a run plays.

Read `model` first, and then `answer`, which chooses among the questions of `events`, `servers`, `commits` and
`requests`. Their answers are traced by `elections`, `entries` and `faults`, which read the run through `history`.
`waits` finds the condition that blocks a request, and `wait_answer` puts it into words.

For a harm, `decision` finds which of the `departures` from Raft was the cause, and `conditions` what else it needed.
`alternative` plays the run that a reader asks for, with the help of `restoration` and `outcomes`.
`effects` looks the other way, and says what followed from an action.
"""
