"""Decides which RecordSet has a name, and keeps its item up to date."""
