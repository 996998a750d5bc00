"""The kinds of the bridge to ExternalDNS's webhook providers."""
