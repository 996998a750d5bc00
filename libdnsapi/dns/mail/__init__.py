"""Policies in TXT records: SPF, DMARC, DKIM and their like. Each is checked by its text alone, without DNS."""
