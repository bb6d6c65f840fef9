"""Classes: a presenter's room that others follow, who is in it, and what each of them did.

`state` is what a class remembers, computed from its records. `live_class` adds the rooms that are open, and `session`
runs the class, between its rooms and the people. `classes` holds them all. `documents` decides what each person sees,
and `subscribers` sends it. `problems` poses practice problems, and `demonstrations` plays their consequences.
"""
