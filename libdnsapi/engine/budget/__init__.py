"""Rate limits for providers. The zones of an account share them fairly, and users' changes go first."""
