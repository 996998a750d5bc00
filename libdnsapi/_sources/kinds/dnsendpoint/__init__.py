"""DNSEndpoints of ExternalDNS."""
