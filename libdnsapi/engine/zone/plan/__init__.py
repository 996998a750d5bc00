"""Decides what a pass does: pure functions from a snapshot and an observation to a Plan."""
