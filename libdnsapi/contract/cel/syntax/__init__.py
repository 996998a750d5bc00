"""Parses expressions: a scan for syntax that the grammar lacks, cel-python's grammar, and our own tree."""
