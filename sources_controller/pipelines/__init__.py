"""DNSProviders and ClusterDNSProviders: routes endpoints to Zones, and creates the objects of managed pipelines."""
