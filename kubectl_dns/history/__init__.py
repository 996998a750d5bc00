"""Reads and shows what dnsapi wrote to zones."""
