"""Decides which of the planned changes go next, and what follows a refused batch."""
