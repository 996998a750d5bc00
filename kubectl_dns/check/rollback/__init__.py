"""What would go wrong after a rollback to 0.3.0."""
