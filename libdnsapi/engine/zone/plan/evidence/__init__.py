"""Derives the state of a record set: how far its writes are, and whose records the provider shows."""
