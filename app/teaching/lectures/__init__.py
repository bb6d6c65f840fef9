"""Lectures: a presenter's room that students follow, their private rooms, and their votes.

Read `state` first: it is computed from a lecture's journal records. `live_lecture` adds the loaded rooms, and `session`
handles their events. `registry` holds them all. `documents` builds each member's view, and `subscribers` sends it.
`answers` decides which of a student's answers count.
`problems` poses practice problems, and `demonstrations` plays their consequences. `puzzles` poses a puzzle.
`review` is for afterward.
"""
