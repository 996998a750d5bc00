"""Reads and annotates Zones, RecordSets and related objects, as plain JSON."""
