"""Held and waiting deletions: what the owner of a Zone sees, and how they are confirmed or kept."""
