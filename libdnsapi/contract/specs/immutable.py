"""The fields of a spec that never change."""

IMMUTABLE = {
    "RecordSet": ("zoneRef", "provider", "type", "name", "setIdentifier"),
    "Zone": ("domainName", "zoneClassRef", "provider"),
    "ZoneClass": ("provider", "controllerName"),
}
