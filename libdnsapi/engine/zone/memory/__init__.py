"""The in-memory state of each zone between passes. A restart loses this state."""
