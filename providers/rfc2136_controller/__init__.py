"""Keeps zones of DNS servers that take dynamic updates (RFC 2136): BIND, Knot DNS, PowerDNS and others."""
