"""Plans for `change-members`: their form, the search for one, and their run in the simulator."""
