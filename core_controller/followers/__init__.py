"""Copies the records that a Zone has published into RecordSets of the Zones that follow it."""
