"""A RecordSet as people see it."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any

from kubectl_dns.objects import members
from libdnsapi.api.meta import ObjectKey
from libdnsapi.api.reasons import WarningReason
from libdnsapi.api.status.reason_table import Verdict
from libdnsapi.api.status.states import Summary
from libdnsapi.api.status.verdicts import Judgement
from libdnsapi.api.status.waits import WaitCause
from libdnsapi.contract.content import Content, read_shown_content
from libdnsapi.dns.shown_values import ALIAS, FROM_ZONE, is_alias

KEPT = "kept"
ORPHANED = "orphaned"
WAITING = "waiting"
UNMANAGED = "unmanaged"
"""The value of `unclaimed` for a record that only the provider has."""
NOT_UNDERSTOOD = "(unknown to this version of kubectl dns)"
"""Stands for the values of a record type from a later release."""
_UNJUDGED = Judgement(Verdict.CANNOT_TELL)


@dataclass(frozen=True, slots=True)
class ClaimedRecord:
    """One RecordSet."""

    name: str
    """The full name. If the domain is unknown, the relative name followed by the Zone in brackets."""
    type: str
    ttl: int | None
    values: tuple[str, ...]
    zone: ObjectKey
    owner: ObjectKey
    summary: Summary
    set_identifier: str = ""
    routing: Mapping[str, Any] = field(default_factory=dict)
    """The options with a member's policy and health check."""
    from_zone: ObjectKey | None = None
    """The child Zone whose name servers or DS it publishes."""
    judgement: Judgement = _UNJUDGED
    """From the RecordSet and the Zones alone. `record_verdicts.py` also looks at other records."""
    problem: str = ""
    """The reason why the RecordSet needs a person's attention, or ""."""
    deleted: bool = False
    deleted_at: str = ""
    unclaimed: str = ""
    """KEPT, ORPHANED or WAITING if only the ledger has it. `owner` is then the RecordSet that it had."""
    due_at: str = ""
    """When the delay of a waiting record ends."""
    of_source: bool = False
    """True if it is deleted and a source made it, so that only the source object brings it back."""
    is_copy: bool = False
    """True for a follower's copy."""
    original: ObjectKey | None = None
    """The key of a copy's original. The record of a deleted copy has none."""
    is_published: bool = False
    """True if the provider has a record for it, maybe with earlier values."""
    is_flattened: bool = False
    """True for a CNAME that name servers show as addresses, as Cloudflare does at the apex and behind its proxy."""
    is_proxied: bool = False
    """True if name servers give the addresses of Cloudflare's proxy in place of its values."""
    may_have_old_values: bool = False
    """True if it is published, and its last edit is not known to have reached the provider."""
    old_values: tuple[str, ...] = ()
    """The values before that edit, as far as they are known."""
    is_unfit: bool = False
    """True if the RecordSet has a value that this release does not understand."""
    is_left_over: bool = False
    """True for an unmanaged record that the cluster published before its rebuild."""

    @property
    def verdict(self) -> Verdict:
        """The verdict of `judgement`."""
        return self.judgement.verdict

    @property
    def has_shared_answer(self) -> bool:
        """True if it has no record, and another one gives its values."""
        return self.judgement.is_shared

    @property
    def gives_answer(self) -> bool:
        """True if its values are evidence for others. A wildcard that ends another one still answers for its hosts."""
        if self.unclaimed:
            return not self.deleted
        is_harmless = self.verdict is Verdict.WORKS or self.problem == WarningReason.ENDS_WILDCARD
        return is_harmless and not self.has_shared_answer

    @property
    def origin(self) -> str:
        """Whose record it is, for sentences."""
        if self.is_left_over:
            return "unmanaged, left over from the cluster that published before"
        return "unmanaged" if self.unclaimed == UNMANAGED else f"RecordSet {self.owner}"

    @property
    def why_unclaimed(self) -> str:
        """The value of `unclaimed`, followed by the end of the deletion delay unless a person must act first."""
        if self.is_being_deleted:
            return "being deleted"
        return f"{self.unclaimed} until {self.due_at}" if self.due_at and self.summary.state.passes else self.unclaimed

    @property
    def is_being_deleted(self) -> bool:
        """True if the delay of a deleted record is over or confirmed, so that only the provider's call is left."""
        summary = self.summary
        return bool(self.due_at) and summary.state.passes and summary.waits_for != WaitCause.DELETION_DELAY

    @property
    def title(self) -> str:
        """The record type, with the set identifier if there is one."""
        return members.titled(self.type, self.set_identifier)

    @property
    def is_unresolved(self) -> bool:
        """True if the record uses `fromZone`, and the child Zone's values are unknown."""
        return self.from_zone is not None and any(value.startswith(FROM_ZONE) for value in self.values)

    @property
    def has_no_ds(self) -> bool:
        """True if there should be no record now, because the child Zone offers no DS."""
        return self.from_zone is not None and not self.values

    @property
    def followed(self) -> str:
        """What `fromZone` takes from the child Zone."""
        return "DS values" if self.type == "DS" else "name servers"

    @property
    def shown(self) -> str:
        """The record's values in one line."""
        if self.is_unfit and not self.values and not self.has_no_ds:
            return NOT_UNDERSTOOD
        values = "no DS" if self.has_no_ds else ", ".join(self.values)
        if self.from_zone is None or self.is_unresolved:
            return values
        return f"{FROM_ZONE}{self.from_zone}: {values}"

    @property
    def content(self) -> Content:
        """The values, for a comparison by meaning."""
        return read_shown_content(self.type, self.values)

    @property
    def alias(self) -> bool:
        """True for an alias. Its TTL does not tell: a plain record with Cloudflare's TTL Auto has none either."""
        return bool(self.values) and is_alias(self.values[0])

    @property
    def target(self) -> str:
        """The name that a CNAME or alias leads to, or ""."""
        leads_on = self.type == "CNAME" or self.alias
        return self.values[0].removeprefix(ALIAS).rstrip(".").lower() if leads_on and self.values else ""

    @property
    def has_full_name(self) -> bool:
        """True if the Zone's domain is known, so that `name` is a full DNS name."""
        return not self.name.endswith("]")

    def as_json(self) -> dict[str, Any]:
        """Return the fields that scripts read."""
        return {
            "name": self.name,
            "type": self.type,
            "setIdentifier": self.set_identifier or None,
            "routing": self.routing or None,
            "fromZone": self.from_zone and as_reference(self.from_zone),
            "ttl": self.ttl,
            "values": self.values,
            "alias": self.alias,
            **({"proxied": True} if self.is_proxied else {}),
            "zone": as_reference(self.zone),
            "owner": None if self.unclaimed == UNMANAGED else as_reference(self.owner),
            "state": self.summary.state.value,
            "reason": self.summary.reason,
            "message": self.summary.message,
            "problem": self.problem or None,
            "unclaimed": self.unclaimed or None,
            "deletionDueAt": self.due_at or None,
            **({"original": as_reference(self.original)} if self.original else {}),
            **({"leftOver": True} if self.is_left_over else {}),
        }


def as_reference(key: ObjectKey) -> dict[str, Any]:
    """Return namespace and name as manifests and scripts have them."""
    return {"namespace": key.namespace, "name": key.name}
