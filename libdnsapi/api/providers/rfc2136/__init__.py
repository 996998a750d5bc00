"""The kinds and payloads of the RFC 2136 provider."""
