"""The advice of `kubectl dns plan` for a required field that a RecordSet omits."""

from collections.abc import Mapping

_MANIFEST = "`kubectl dns create NAME TYPE VALUE --dry-run=client -o yaml` prints a manifest with"
_ZONES = "`kubectl dns zones` lists the Zones that you may use"

OMITTED: Mapping[str, str] = {
    "zoneRef": f"write zoneRef: {{namespace: NAMESPACE, name: ZONE}}. {_ZONES}",
    "zoneRef.name": f"write the name of the Zone. {_ZONES}",
    "provider": f"write the Zone's provider: {{name: PROVIDER, version: VERSION}}. {_MANIFEST} both",
    "provider.name": f"write the name of the Zone's provider. {_MANIFEST} it",
    "provider.version": f"write a version of the provider, such as v1alpha1. {_MANIFEST} it",
    "type": "write the record type, such as A, CNAME or TXT",
    "name": 'write the name relative to the Zone, such as www, or "@" for the domain itself',
}
"""By the field's path in the spec."""
