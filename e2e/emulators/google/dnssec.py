"""A zone's DNSSEC (discovery), and what its name servers answer. Keys are ECDSA here; Google's default is RSA."""

from collections.abc import Iterator

from e2e.emulators.dns_port import Served
from e2e.emulators.dnssec_signer import KEY_SIGNING, ZONE_SIGNING, Key, Signer
from e2e.emulators.google.errors import ApiError, Json, invalid, not_found
from e2e.emulators.google.world import World, Zone

_TYPES = {ZONE_SIGNING: "zoneSigning", KEY_SIGNING: "keySigning"}


def patch(zone: Zone, body: Json) -> Json:
    """Change the state, and return the operation. Assumed: each new start makes new keys."""
    if zone.body["visibility"] == "private":  # cloud-custodian/cloud-custodian#10620; the words are assumed
        raise ApiError(400, invalid("entity.managedZone.dnssecConfig", ""))
    zone.key_generation += not _keys(zone)
    zone.body["dnssecConfig"] = zone.body.get("dnssecConfig", {}) | body.get("dnssecConfig", {})
    zone.operations.append(f"operation-{len(zone.operations)}")
    return {"id": zone.operations[-1], "status": "pending"}


def operation(zone: Zone, id_: str) -> Json:
    """Return an operation. It is done at the first question, and an unknown one is a 404 (both assumed)."""
    if id_ not in zone.operations:
        raise ApiError(404, not_found("parameters.operation", id_))
    return {"id": id_, "status": "done"}


def listed_keys(zone: Zone) -> list[Json]:
    """Return the keys. Assumed: `publicKey` is written as in a DNSKEY, and the default digest is SHA-256."""
    return [
        {
            "type": _TYPES[key.flags],
            "algorithm": "ecdsap256sha256",
            "publicKey": key.public,
            "keyTag": key.tag,
            "isActive": True,
            "digests": [{"type": "sha256", "digest": key.digest(zone.body["dnsName"])}],
        }
        for key in _keys(zone)
    ]


def served(world: World) -> Iterator[Served]:
    """Yield the public zones for the DNS port, without routing policies."""
    for zone in world.zones.values():
        if zone.body["visibility"] == "public":
            sets, keys = zone.record_sets.items(), _keys(zone)
            records = [(*key, one["ttl"], value) for key, one in sets for value in one.get("rrdatas", ())]
            yield Served(zone.body["dnsName"], records, Signer(keys, world.apex_ttl or 300) if keys else None)


def _keys(zone: Zone) -> tuple[Key, ...]:
    if zone.body.get("dnssecConfig", {}).get("state", "off") == "off":
        return ()
    return tuple(Key(f"{zone.id} {zone.key_generation}", flags) for flags in _TYPES)
