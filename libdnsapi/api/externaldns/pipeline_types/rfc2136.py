"""Reads the settings for a DNS server in a pipeline's `spec.config`, as people write them for ExternalDNS."""

from collections.abc import Mapping

HOST, PORT, KEY_NAME, ZONE = "rfc2136-host", "rfc2136-port", "rfc2136-tsig-keyname", "rfc2136-zone"


def missing_settings(config: Mapping[str, str]) -> list[str]:
    """Return the settings that a managed pipeline needs and does not have."""
    return [key for key in (HOST, KEY_NAME, ZONE) if key not in config]


def server_of(config: Mapping[str, str]) -> str:
    """Return host and port in the form of an Rfc2136Identity's `server`."""
    host = config[HOST].removesuffix(".")
    if host.count(":") > 1 and not host.startswith("["):
        host = f"[{host}]"
    return f"{host}:{config[PORT]}" if PORT in config else host


def zones_of(config: Mapping[str, str]) -> list[str]:
    """Return each domain of the comma-separated list once, in lower case and without a final dot."""
    return sorted({text.lower().removesuffix(".") for text in config.get(ZONE, "").replace(",", " ").split()})
