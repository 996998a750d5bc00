"""Decides what happens to the record sets of one name."""
