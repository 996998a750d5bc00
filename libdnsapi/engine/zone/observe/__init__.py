"""Reads the provider."""
