"""Compares a Zone with its provider and confirms takeovers, for `take-over`, `restore`, `activate` and `migrate`."""
