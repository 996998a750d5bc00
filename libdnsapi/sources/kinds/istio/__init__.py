"""Gateways and VirtualServices of Istio."""
