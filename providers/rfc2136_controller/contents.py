"""The content of a zone transfer, as the engine's record sets. Pure."""

from collections.abc import Collection, Iterable, Mapping
from dataclasses import dataclass
from itertools import groupby
from operator import itemgetter

import dns.exception
import dns.name
import dns.node
import dns.rdata
import dns.rdataset
import dns.rdatatype
from dns.rdtypes.ANY.SOA import SOA

from libdnsapi.provider import RDATA_TYPES, RecordKey, RecordSet
from rfc2136_controller import computed
from rfc2136_controller.opaque import OpaqueRdata

_SIGNING_AT_APEX = frozenset({"NSEC3PARAM", "DNSKEY", "CDS", "CDNSKEY", "TYPE65534"})
"""The types that a server adds itself when it signs a zone. At other names, they are somebody's records."""
MALFORMED = "a value does not have the form of its type; correct or delete it at the DNS server"


@dataclass(frozen=True, slots=True)
class ZoneContent:
    """One version of a zone, without its signatures. Later transfers do not change it."""

    soa: SOA
    nodes: Mapping[dns.name.Name, dns.node.Node]

    def record_sets(self) -> tuple[RecordSet, ...]:
        """Return all record sets."""
        return tuple(record_set for name, node in self.nodes.items() for record_set in _of_node(_canonical(name), node))

    def of_names(self, names: Collection[str]) -> dict[str, tuple[RecordSet, ...]]:
        """Return the record sets of some names, () for one that has none."""
        return {name: tuple(_of_node(name, self.nodes.get(dns.name.from_text(name)))) for name in names}


def _canonical(name: dns.name.Name) -> str:
    return name.to_text(omit_final_dot=True).lower()


def _of_node(name: str, node: dns.node.Node | None) -> Iterable[RecordSet]:
    is_apex = any(rdataset.rdtype == dns.rdatatype.SOA for rdataset in node or ())
    for rdataset in node or ():
        type_ = dns.rdatatype.to_text(rdataset.rdtype)
        if rdataset.rdtype in computed.NAMES:
            yield from _computed(name, rdataset)
        elif not (is_apex and type_ in _SIGNING_AT_APEX):
            values = tuple(sorted(rdata.to_text() for rdata in rdataset))
            is_malformed = any(_is_malformed(type_, rdata) for rdata in rdataset)
            yield RecordSet(RecordKey(name, type_), rdataset.ttl, values, foreign=MALFORMED if is_malformed else "")


def _is_malformed(type_: str, rdata: dns.rdata.Rdata) -> bool:
    """Return True if an update could not name this value in its prerequisites."""
    if isinstance(rdata, OpaqueRdata):
        return True
    if type_ not in RDATA_TYPES:
        return False
    # dnspython takes an SSHFP or TLSA without data from the wire, but not from its own text.
    try:
        dns.rdata.from_text(rdata.rdclass, rdata.rdtype, rdata.to_text())
    except dns.exception.SyntaxError:
        return True
    return False


def _computed(name: str, rdataset: dns.rdataset.Rdataset) -> Iterable[RecordSet]:
    records = sorted({computed.describe(rdataset.rdtype, rdata.to_digestable()) for rdata in rdataset})
    for type_, alike in groupby(records, key=itemgetter(0)):
        values = tuple(value for _, value in alike)
        yield RecordSet(RecordKey(name, type_), rdataset.ttl, values, foreign="the server computes its answers")
