"""The problems of `on-call` in the generators 1 to 4, which stored attempts need. `outages` has today's.

A treatment is accepted if the symptoms disappear when the run continues, so some causes have several cures. Every true
diagnosis counts: a slow network is also a case of short timeouts.

Read `causes` first, and then `symptoms` and `treatments`.
"""
