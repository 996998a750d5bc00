"""Builds a snapshot from the caches."""
