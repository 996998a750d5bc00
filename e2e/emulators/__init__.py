"""Emulators of the providers' APIs, served on loopback addresses."""
