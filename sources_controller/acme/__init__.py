"""Publishes the keys of cert-manager's Challenges as RecordSets in the same namespace."""
