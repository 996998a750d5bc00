"""Turns one source object into endpoints. All kinds of sources share this code."""
