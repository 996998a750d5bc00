"""The kinds and payloads of the Azure provider."""
