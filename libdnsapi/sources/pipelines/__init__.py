"""DNSProviders and ClusterDNSProviders: routes endpoints to Zones, and plans the objects of managed pipelines."""
