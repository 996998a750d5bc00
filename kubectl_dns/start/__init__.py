"""Starts a command, or answers a request for help or completion without loading one."""
