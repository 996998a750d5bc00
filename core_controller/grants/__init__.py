"""Keeps a ZoneGrant for each Zone in each other namespace that it admits. No decision about records reads them."""
