"""GetDNSSEC, enabling and disabling it, and key-signing keys.

Unless a rule names another source, it is from the errors of its action in botocore's model. `#number` is an issue of
hashicorp/terraform-provider-aws. The messages are ours, unless a comment says otherwise.
"""

import re
from typing import Final

from e2e.emulators.dnssec_signer import ALGORITHM, KEY_SIGNING, ZONE_SIGNING, Key, Signer
from e2e.emulators.route53.actions.rendering import change_info
from e2e.emulators.route53.call import Call, Operation, Reply
from e2e.emulators.route53.errors import AwsError
from e2e.emulators.route53.xml import Reader, document, element, optional, wrap
from e2e.emulators.route53.zone import HostedZone, SigningKey

MAX_KEYS: Final = 2


def get(call: Call) -> Reply:
    """Return the status and the keys."""
    zone = _public(call.zone())
    status = wrap("Status", element("ServeSignature", "SIGNING" if zone.signer else "NOT_SIGNING"))
    keys = (wrap("member", *_fields(call, zone, name)) for name in zone.keys)
    return Reply(document("GetDNSSECResponse", status, wrap("KeySigningKeys", *keys)))


def create(call: Call) -> Reply:
    """Create a key. Its public half is that of the KMS key, so the same KMS key gives the same DS."""
    request = Reader.parse(call.body)
    zone = _public(call.state.zone(request.text("HostedZoneId"), call.caller.account_id))
    name, arn = request.text("Name"), request.text("KeyManagementServiceArn")
    if not re.fullmatch(r"\w{3,128}", name, re.ASCII):
        raise AwsError("InvalidKeySigningKeyName", "The name is not valid.")
    if name in zone.keys or any(key.kms_arn == arn for key in zone.keys.values()):
        raise AwsError("KeySigningKeyAlreadyExists", f"A key with this name or with the ARN '{arn}' exists.", 409)
    if len(zone.keys) >= MAX_KEYS:
        raise AwsError("TooManyKeySigningKeys", "The hosted zone has two keys.")
    _check_kms(call, arn)
    zone.keys[name] = SigningKey(arn, request.text("Status") == "ACTIVE")
    body = _changed(call, zone, wrap("KeySigningKey", *_fields(call, zone, name))).body
    return Reply(body, 201, {"Location": f"https://route53.amazonaws.com/2013-04-01/keysigningkey/{zone.id}/{name}"})


def activate(call: Call) -> Reply:
    """Activate a key."""
    key = _key(call)
    _check_kms(call, key.kms_arn)
    key.active = True
    return _changed(call, call.zone())


def deactivate(call: Call) -> Reply:
    """Deactivate a key, unless it is the last one that signs."""
    zone, key = call.zone(), _key(call)
    if zone.signer and zone.active_keys == [key]:
        raise AwsError("KeySigningKeyInUse", "It is the only key of a hosted zone that is signed.")
    _check_parent(call, [key])
    key.active = False
    return _changed(call, zone)


def delete(call: Call) -> Reply:
    """Delete an inactive key (#21368)."""
    if _key(call).active:
        raise AwsError("InvalidKeySigningKeyStatus", "The key is not INACTIVE.")
    del call.zone().keys[call.path["name"]]
    return _changed(call, call.zone())


def enable(call: Call) -> Reply:
    """Begin to sign."""
    zone = _public(call.zone())
    if not any(_status(call, key) == "ACTIVE" for key in zone.keys.values()):
        raise AwsError("KeySigningKeyWithActiveStatusNotFound", "The hosted zone has no ACTIVE key.")
    zone.signer = _signer(call, zone)
    return _changed(call, zone)


def disable(call: Call) -> Reply:
    """Stop signing. The keys stay active."""
    zone = _public(call.zone())
    if not zone.keys:
        raise AwsError("DNSSECNotFound", "The hosted zone has no DNSSEC resources.")
    _check_parent(call, zone.active_keys)
    zone.signer = None
    return _changed(call, zone)


def _public(zone: HostedZone) -> HostedZone:
    if zone.private:  # Terraform's AWS provider expects this code and these words
        raise AwsError("InvalidArgument", "Operation is unsupported for private hosted zones.")
    return zone


def _key(call: Call) -> SigningKey:
    if (key := call.zone().keys.get(call.path["name"])) is None:
        raise AwsError("NoSuchKeySigningKey", "The key does not exist.", 404)
    return key


def _check_kms(call: Call, arn: str) -> None:
    """Refuse a key outside us-east-1 (aws/aws-cdk#28604), or an unusable one. AWS repeats the ARN (#19746)."""
    if not arn.startswith("arn:aws:kms:us-east-1:") or arn in call.state.settings.disabled_kms_keys:
        raise AwsError("InvalidKMSArn", f"The key with ARN '{arn}' cannot be used for DNSSEC.")


def _check_parent(call: Call, keys: list[SigningKey]) -> None:
    """Refuse while the parent has a DS for these keys. AWS asks the DNS; here only hosted zones count."""
    name = call.zone().name
    own = {Key(key.kms_arn).ds(name) for key in keys}
    for parent in call.state.zones.values():
        if (ds := parent.table.at(name).get(("DS", ""))) and own & {value.upper() for value in ds.values}:
            raise AwsError("KeySigningKeyInParentDSRecord", "The parent has a DS for the key.")


def _status(call: Call, key: SigningKey) -> str:
    if not key.active:
        return "INACTIVE"
    return "ACTION_NEEDED" if key.kms_arn in call.state.settings.disabled_kms_keys else "ACTIVE"


def _fields(call: Call, zone: HostedZone, name: str) -> tuple[str, ...]:
    arn, status = zone.keys[name].kms_arn, _status(call, zone.keys[name])
    key = Key(arn)
    return (
        element("Name", name),
        element("KmsArn", arn),
        element("KeyTag", key.tag),
        element("DSRecord", key.ds(zone.name)),
        element("DNSKEYRecord", f"{KEY_SIGNING} 3 {ALGORITHM} {key.public}"),
        element("Status", status),
        optional("StatusMessage", f"The key '{arn}' is disabled." if status == "ACTION_NEEDED" else ""),
    )


def _signer(call: Call, zone: HostedZone) -> Signer:
    keys = (*(Key(key.kms_arn) for key in zone.active_keys), Key(zone.id, ZONE_SIGNING))
    return Signer(keys, call.state.settings.apex_ttl or 3600)  # assumed; dnsapi does not depend on it


def _changed(call: Call, zone: HostedZone, *more: str) -> Reply:
    zone.signer = zone.signer and _signer(call, zone)
    change = change_info(call.state.submit(zone.account_id), call.state.monotonic())
    return Reply(document(f"{call.action}Response", change, *more))


_ZONE: Final = "/2013-04-01/hostedzone/{zone}"
_KEY: Final = "/2013-04-01/keysigningkey/{zone}/{name}"
OPERATIONS: Final = (
    Operation("GetDNSSEC", "GET", f"{_ZONE}/dnssec", get),
    Operation("EnableHostedZoneDNSSEC", "POST", f"{_ZONE}/enable-dnssec", enable),
    Operation("DisableHostedZoneDNSSEC", "POST", f"{_ZONE}/disable-dnssec", disable),
    Operation("CreateKeySigningKey", "POST", "/2013-04-01/keysigningkey", create),
    Operation("ActivateKeySigningKey", "POST", f"{_KEY}/activate", activate),
    Operation("DeactivateKeySigningKey", "POST", f"{_KEY}/deactivate", deactivate),
    Operation("DeleteKeySigningKey", "DELETE", _KEY, delete),
)
