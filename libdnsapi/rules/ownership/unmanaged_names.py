"""When a team's record would change the answers of an unmanaged record of another type at its name.

The engine and `kubectl dns` share these rules. They apply outside the Zone's own namespace.
"""

from collections.abc import Collection
from dataclasses import dataclass

from libdnsapi.dns.wildcards import ADDRESS_TYPES as HOST_TYPES
from libdnsapi.rules.ownership.addresses import ADDRESS_TYPES


@dataclass(frozen=True, slots=True)
class Answer:
    """A record set, as far as it decides where the clients of its name go."""

    type: str
    is_managed: bool = True
    """True if a RecordSet of the Zone owns it."""
    alias_target: str = ""
    is_flattened: bool = False
    """True for a CNAME that name servers show as addresses, as Cloudflare does at the apex and behind its proxy."""
    is_of_other_namespace: bool = False
    """True for a managed record set that is not the asking team's."""

    @property
    def hides_other_types(self) -> bool:
        """True for a CNAME that resolvers see. They follow it for every type (RFC 1034, section 3.6.2)."""
        return self.type == "CNAME" and not self.is_flattened


def find_harmed(wanted: Answer, present: Collection[Answer]) -> list[Answer]:
    """Return the record sets of others that would lose clients if `wanted` were written. The write waits for them.

    `present` is all that the name has now, without ExternalDNS's markers.
    """
    if wanted.hides_other_types:
        return _find_hidden(present)
    if wanted.type in ADDRESS_TYPES:
        return _find_diverted(wanted, present)
    return []


def find_rival_addresses(published: Answer, present: Collection[Answer]) -> list[Answer]:
    """Return the unmanaged addresses of another type that share a name's clients with a published record."""
    if published.type not in ADDRESS_TYPES:
        return []
    rivals = []
    for other in present:
        is_other_address = other.type in {"A", "AAAA"} and other.type != published.type
        if is_other_address and not other.is_managed and not _has_same_target(published, other):
            rivals.append(other)
    return rivals


def _find_hidden(present: Collection[Answer]) -> list[Answer]:
    # A CNAME that hides them already keeps following its edits.
    if any(other.hides_other_types for other in present):
        return []
    # An import makes a mail record the Zone's owner's. That must not be the moment at which it stops answering.
    strangers = [other for other in present if not other.is_managed or other.is_of_other_namespace]
    return [other for other in strangers if other.type != "CNAME"]


def _find_diverted(wanted: Answer, present: Collection[Answer]) -> list[Answer]:
    # Otherwise a team could first repeat a stranger's alias, and then edit its copy to get all IPv6 clients.
    unmanaged_targets = {other.alias_target for other in present if other.type == "A" and not other.is_managed}
    answers = [other for other in present if not _only_repeats_unmanaged_alias(other, unmanaged_targets)]

    # Edits, successors and further members of a group find their type. Only the first record gets new clients.
    if any(other.type == wanted.type for other in answers):
        return []
    # Once dnsapi has one address of the name, the team may add the others.
    hosts = [other for other in answers if other.type in HOST_TYPES]
    if any(host.is_managed for host in hosts):
        return []
    return [host for host in hosts if not _has_same_target(wanted, host)]


def _only_repeats_unmanaged_alias(answer: Answer, unmanaged_targets: Collection[str]) -> bool:
    """Return True for a managed AAAA alias with the target of an unmanaged A alias.

    The reverse does not count: ExternalDNS leaves AAAA aliases behind, and the A alias must still follow its object.
    """
    if not answer.is_managed or answer.type != "AAAA":
        return False
    return bool(answer.alias_target) and answer.alias_target in unmanaged_targets


def _has_same_target(answer: Answer, other: Answer) -> bool:
    """Return True for two aliases of one target. Their clients reach the same servers."""
    return bool(answer.alias_target) and answer.alias_target == other.alias_target
