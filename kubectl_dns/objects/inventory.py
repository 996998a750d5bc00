"""Reads a Zone's unmanaged records, which the provider's controller stores for the Zone's owner."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, replace

from kubectl_dns.client.cluster import Cluster
from kubectl_dns.objects import active_passive, claims, members, zone_facts
from kubectl_dns.objects.claimed_record import UNMANAGED, ClaimedRecord
from kubectl_dns.objects.claims import Document, ZoneKey
from kubectl_dns.terminal import output
from kubectl_dns.terminal.commands import spell_dns, spell_kubectl
from kubectl_dns.terminal.errors import FORBIDDEN, NOT_FOUND, RequestError
from libdnsapi.api._domains import relative_name
from libdnsapi.api._inventory import INVENTORY_LABEL, LIST_UNMANAGED_ANNOTATION
from libdnsapi.api.dns._history_pages import history_label
from libdnsapi.api.states import State, Summary

_AT_PROVIDER = Summary(State.LIVE, "", "The provider has it, and no RecordSet owns it.")


@dataclass(frozen=True, slots=True)
class Unmanaged:
    """One record set. `spec` is that of a RecordSet which would publish it."""

    record: ClaimedRecord
    spec: Document
    text: str = ""
    """The provider's content, if no RecordSet can say exactly that. `spec` is then approximate."""

    @property
    def is_usable(self) -> bool:
        """True if `spec` gives the same answers. A text can differ in how it is split into strings."""
        return not self.text or ("txt" in self.spec and not self.record.set_identifier)

    @property
    def difference(self) -> str:
        """Why `spec` is not exact."""
        return f"no RecordSet can say exactly what the provider has: {self.text[:200]}"


@dataclass(frozen=True, slots=True)
class Inventory:
    """The unmanaged record sets of a Zone, as of the last comparison with the provider."""

    items: Sequence[Unmanaged] = ()
    doubt: str = ""
    """The sentence that says why some are missing, or ""."""

    @property
    def records(self) -> list[ClaimedRecord]:
        """The record sets as people see them."""
        return [item.record for item in self.items]

    def without(self, records: Iterable[ClaimedRecord]) -> "Inventory":
        """Leave out what RecordSets have adopted since the list was stored."""
        owned = {(one.zone, one.name, one.type, one.set_identifier) for one in records if one.is_published}
        keys = ((one.zone, one.name, one.type, one.set_identifier) for one in self.records)
        return replace(self, items=[item for item, key in zip(self.items, keys, strict=True) if key not in owned])


def count(zone: Document) -> int | None:
    """Return how many unmanaged record sets a Zone reports, or None before its provider was read."""
    found = (zone.get("status") or {}).get("unmanagedRecordSets")
    return None if found is None else int(found)


def describe_count(zone: Document) -> str:
    """Return a Zone's title and its count as the beginning of a sentence."""
    return f"Zone {'/'.join(claims.key_of(zone))} has {output.count(count(zone) or 0, 'unmanaged record set')}"


def unreadable(key: ZoneKey) -> Inventory:
    """Return the inventory of a Zone that the user may not read."""
    return Inventory(doubt=f"Only the owner of Zone {'/'.join(key)} sees its unmanaged records.")


def read(cluster: Cluster, zone: Document, *, even_if_passive: bool = False) -> Inventory:
    """Return the unmanaged record sets of a Zone, as far as they are stored and may be read."""
    if not even_if_passive and (passive := active_passive.explain_passive(zone)):
        return Inventory(doubt=f"{passive} Only the active cluster knows which records are unmanaged.")
    key, number = claims.key_of(zone), count(zone)
    if number is None:
        return Inventory(doubt=f"Zone {'/'.join(key)} has not counted its unmanaged records yet.")
    if number == 0:
        return Inventory()
    if not zone_facts.allows(zone, LIST_UNMANAGED_ANNOTATION):
        command = spell_kubectl("annotate", "zone", key[1], "--namespace", key[0], f"{LIST_UNMANAGED_ANNOTATION}=true")
        return Inventory(doubt=f"{describe_count(zone)}, and does not list them. To have them listed: {command}")
    try:
        pages = cluster.list("zoneinventories", key[0], selector=f"{INVENTORY_LABEL}={history_label(key[1])}")
    except RequestError as error:
        if error.status not in {FORBIDDEN, NOT_FOUND}:
            raise
        return Inventory(doubt=f"{describe_count(zone)}. To see them, you need the right to list zoneinventories.")
    specs = [page["spec"] for page in pages]
    entries = {_key(entry): _read_entry(entry, zone, spec) for spec in specs for entry in spec.get("recordSets", ())}
    items = sorted(entries.values(), key=lambda item: (item.record.name.split(".")[::-1], item.record.title))
    return Inventory(items, _find_doubt(zone, specs, len(items)))


def _key(entry: Document) -> tuple[str, str, str]:
    return entry["name"], entry["type"], entry.get("setIdentifier", "")


def _read_entry(entry: Document, zone: Document, page: Document) -> Unmanaged:
    (name, type_, identifier), content = _key(entry), dict(entry["content"])
    text = content.pop("text", "")
    spec = {"provider": page["provider"], "type": type_, "name": relative_name(name, zone["spec"]["domainName"])}
    spec |= content | ({"setIdentifier": identifier} if identifier else {})
    record = ClaimedRecord(
        name,
        type_,
        spec.get("ttl"),
        claims.values(spec) or (text,),
        claims.key_of(zone),
        ("", ""),
        _AT_PROVIDER,
        identifier,
        members.routing(spec),
        unclaimed=UNMANAGED,
        is_published=True,
    )
    return Unmanaged(record, spec, text)


def _find_doubt(zone: Document, pages: Sequence[Document], listed: int) -> str:
    omitted = sum(page["omitted"] for page in pages)
    if {page["pages"] for page in pages} != {len(pages)} or listed + omitted != count(zone):
        again = spell_dns("reconcile", "/".join(claims.key_of(zone)))
        return f"{describe_count(zone)}, and their list is being written. Try again. If that does not help: {again}"
    return f"{describe_count(zone)}. Their list is cut: it has room for {listed}." if omitted else ""
