"""Watches source objects and what they refer to, and times their holds."""
