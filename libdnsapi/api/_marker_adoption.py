"""The name by which a Zone permits a migration from ExternalDNS, and no other adoption."""

ALLOW_MARKER_ADOPTION_ANNOTATION = "dns.appthrust.io/allow-marker-adoption"
"""On a Zone: a pipeline's `takeOver` as JSON, or a list of them. It permits adoption by exactly these settings."""
