"""Turns decisions and the provider's results into statuses and Events."""
