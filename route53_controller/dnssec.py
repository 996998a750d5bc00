"""What the DNSSEC status of a hosted zone means, and which call comes next. Pure.

Source: Amazon Route 53 API Reference, DNSSECStatus and KeySigningKey.
"""

from libdnsapi.provider import Failure, ServiceError, Signing, Switch
from route53_controller.aws.api import Dnssec, DnssecAction, DnssecChange

OUR_KEY = "dnsapi"
"""The name of the key-signing key that we create. Only this key is ever deactivated or deleted."""
_FAILURES = {
    "ACTION_NEEDED": (
        "Route 53 cannot use the KMS key (ACTION_NEEDED). Enable it and check its key policy. "
        "Then activate the key-signing key at Route 53."
    ),
    "INTERNAL_FAILURE": (
        "Route 53 reports INTERNAL_FAILURE. Activate the key-signing key there, or enable signing there again."
    ),
}


def signing_of(found: Dnssec) -> Signing:
    """Return the signing as the engine sees it."""
    if found.status == "DELETING":
        return Signing(Switch.HALFWAY)
    if found.status == "NOT_SIGNING":
        # Our key is left from a switch that has not finished. The key of another tool stays for good.
        has_our_key = any(key.name == OUR_KEY for key in found.keys)
        return Signing(Switch.HALFWAY if has_our_key else Switch.OFF)

    used = [key for key in found.keys if key.status not in {"INACTIVE", "DELETING"}]
    dnskeys = tuple(key.dnskey for key in used if key.dnskey)
    ds = tuple(key.ds for key in used if key.ds)
    statuses = {found.status, *(key.status for key in used)}

    # A zone with a failing key still counts as signed, so that its DS stays.
    for status, failure in _FAILURES.items():
        if status in statuses:
            return Signing(Switch.ON, dnskeys, ds, failure=failure)
    # An unclear status must never count as unsigned, so the read fails.
    if not dnskeys or statuses != {"SIGNING", "ACTIVE"}:
        raise ServiceError(Failure.UNAVAILABLE, "Route 53 reports a DNSSEC status that dnsapi does not know")
    return Signing(Switch.ON, dnskeys, ds)


def step_on(found: Dnssec, kms_arn: str) -> DnssecChange | None:
    """Return the next call that turns signing on. Existing keys come first, because a DS may refer to them."""
    if found.status != "NOT_SIGNING" or any(key.status == "DELETING" for key in found.keys):
        return None
    if any(key.status == "ACTIVE" for key in found.keys):
        return DnssecChange(DnssecAction.ENABLE)
    if found.keys:
        return DnssecChange(DnssecAction.ACTIVATE, max(found.keys, key=lambda key: key.kms_arn == kms_arn).name)
    if not kms_arn:
        advice = "set spec.parameters.dnssec.kmsKeyARN in the ZoneClass"
        raise ServiceError(Failure.INVALID_REQUEST, "Route 53 needs a KMS key to sign", advice=advice)
    return DnssecChange(DnssecAction.CREATE, OUR_KEY, kms_arn)


def step_off(found: Dnssec) -> DnssecChange | None:
    """Return the next call that turns signing off: disable it, deactivate our key, and delete that."""
    if found.status == "DELETING":
        return None
    if found.status != "NOT_SIGNING":
        return DnssecChange(DnssecAction.DISABLE)
    ours = next((key for key in found.keys if key.name == OUR_KEY and key.status != "DELETING"), None)
    if ours is None:
        return None
    if ours.status == "INACTIVE":
        return DnssecChange(DnssecAction.DELETE, OUR_KEY)
    return DnssecChange(DnssecAction.DEACTIVATE, OUR_KEY)
