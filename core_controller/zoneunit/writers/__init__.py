"""Writes statuses beside the passes, and decides which may still be written after a failure."""
