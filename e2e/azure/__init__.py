"""The demo of the Azure provider."""
