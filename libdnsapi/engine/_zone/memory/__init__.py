"""What the process remembers about a zone between passes. A restart loses it."""
