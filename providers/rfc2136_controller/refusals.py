"""The errors for a refused update. A server answers with a code only, so each message lists the likely causes. Pure.

The causes are those of BIND 9.18, Knot DNS 3.2 and PowerDNS 4.7.
"""

from collections.abc import Iterable, Iterator, Sequence

from dns.rcode import Rcode

from libdnsapi.provider import Cause, Failure, NameChange, Reason, RecordSet, Refusal, ServiceError

CHANGED = "the record has changed since it was read"
NOT_AS_TRANSFERRED = (
    "its zone transfer does not show the record as the primary has it. Either a secondary lags behind, or PowerDNS "
    "stores the record in another spelling: then delete and add it with nsupdate"
)
_FORBIDDEN = frozenset({Rcode.REFUSED, Rcode.NOTAUTH, Rcode.NOTIMP})
_ONLY_SOME_TYPES = "the update-type of Knot DNS's acl lacks ANY (a signed name needs it to become a CNAME)"
_DOH_PATH = "BIND demands that dohpath is a URI template such as /dns-query{?dns}"
_MALFORMED = {
    "NAPTR": "BIND demands that the expression of a NAPTR is valid and has the form !pattern!replacement!",
    "HTTPS": _DOH_PATH,
    "SVCB": _DOH_PATH,
}
"""The checks of a value that BIND makes and dnspython does not."""
_HOST_OWNERS = frozenset({"A", "AAAA", "MX"})
_HOST_FIELDS = {"NS": 0, "PTR": 0, "MX": 1, "HTTPS": 1, "SVCB": 1, "SRV": 3}
"""Where BIND's check-names demands a host name: as the owner, and in this field of a value."""


def read_again(changes: Iterable[NameChange], message: str = CHANGED) -> ServiceError:
    """Return the error for changes whose prerequisites failed. The engine reads their names again."""
    refusals = tuple(
        Refusal(change.name, type_, Cause.STALE, message, conflict=True)
        for change in changes
        for type_ in dict.fromkeys(record_set.key.type for record_set in (*change.before, *change.after))
    )
    return ServiceError(Failure.BATCH_REFUSED, "the zone has changed since it was read", refusals=refusals)


def refused(code: Rcode, batch: Sequence[NameChange], *, whole_names: bool = False) -> ServiceError:
    """Return the error for an update that was certainly not applied, and not because of a prerequisite."""
    if code == Rcode.SERVFAIL:
        # One record set can be the cause. The engine searches a batch for it only if the error is a denial.
        return ServiceError(
            Failure.ACCESS_DENIED,
            "the DNS server failed to store this update (SERVFAIL)",
            code.name,
            forbidden=True,
            reason=Reason.PROVIDER_UNAVAILABLE,
            advice="its operator finds the cause in the server's log. Often the server cannot write the zone's "
            "journal, or the record has more values than BIND's max-records-per-type (default: 100)",
        )
    message = f"the DNS server refuses this update ({code.name})"
    if code == Rcode.FORMERR:
        causes = (_MALFORMED[new.key.type] for change in batch for new in change.after if new.key.type in _MALFORMED)
        message = "; ".join((message, *dict.fromkeys(causes)))
    if code not in _FORBIDDEN:
        return ServiceError(Failure.BATCH_REFUSED, message, code.name)
    likely = (*([_ONLY_SOME_TYPES] if whole_names else []), *_causes(batch))
    advice = f"the server's log says why. Likely causes: {', '.join(likely)}"
    return ServiceError(Failure.ACCESS_DENIED, message, code.name, forbidden=True, advice=advice)


def _causes(batch: Sequence[NameChange]) -> Iterator[str]:
    new = [record_set for change in batch for record_set in change.after]
    if any(record_set.key.type == "MX" for record_set in new):
        yield "the mail server has no address in the zone or is a CNAME (check-integrity, check-mx)"
    if any("_" in name for record_set in new for name in _host_names(record_set)):
        yield "BIND refuses the underscore in a host name (remove it, or set check-names warn for the zone)"
    yield "the zone is frozen (rndc thaw)"
    yield "the server is a secondary"
    yield "its update policy denies this to the TSIG key"


def _host_names(record_set: RecordSet) -> Iterator[str]:
    if record_set.key.type in _HOST_OWNERS:
        yield record_set.key.name
    if (place := _HOST_FIELDS.get(record_set.key.type)) is not None:
        yield from (field for value in record_set.values for field in value.split()[place : place + 1])
