"""The parts of the problem type `puzzle`: its rules, its starting situations, and the searches that set the par."""
