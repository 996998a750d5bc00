"""What `kubectl dns explain` says about a name."""
