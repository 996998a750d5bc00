"""`kubectl dns migrate` and the commands below it."""
