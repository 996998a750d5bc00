"""The signing of the zone itself. `libdnsapi/api/_dnssec.py` has the table of its states."""
