"""Reads what dnsapi wrote to zones."""
