"""Interprets and checks a user's input: options, names, filters and manifests."""
