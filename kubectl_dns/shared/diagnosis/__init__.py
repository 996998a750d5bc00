"""Finds out why a name is live or not, and who can act."""
