"""The record types that Route 53 serves."""

from pathlib import Path

from libdnsapi.testing.conformance import declared_types

TYPES = declared_types(Path(__file__).parents[2] / "route53_controller/provider.yaml")
