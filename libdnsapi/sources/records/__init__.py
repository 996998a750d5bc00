"""Turns the endpoints of a host name into RecordSets."""
