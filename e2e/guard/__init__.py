"""Tests reach no host but this one. Programs that are not written in Python are not covered."""
