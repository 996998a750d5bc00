"""Reads the TXT record that names the active cluster, at any provider."""

from libdnsapi.engine.adapter import Priority, RecordSet, Service


async def read_txt(service: Service, zone_id: str, name: str, priority: Priority) -> tuple[RecordSet, ...]:
    """Return the TXT record sets of one name. Raises ServiceError."""
    if hasattr(service, "read_txt"):
        return await service.read_txt(zone_id, name, priority)
    # A provider need not inherit from Service. The default needs only `look_up`, which all of them have.
    return await Service.read_txt(service, zone_id, name, priority)
