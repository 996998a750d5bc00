"""The addresses of a record before and after its takeover."""

THEIRS, OURS = ["192.0.9.1"], ["192.0.1.1"]
