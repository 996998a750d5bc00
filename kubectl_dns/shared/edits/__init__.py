"""What `create` and `set` share: values from a shell, the choice of a Zone, other writers, and the request."""
