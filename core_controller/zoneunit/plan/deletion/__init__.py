"""Decides what becomes of a record whose RecordSet is deleted, and when."""
