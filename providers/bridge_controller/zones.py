"""One zone's part of the list of all records. Pure."""

from dataclasses import dataclass, replace
from operator import attrgetter

from bridge_controller.entries import Entries, record_set_of
from bridge_controller.filters import DomainFilter
from bridge_controller.values import is_quoted
from libdnsapi.api.providers.bridge.identity import BridgeIdentitySpec, BridgeZone, TxtForm
from libdnsapi.provider import RecordKey, RecordSet, is_subdomain

WITNESS = "it is the witness of the BridgeIdentity"
CHOOSE_TXT = (
    "set spec.txt of the BridgeIdentity to QuotedWrites or Bare; "
    "the probe in docs/providers/bridge.md#tested-providers tells which"
)


@dataclass(frozen=True, slots=True)
class ZoneView:
    """One zone's part of a list of all records from the webhook provider."""

    spec: BridgeIdentitySpec
    zone: BridgeZone
    entries: Entries
    keeps_dots: bool = False
    """Whether the provider's targets have final dots. As in a zone file, one without is then relative to the zone."""

    @property
    def origin(self) -> str:
        """The domain that completes a target without a final dot, or "" if such a target is complete."""
        return self.zone.domain if self.keeps_dots else ""

    @property
    def txt(self) -> TxtForm:
        """How the provider writes TXT values."""
        return self.spec.txt or "Quoted"

    @property
    def witness(self) -> RecordKey:
        """The key of a record that is known to exist in the zone. A list of records without it is not trusted."""
        return RecordKey(self.zone.witness_name, self.zone.witness.type)

    @property
    def has_witness(self) -> bool:
        """True if the provider's list contains the record that is known to exist in this zone."""
        return self.witness in self.entries

    @property
    def is_txt_unclear(self) -> bool:
        """True if the identity does not say how to write TXT values, and its TXT witness is listed without quotes."""
        entries = self.entries.get(self.witness, ()) if self.spec.txt is None and self.witness.type == "TXT" else ()
        return not all(is_quoted(target) for entry in entries for target in entry.targets or ())

    def record_sets(self) -> tuple[RecordSet, ...]:
        """Return the record sets whose longest domain is this zone's."""
        domain, domains = self.zone.domain, {zone.domain for zone in self.spec.zones}
        keys = sorted((key for key in self.entries if is_subdomain(key.name, domain)), key=attrgetter("name", "type"))
        return tuple(self.record_set(key) for key in keys if _longest(key.name, domains) == domain)

    def record_set(self, key: RecordKey) -> RecordSet:
        """Return a record set from the provider's list. dnsapi can never own the zone's known record (witness)."""
        found = record_set_of(key, self.entries[key], self.txt, self.origin)
        return replace(found, foreign=WITNESS) if key == self.witness else found

    @property
    def is_empty(self) -> bool:
        """True if the provider lists no record of the zone, as after the zone's deletion."""
        return not any(is_subdomain(key.name, self.zone.domain) for key in self.entries)

    def why_unlisted(self, accepted: DomainFilter) -> tuple[str, str]:
        """Return why the provider's list lacks the zone's known record (witness), and the remedy."""
        name, domain = self.witness.name, self.zone.domain
        if not accepted.has(name):
            return f"{name} is outside the webhook provider's domain filter", "add the zone to that filter"
        if self.is_empty:
            advice = (
                "create the zone's witness at the provider, and first the zone if it was deleted; "
                "if both exist, see the log of the provider's container"
            )
            return f"the webhook provider lists no records of {domain}", advice
        advice = "create that record at the provider, or name another witness in the BridgeIdentity"
        return f"the webhook provider does not list the witness {name} {self.witness.type}", advice


def _longest(name: str, domains: set[str]) -> str:
    while name and name not in domains:
        name = name.partition(".")[2]
    return name
