"""What would go wrong after a rollback to an earlier release, from 0.3.0 on."""
