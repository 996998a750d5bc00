"""Compares a Zone with its provider and confirms takeovers, for `restore`, `activate` and `migrate`."""
