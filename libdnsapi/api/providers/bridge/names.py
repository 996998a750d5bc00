"""The names that follow from an instance of the bridge. Clusters store them, so they must never change."""

import re

from libdnsapi.api.names import GROUP
from libdnsapi.api.provider_table import INSTANCE_PATTERN

BRIDGE_GROUP = f"bridge.{GROUP}"
"""The API group of the identities, and the name of the Provider object."""
INSTANCE_WORDS = "must be a key of the chart value bridge.instances: up to 20 lower-case letters, digits and hyphens"


def is_instance_name(text: str) -> bool:
    """Return True if an instance can have this name."""
    return re.fullmatch(INSTANCE_PATTERN, text) is not None


def controller_name(instance: str) -> str:
    """Return the `controllerName` of the ZoneClasses that an instance serves."""
    return f"{BRIDGE_GROUP}/{instance}"


def lease_name(instance: str) -> str:
    """Return the name of an instance's Lease."""
    return f"dnsapi-bridge-{instance}"
