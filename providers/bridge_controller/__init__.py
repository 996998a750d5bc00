"""The bridge to ExternalDNS's webhook providers: the protocol (`webhook`), its records (`entries`), and the adapter."""
