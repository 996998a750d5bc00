"""What `kubectl dns check` looks at, and what it finds."""
