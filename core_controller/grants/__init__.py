"""Maintains one ZoneGrant for each Zone and each other namespace that it allows. Grants are only informative."""
