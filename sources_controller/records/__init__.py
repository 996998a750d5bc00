"""Writes the RecordSets of host names."""
