"""Writes the statuses of pipelines, and the objects of managed ones."""
