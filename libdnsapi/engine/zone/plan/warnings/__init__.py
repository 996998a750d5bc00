"""Finds the warnings of record sets."""
