"""Questions to the API server, for the decisions that must not rest on a cache alone."""
