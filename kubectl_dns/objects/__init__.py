"""Reads and annotates Zones, RecordSets and related objects, as the models of `libdnsapi.api`. Begin at `models.py`."""
