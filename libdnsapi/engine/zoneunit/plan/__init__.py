"""The released names of the planner."""
