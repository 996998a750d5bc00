"""Backups of a Zone: manifests, and its records in other tools' formats."""
