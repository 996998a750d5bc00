"""Builds an instance of the bridge from the container that reaches the provider."""
