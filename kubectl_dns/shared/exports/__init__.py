"""Turns stored objects into manifests and files."""
