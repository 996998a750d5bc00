"""Decides which planned changes are sent next, and how to continue after a refused batch."""
