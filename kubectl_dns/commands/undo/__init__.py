"""Decides which manifests bring back an earlier state of records. Pure."""
