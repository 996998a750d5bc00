"""Lists and removes ExternalDNS's markers."""
