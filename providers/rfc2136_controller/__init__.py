"""Manages zones on DNS servers that accept dynamic updates (RFC 2136): BIND, Knot DNS, PowerDNS and others."""
