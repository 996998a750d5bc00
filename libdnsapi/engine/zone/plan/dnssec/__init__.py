"""The signing of the zone itself. `libdnsapi/api/status/dnssec.py` has the table of its states."""
