"""Checks one Zone or RecordSet by itself, whoever else wants its name."""
