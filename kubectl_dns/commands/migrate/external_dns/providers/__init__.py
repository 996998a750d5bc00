"""The part of a translation that depends on the provider: credentials, rights and the default TTL."""
