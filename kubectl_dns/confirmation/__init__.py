"""What `kubectl dns confirm` deletes."""
