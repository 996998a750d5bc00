"""Reads the files that people give to commands: encodings, YAML, lines of zone files and values."""
